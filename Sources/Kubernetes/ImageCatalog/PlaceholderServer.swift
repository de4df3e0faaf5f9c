import Files
import Servers

/// The program that runs in place of an image that is not in the catalog. It responds on any TCP
/// port with a message that identifies it as a placeholder.
package struct PlaceholderServer: Server {
  /// How the placeholder must behave, given the role of the program that it replaces.
  package struct Task: Sendable {
    package enum Kind: Sendable {
      /// Listens on `ports`. `reserved` becomes `reservedPorts`.
      case serve(ports: [UInt16], reserved: [UInt16]?)
      /// An init container, a Job, a probe or a hook, which must end successfully.
      case complete
      /// A typed command or a build step. It fails, because its result cannot be faked.
      case refuse
    }

    let image: String
    let kind: Kind

    package init(image: String, kind: Kind) {
      self.image = image
      self.kind = kind
    }
  }

  static let program: String = "placeholder"
  package func opensFiles(at seconds: Int64) -> Bool { false }
  private let image: String
  /// The placeholder also responds on every port that it has not bound, except these, which belong
  /// to the pod's other containers. Nil if it responds only on bound ports.
  package private(set) var reservedPorts: [UInt16]?

  private static let systemTools: Set<String> = Set(
    Applets.names(on: .alpine) + SystemPackage.all.flatMap(\.programs) + [
      "dash", "exec", "apt", "apt-get", "apk", "useradd", "groupadd", "adduser", "addgroup",
      "su",
    ])

  /// True for the programs that work in a placeholder as they do in any image.
  static func isSystemTool(_ name: String) -> Bool { systemTools.contains(name) }

  package init(_ task: Task, _ host: inout ServerHost) throws(ServerHalt) {
    image = task.image
    switch task.kind {
    case .refuse:
      let name: String = FilePath.split(host.arguments.first ?? "").name
      host.report(ImageLimitations.program(name, inPlaceholder: image))
      host.print("\(name): not simulated", isError: true)
      throw .exit(127)
    case .complete:
      host.print(label)
      throw .exit(0)
    case .serve(let ports, let reserved):
      reservedPorts = reserved
      host.print(label)
      for port in ports where !host.ports.contains(port) && host.listen(port) {
        host.print("Listening on port \(port).")
      }
      if reserved != nil { host.print("Answering on every TCP port that no other program uses.") }
    }
  }

  package init(_ host: inout ServerHost) throws(ServerHalt) { throw .exit(127) }

  private var label: String {
    "This is a kubestep placeholder for \(image). The real program is not running."
  }

  package mutating func answer(
    _ request: ServerRequest, _ host: inout ServerHost
  ) throws(ServerHalt) -> ServerAnswer {
    let text: String = "\(label)\nHostname: \(host.hostName)\n"
    let firstLine = String(decoding: request.bytes.prefix { $0 != 10 }, as: UTF8.self)
    guard firstLine.contains(" HTTP/1.") else { return .bytes(Array(text.utf8), closes: true) }
    var page = Page(text: text)
    return try page.answer(request, &host)
  }

  /// The same response to every HTTP request.
  private struct Page: HTTPHandler {
    let text: String

    init(text: String) { self.text = text }
    init(_ host: inout ServerHost) throws(ServerHalt) { throw .exit(127) }

    func answer(
      to request: HTTPRequest, _ call: ServerRequest, _ host: inout ServerHost
    ) -> HTTPResponse { HTTPResponse(200, text) }
  }
}
