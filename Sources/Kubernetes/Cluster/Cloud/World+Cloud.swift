import Machines
import Resources
import Simulation

// The cloud provider and its controller manager.
extension World {
  /// Nil if the cluster has no cloud provider.
  package var cloudManager: ControllerManager? { sharedCloudManager?.wrappedValue }
  package var cloud: Cloud? { sharedCloudManager?.wrappedValue.cloud }
  package var hasCloud: Bool { sharedCloudManager != nil }
  package var isGKE: Bool { cloud?.isGKE == true }

  /// The machine whose systemd runs the cloud controller manager; nil if there is none or the
  /// provider runs it.
  var cloudManagerHost: String? {
    hasCloud && !isManaged ? controlPlane?.nodes.first ?? Self.host : nil
  }

  /// Creates the cloud controller manager's process, with empty caches.
  mutating func createCloudManager(for cloud: Cloud) {
    sharedCloudManager = Shared(
      wrappedValue: ControllerManager(kinds: api.types.count, cloud: cloud))
  }

  mutating func wakeCloudManager(_ wake: TimerReason, _ effects: inout Effects) {
    if case .work(.cloudNode) = wake {
      let names = kubelets.names
      sharedCloudManager?.wrappedValue.cloud?.instances = names
    }
    sharedCloudManager?.wrappedValue.wake(wake, &effects)
    if case .work = wake { network?.areBalancersStale = true }
  }

  /// Handles a request of the cloud controller manager. Its Lease and election event take their UIDs from a separate
  /// generator, so that they do not shift the generated names that stored transcripts refer to.
  mutating func handleCloudRequest(_ request: Request, cause: EventID) -> Response {
    let isOfElection = request.verb == .create && request.manager == request.client.name
    guard isOfElection else { return api.handle(request, at: now, cause: cause) }
    let random = api.random
    api.random = random.derived(cause.number)
    defer { api.random = random }
    return api.handle(request, at: now, cause: cause)
  }

  mutating func updateBalancers() {
    network?.areBalancersStale = false
    guard let cloud, let router = network?.fabric.machine(named: Place.outsideName) else { return }
    let balancers = CloudLoadBalancers(cloud: cloud, store: api.store)
    network?.change { balancers.configure(router, in: &$0) }
  }

  /// Serves a request to a GKE Ingress's address. Returns false if the request is for something
  /// else.
  mutating func serveGKEIngress(_ incoming: ServiceRequest, cause: EventID?) -> Bool {
    guard incoming.request.host == Place.outsideName,
      let ingress = cloud?.httpLoadBalancers
        .first(where: { $0.address == "\(incoming.request.local)" })?.ingress
    else { return false }
    let frontEnd = GKEFrontEnd(ingress: ingress, store: api.store)
    let response = frontEnd.respond(to: incoming) {
      roundTrip($0, $1, $2, from: .workstation, peer: GKEFrontEnd.sourceAddress)
    }
    if let response { schedule(.answer(incoming, response, closes: true, nil), cause: cause) }
    return true
  }
}
