import Machines
import Resources
import Servers
import Simulation

/// A request that the API server proxies to a pod, directly or through a Service:
/// `…/pods/NAME:PORT/proxy/PATH`.
struct PodProxy {
  private let target: ProxyTarget
  private let path: String

  init(_ path: String, to target: ProxyTarget) {
    self.path = path
    self.target = target
  }

  func answer(
    _ request: HTTPRequest, _ response: Response, _ types: [any KindType], _ system: inout System
  ) throws(Halt) -> HTTPResponse {
    if let node = response.record as? Object<Node> {
      return KubeletProxy(path, port: target.port).answer(node.name, types, &system)
    }
    let backend: (address: String, port: Int32, node: String)
    do throws(Status) {
      backend =
        if let pod = response.record as? Object<Pod> { try place(of: pod) } else {
          try system.endpoint(of: response.record, target)
        }
    } catch {
      system.explain(response.record.flatMap { system.world.reason(proxyingTo: $0, target) })
      return HTTPResponse(
        error.code, headers: HTTPHeaders([("Content-Type", "application/json")]),
        body: Array(APIDocument.text(Response(.failure(error)), types, isPretty: true).utf8))
    }
    var inner = request
    inner.target = path
    inner.headers["Host"] = request.headers["Host"]
    inner.headers["Connection"] = "close"
    var context = system.context
    context.place = .host(system.apiServerNode ?? backend.node)
    let words =
      [Exchange.tool.name, backend.address, String(backend.port)]
      + (target.isSecure ? [Exchange.secure] : [])
    let input = inner.bytes.text
    system.beginCapture()
    let status = try system.within(context) { system throws(Halt) in
      try system.runTool(words, input: input.bytes)
    }
    let bytes = system.endCapture()
    if status == 0, var answer = HTTPResponse(bytes, isClosed: true) {
      answer.headers["Connection"] = nil
      answer.headers["Transfer-Encoding"] = nil
      return answer
    }
    let reason: String
    if status == Exchange.notSecure {
      reason = "tls: first record does not look like a TLS handshake"
    } else if status == 0 {
      reason = "EOF"
    } else {
      let dialError = status == Exchange.refused ? "connection refused" : "no route to host"
      reason = "dial tcp \(backend.address):\(backend.port): connect: \(dialError)"
    }
    let failure = Self.unreachable(reason)
    return HTTPResponse(
      503, headers: HTTPHeaders([("Content-Type", "application/json")]),
      body: Array(APIDocument.text(Response(.failure(failure)), types, isPretty: true).utf8))
  }

  private static func unreachable(_ reason: String) -> Status {
    Status(503, "ServiceUnavailable", "error trying to reach service: " + reason)
  }

  /// The address and port to connect to. The default port is the first one that a container
  /// declares. Port names are not resolved.
  private func place(
    of pod: Object<Pod>
  ) throws(Status) -> (address: String, port: Int32, node: String) {
    let first = pod.spec.containers.lazy.flatMap(\.ports).first?.containerPort
    let address = pod.body.status.podIP
    guard !address.isEmpty else { throw .badRequest("address not allowed") }
    if target.port.isEmpty {
      return (address, first ?? (target.isSecure ? 443 : 80), pod.spec.nodeName)
    }
    guard let port = UInt16(target.port) else {
      throw Self.unreachable(
        Int(target.port) == nil
          ? "dial tcp: lookup \(address):\(target.port): no such host"
          : "dial tcp: address \(target.port): invalid port")
    }
    return (address, Int32(port), pod.spec.nodeName)
  }
}

extension System {
  /// Fetches the path after `…/proxy` from the pod, Service or node in `response`; nil if the path
  /// is not a proxy path.
  package mutating func proxiedPage(_ path: ResourcePath, _ response: Response) throws(Halt) -> (
    status: Int, body: [UInt8]
  )? {
    guard let rest = path.proxied else { return nil }
    let request = HTTPRequest("GET", rest, headers: HTTPHeaders([("Host", "kubernetes")]))
    let answer = try PodProxy(rest, to: path.proxyTarget).answer(
      request, response, kinds(), &self)
    return (answer.status, answer.body)
  }

  /// The node of the active API server; nil if the control plane is external.
  fileprivate var apiServerNode: String? { world.controlPlaneNode }

  /// A random ready pod behind a Service's port, which is matched by its number or its exact name (`ResourceLocation`).
  fileprivate mutating func endpoint(
    of record: (any Record)?, _ target: ProxyTarget
  ) throws(Status) -> (address: String, port: Int32, node: String) {
    guard let service = record as? Object<Service> else {
      throw .badRequest("the resource cannot be proxied to")
    }
    let number = Int64(target.port)
    let servicePort = service.spec.ports.first {
      number == nil ? $0.name == target.port : Int64($0.port) == number
    }
    if let number, servicePort == nil {
      throw Status(
        503, "ServiceUnavailable",
        "no service port \(number) found for service \(quoted(service.name))")
    }
    let draw: Int = uniqueBytes(for: "proxy").prefix(3).reduce(0) { $0 << 8 | Int($1) }
    let world = world
    let answer = tape.perform(at: {
      let ready = servicePort.map { world.slices(of: service).ready(on: $0) } ?? []
      if !ready.isEmpty {
        let pod = ready[draw % ready.count]
        return .names([pod.address, String(pod.port), pod.node])
      }
      // The error names the whole target only if the Service has endpoints of some kind.
      let subsets = world.api.store.get(Endpoints.self, service.key)?.body.subsets ?? []
      return .names(subsets.isEmpty ? nil : [])
    })
    guard case .names(let found?) = answer, found.count == 3 else {
      let name = if case .names(nil) = answer { service.name } else { target.text }
      throw Status(
        503, "ServiceUnavailable", "no endpoints available for service \(quoted(name))")
    }
    return (found[0], Int32(found[1]) ?? 80, found[2])
  }
}
