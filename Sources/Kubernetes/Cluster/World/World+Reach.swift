import Machines
import Simulation
import Wire

// Messages between machines pass where frames would: cables and walls hold for both.
extension World {
  /// Three ARP requests stay unanswered before a connection attempt gives up.
  private static let arpTime: Int64 = 3_060_000
  /// The workstation in the list of those who are cut off.
  private static let workstation = ""

  /// True when a client and the API server cannot talk to each other.
  func isCutOff(_ component: Component) -> Bool {
    if faults.cutOff.isEmpty { return false }
    switch component {
    case .apiServer, .controllerManager, .scheduler, .etcd, .metricsServer, .provisioner, .standby,
      .unit, .container, .cloudControllerManager:
      return false
    case .kubelet(let node), .flanneld(let node): return faults.cutOff.contains(node)
    case .controller:
      return node(ofController: component).map(faults.cutOff.contains) ?? false
    case .process(let pid):
      switch processes[pid].context.place {
      case .workstation: return faults.cutOff.contains(Self.workstation)
      case .host(let name): return faults.cutOff.contains(name)
      case .container(let node, _, _): return faults.cutOff.contains(node)
      }
    }
  }

  /// A request that never arrives: its sender notices after a while.
  mutating func lose(_ request: Request, _ ticket: Ticket, cause: EventID) {
    let failure = Response(.failure(.unreachable(controlPlaneAddress)))
    let isProgram = request.client.isProgramOfCluster
    schedule(
      .response(failure, request.client, ticket), afterMicroseconds: Self.arpTime, cause: cause,
      background: isProgram)
  }

  /// A response as its client gets it. One that opens a watch counts only while that watch exists.
  func delivered(_ response: Response, _ ticket: Ticket, to client: Component) -> Response {
    var isLost: Bool = isCutOff(client)
    if network != nil, case .watching = response.body, let kind = ticket.watchedKind {
      isLost = isLost || !api.watches.hasWatch(client, kind)
    }
    return isLost && response.failure?.reason != Status.unreachableReason
      ? Response(.failure(.unreachable(controlPlaneAddress))) : response
  }

  /// True when a provider runs the control plane and hides it from users.
  package var isManaged: Bool { controlPlane == nil && isGKE }

  /// The node that the API server runs on; nil where it runs out of sight.
  package var controlPlaneNode: String? { controlPlane?.node }

  /// Where the cluster's own programs find the API server.
  var serverURL: String {
    "https://\(installation.wrappedValue.endpoint.host ?? controlPlaneAddress):6443"
  }

  private var controlPlaneAddress: String {
    controlPlane.flatMap { kubelets[$0.node]?.address } ?? "127.0.0.1"
  }

  /// Why the API server cannot reach a node's kubelet, as `logs` and `exec` need; nil where it can.
  package func kubeletProblem(of node: String) -> String? {
    let local: SocketAddress = (kubelets[node]?.settings ?? KubeletSettings()).server
    let place = "\(kubelets[node]?.address ?? node):\(local.port)"
    if faults.cutOff.contains(node) { return "dial tcp \(place): connect: no route to host" }
    if faults.isDown(.kubelet(node)) || local.address.isLoopback {
      return "dial tcp \(place): connect: connection refused"
    }
    return nil
  }

  /// Finds out anew who is cut off, after a cable or a wall has changed; connections that break are watches that end.
  mutating func updateReach() {
    guard let fabric = network?.fabric else { return }
    let outside = fabric.machine(named: Place.outsideName)
    if let plane = controlPlane, plane.nodes.count > 1, let outside {
      isolate(
        plane.nodes.filter { name in
          fabric.machine(named: name).map { !fabric.reaches(outside, $0) } ?? false
        })
    }
    let server = controlPlane.flatMap { fabric.machine(named: $0.node) } ?? outside
    guard let server, let outside else { return }
    var cut: [String] = []
    if !fabric.reaches(outside, server) { cut.append(Self.workstation) }
    cut += fabric.hosts(kubelets.names, cutOffFrom: server)
    let before = faults.cutOff
    faults.cutOff = cut
    network?.areBalancersStale = true
    tellOfServices()
    for name in kubelets.names where cut.contains(name) != before.contains(name) {
      network?.change { fabric in
        if let machine = fabric.machine(named: name) {
          fabric.setProxyCutOff(cut.contains(name), on: machine)
        }
      }
    }
    endWatches(on: cut.filter { !before.contains($0) && $0 != Self.workstation })
    resumeConnections()
  }
}
