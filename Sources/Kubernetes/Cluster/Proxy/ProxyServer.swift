import Machines
import Resources
import Servers
import Store
import Wire

/// The pages that kube-proxy serves on its own ports: its mode, and the health checks by which load balancers choose
/// nodes.
enum ProxyServer {
  private static let service = SocketService(answeredOutside: "kube-proxy")

  static func metricsPage(at path: Substring?) -> HTTPResponse {
    switch path {
    case "/proxyMode": HTTPResponse(200, "iptables")
    case "/healthz": HTTPResponse(200, "ok")
    default: .goNotFound
    }
  }

  /// Closes a Service's previous health check port on a node, and opens its new one.
  static func moveHealthCheck(
    from old: UInt16?, to new: UInt16?, in namespace: NamespaceID, _ fabric: inout Fabric
  ) {
    if let old { fabric.stopServing(old, in: namespace) }
    if let new { _ = fabric.listen(for: service, on: .any, new, in: namespace) }
  }

  /// The response of a node's kube-proxy; nil if the port is not a Service's health check port.
  static func page(for incoming: ServiceRequest, healthChecks: [ObjectKey: UInt16], _ store: Store)
    -> HTTPResponse?
  {
    let node = incoming.request.host
    let port = incoming.request.localPort
    let checks = healthChecks.filter { $0.value == port }.keys.sorted {
      $0.text.precedes($1.text)
    }
    guard let key = checks.first, let service = store.get(Service.self, key) else {
      return nil
    }
    return healthPage(of: service, on: node, store)
  }

  /// A node is healthy if it has a ready local endpoint (pkg/proxy/healthcheck/service_health.go).
  private static func healthPage(
    of service: Object<Service>, on node: String, _ store: Store
  ) -> HTTPResponse {
    let count = store.slices(of: service).flatMap(\.body.endpoints)
      .count { $0.nodeName == node && $0.conditions.ready != false }
    var page = HTTPResponse(
      count > 0 ? 200 : 503,
      """
      {
      \t"service": {
      \t\t"namespace": "\(service.namespace)",
      \t\t"name": "\(service.name)"
      \t},
      \t"localEndpoints": \(count),
      \t"serviceProxyHealthy": true
      }
      """)
    if count == 0 { page.reason = "Service Unavailable" }
    return page
  }
}
