import Tree

/// The Distribution project's registry. It serves the HTTP API that lists the pushed repositories
/// and tags.
struct RegistryServer: HTTPHandler {
  private static let repositories = "/var/lib/registry/docker/registry/v2/repositories"

  init(_ host: inout ServerHost) throws(ServerHalt) {
    host.print(
      "time=\"\(host.time.text)\" level=info msg=\"listening on [::]:5000\"", isError: true)
    try host.open(5000, "listen tcp :5000: bind: address already in use")
  }

  mutating func answer(
    to request: HTTPRequest, _ call: ServerRequest, _ host: inout ServerHost
  ) throws(ServerHalt) -> HTTPResponse {
    let parts = request.path.split(separator: "/").map(String.init)
    guard parts.first == "v2" else { return HTTPResponse(404, "404 page not found\n") }
    let answer: Value
    if parts.count == 1 {
      answer = [:]
    } else if parts == ["v2", "_catalog"] {
      answer = ["repositories": .array(Self.find(below: "", host).map { .string($0) })]
    } else if parts.suffix(2) == ["tags", "list"] {
      let name = parts.dropFirst().dropLast(2).joined(separator: "/")
      let tags = (try? host.names(in: "\(Self.repositories)/\(name)/_manifests/tags")) ?? []
      guard !tags.isEmpty else {
        let problem: Value = [
          "errors": [
            [
              "code": "NAME_UNKNOWN", "message": "repository name not known to registry",
              "detail": ["name": .string(name)],
            ]
          ]
        ]
        return HTTPResponse(404, problem.json() + "\n", type: "application/json")
      }
      answer = ["name": .string(name), "tags": .array(tags.map { .string($0) })]
    } else {
      return HTTPResponse(404, "404 page not found\n")
    }
    return HTTPResponse(200, answer.json() + "\n", type: "application/json")
  }

  /// Lists the repositories recursively, because a name can contain slashes. A folder with
  /// manifests is a repository.
  private static func find(below name: String, _ host: ServerHost) -> [String] {
    guard name.utf8.count < 256 else { return [] }
    let names = (try? host.names(in: name.isEmpty ? repositories : repositories + "/" + name)) ?? []
    if names.contains("_manifests") { return [name] }
    return names.flatMap { find(below: name.isEmpty ? $0 : name + "/" + $0, host) }
  }
}
