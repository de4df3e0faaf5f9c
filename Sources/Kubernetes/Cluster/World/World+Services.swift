import Getopt
import Machines
import Resources
import Servers
import Simulation
import Store
import Wire

// Routes changes of Services to kube-proxy and CoreDNS.
extension World {
  func slices(of service: Object<Service>) -> [Object<EndpointSlice>] {
    api.store.slices(of: service)
  }

  mutating func installProxies() {
    let range = podRange
    network?.installProxies(podRange: range, api.store)
  }

  mutating func noteServices(since historyIndex: Int) {
    network?.noteServices(in: api.store, since: historyIndex)
  }

  func zone(of node: String) -> String {
    let labels = api.store.get(Node.self, ObjectKey("", node))?.metadata.labels
    return labels?["topology.kubernetes.io/zone"] ?? ""
  }

  /// Starts or stops a node's kube-proxy.
  mutating func runProxy(_ isUp: Bool, on host: String) {
    syncChangedServices()
    record(.proxy(host: host, isRunning: isUp))
    change(cause: nil) { fabric, now, out in
      guard let machine = fabric.machine(named: host) else { return }
      fabric.within(now, &out) { fabric in
        if isUp {
          fabric.startUnit("kube-proxy", on: machine)
        } else {
          fabric.stopUnit("kube-proxy", on: machine)
        }
      }
    }
  }

  /// Passes the changed Services on to kube-proxy, CoreDNS and the cloud's load balancers. Changes
  /// are collected until a packet or a command needs them.
  mutating func syncChangedServices() {
    defer { if network?.areBalancersStale == true { updateBalancers() } }
    guard network?.changedServices.isEmpty == false,
      let changed = network?.syncServices(from: api.store)
    else { return }
    for key in changed { openHealthCheck(of: key) }
    network?.areBalancersStale = true
  }

  // MARK: The ports of kube-proxy

  package func startProxyProgram(_ host: inout ServerHost) throws(ServerHalt) -> any Server {
    let text: String? = LongOptions(host.arguments)["config"].flatMap { try? host.read($0) }
    return try ProxyProgram(&host, configuration: text.flatMap { interpreter.manifest($0).value })
  }

  /// Opens a Service's health check port on every node, and closes its previous one.
  private mutating func openHealthCheck(of key: ObjectKey) {
    let service = api.store.get(Service.self, key)
    let newPort = service?.spec.healthCheckPort
    let oldPort = network?.healthChecks[key]
    guard newPort != oldPort else { return }
    network?.healthChecks[key] = newPort
    for name in kubelets.names {
      guard let namespace = network?.fabric.namespace(named: name) else { continue }
      changeFabric(cause: nil) {
        ProxyServer.moveHealthCheck(from: oldPort, to: newPort, in: namespace, &$0)
      }
    }
  }

  /// kube-proxy's response to a health check; nil if the request is for something else.
  func proxyPage(for request: ServiceRequest) -> HTTPResponse? {
    guard kubelets[request.request.host] != nil else { return nil }
    return ProxyServer.page(for: request, healthChecks: network?.healthChecks ?? [:], api.store)
  }
}
