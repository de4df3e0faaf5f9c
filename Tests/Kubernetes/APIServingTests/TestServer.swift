import APIServing
import ClusterAPI
import Resources
import Simulation
import Tree

/// An API server without a cluster, with the namespaces `a` and `b`.
struct TestServer {
  var api = APIServer(seed: 1, serviceRange: "10.96.0.0/28")

  init() {
    for namespace in ["a", "b"] {
      send("create namespaces", #"{"metadata":{"name":"\#(namespace)"}}"#)
      send("create serviceaccounts \(namespace)", #"{"metadata":{"name":"default"}}"#)
    }
  }

  /// Builds a request from `VERB RESOURCE [NAMESPACE[/NAME[/SUBRESOURCE]]]` and a JSON body.
  static func request(_ line: String, _ json: String = "") -> Request {
    let words = (line + " /").split(separator: " ").map(String.init)
    let path = (words[2] + "//").split(separator: "/", omittingEmptySubsequences: false)
    guard let verb = RequestVerb(rawValue: words[0]), let kind = Catalog.index(words[1]),
      let body = try? Value(json: json.isEmpty ? "null" : json)
    else { preconditionFailure("invalid request: \(line) \(json)") }
    var request = Request(verb, kind, namespace: String(path[0]), name: String(path[1]))
    request.subresource = String(path[2])
    if !body.isNull { request.body = .tree(body) }
    return request
  }

  mutating func send(_ request: Request) -> Response { api.handle(request, at: .zero, cause: nil) }

  @discardableResult
  mutating func send(_ line: String, _ json: String = "") -> Response {
    send(Self.request(line, json))
  }

  mutating func list(_ request: Request) -> [any Record] {
    var request = request
    request.verb = .list
    guard case .list(let list) = send(request).body else { preconditionFailure("not a list") }
    return list.records
  }
}
