import Machines
import Resources
import Servers
import Simulation
import Store
import Wire

/// The HTTP load balancer of an Ingress on GKE. It sends requests straight to ready pods (container-native load balancing).
struct GKEFrontEnd {
  /// Sends bytes to a pod and returns its response; nil if nothing listens.
  typealias Transport = (_ address: String, _ port: UInt16, _ bytes: [UInt8]) -> [UInt8]?

  /// An address from the range that Google's front ends connect from, 35.191.0.0/16.
  static let sourceAddress: String = "35.191.0.10"

  let ingress: Object<Ingress>
  let store: Store

  /// The response to a request; nil while the request is incomplete.
  func respond(to incoming: ServiceRequest, send: Transport) -> [UInt8]? {
    switch HTTPRequest.read(incoming.request.bytes) {
    case .incomplete: return nil
    case .malformed: return Self.page(400, "Bad Request\n").bytes()
    case .request(let request, _):
      var response = forward(request, of: incoming, send: send)
      response.headers["Connection"] = "close"
      return response.bytes(toHead: request.method == "HEAD")
    }
  }

  private func forward(
    _ original: HTTPRequest, of incoming: ServiceRequest, send: Transport
  ) -> HTTPResponse {
    guard let backend = ingress.spec.backend(for: original) else {
      return Self.page(
        404, "response 404 (backend NotFound), service rules for the path non-existent \n")
    }
    var request = original
    let chain = [request.headers["X-Forwarded-For"], "\(incoming.request.peer)"].compactMap { $0 }
    request.headers["X-Forwarded-For"] = (chain + ["\(incoming.request.local)"])
      .joined(separator: ",")
    request.headers["X-Forwarded-Proto"] = "http"
    request.headers["Via"] = "1.1 google"
    let failure = Self.page(502, "Error: Server Error\n")
    let key = ObjectKey(ingress.namespace, backend.name)
    guard let service = store.get(Service.self, key),
      let port = GKEIngressController.port(of: backend, in: service)
    else { return failure }
    let pods = store.slices(of: service).ready(on: port)
    guard !pods.isEmpty else { return failure }
    var random = Random(seed: UInt64(incoming.socket.number))
    let pod = pods[random.below(pods.count)]
    guard
      let bytes = send(pod.address, UInt16(truncatingIfNeeded: pod.port), request.bytes),
      var response = HTTPResponse(bytes, isClosed: true, isHead: request.method == "HEAD")
    else { return failure }
    // The body has been decoded.
    response.headers["Transfer-Encoding"] = nil
    response.headers["Via"] = "1.1 google"
    return response
  }

  private static func page(_ status: Int, _ text: String) -> HTTPResponse {
    let headers = HTTPHeaders([
      ("Content-Type", "text/plain; charset=utf-8"), ("Content-Length", String(text.utf8.count)),
    ])
    return HTTPResponse(status, headers: headers, body: Array(text.utf8))
  }
}

extension IngressSpec {
  /// The backend of the longest matching path, among the rules of the most specific matching host.
  fileprivate func backend(for request: HTTPRequest) -> IngressService? {
    let host = (request.headers["Host"] ?? "").prefix { $0 != ":" }.lowercased()
    let path = String(request.target.prefix { $0 != "?" })
    let pattern = [host, "*" + host.drop { $0 != "." }, ""].first { pattern in
      rules.contains { $0.host == pattern }
    }
    let matches = rules.filter { $0.host == pattern }.flatMap { $0.http?.paths ?? [] }
      .filter { $0.matchesOnGKE(path) }
    let best = matches.max { $0.precedence < $1.precedence }
    return (best?.backend ?? defaultBackend)?.service
  }
}

extension IngressPath {
  fileprivate var precedence: Int { 2 * path.utf8.count + (pathType == "Exact" ? 1 : 0) }

  /// An ImplementationSpecific path is exact unless it ends in `/*`.
  fileprivate func matchesOnGKE(_ requested: String) -> Bool {
    switch pathType {
    case "Exact": requested == path
    case "Prefix": (requested + "/").hasPrefix(path.hasSuffix("/") ? path : path + "/")
    default:
      path.isEmpty || requested == path
        || path.hasSuffix("/*") && requested.hasPrefix(String(path.dropLast()))
    }
  }
}
