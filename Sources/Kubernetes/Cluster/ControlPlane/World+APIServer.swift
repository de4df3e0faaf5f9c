import Simulation
import Store
import TLS

// Routes the API server's timers, and the requests that wait for the store or for a hung API server.
// `storeAccess` holds those requests, each under a number that its `giveUp` timer carries.
extension World {
  /// True when the API server reaches a store that can write.
  package var hasStore: Bool { storeAccess.canWrite(to: etcd) }
  package var waitingRequests: Int { storeAccess.waiting.count }

  var serverIdentity: SecureIdentity? {
    ServingCertificate.load(on: controlPlaneNode, from: files, defaults: serverCertificates)
  }

  mutating func configureServer() { manifest(of: .apiServer)?.configure(&api) }

  // MARK: Waiting requests

  /// Queues a request while the API server is hung or has no etcd, and sets its timeout. Returns
  /// false if the request can be served now.
  mutating func queueIfUnavailable(
    _ request: Request, _ ticket: Ticket, _ event: Event<EventPayload>
  )
    -> Bool
  {
    let isHung = faults.isHung(.apiServer)
    guard isHung || !hasStore,
      let (number, timeout) = storeAccess.hold(
        request, ticket, background: event.signal.isBackground, api: api, etcd: etcd,
        isServerHung: isHung)
    else { return false }
    schedule(
      .wake(.apiServer, .giveUp(number)), afterMicroseconds: timeout.count * 1000, cause: event.id,
      background: event.signal.isBackground || request.client.isClusterComponent)
    return true
  }

  /// Times out a waiting request.
  mutating func giveUp(_ number: Int, cause: EventID) {
    guard let item = storeAccess.take(number) else { return }
    schedule(
      .response(Response(.failure(item.failure)), item.request.client, item.ticket),
      afterMicroseconds: Effects.messageDelay, cause: cause, background: item.isBackground)
  }

  /// Resubmits the queued requests in order, except those of processes that have exited.
  mutating func answerWaiting(cause: EventID?) {
    guard hasStore, !faults.isHung(.apiServer) else { return }
    for item in storeAccess.takeAll() {
      if case .process(let pid) = item.request.client, process(pid)?.isRunning != true { continue }
      schedule(.request(item.request, item.ticket), cause: cause, background: item.isBackground)
    }
  }

  /// Fails the queued requests and ends the watch streams, because the API server has exited.
  mutating func refuseWaiting(cause: EventID?) {
    endWatchStreams(cause: cause)
    for item in storeAccess.takeAll() {
      schedule(
        .response(Response(.failure(.connectionRefused)), item.request.client, item.ticket),
        afterMicroseconds: Effects.messageDelay, cause: cause, background: item.isBackground)
    }
  }

  /// Connects a newly started API server to etcd, without any backoff.
  mutating func connectToStore(cause: EventID?) {
    storeAccess.lostAt = etcd.isReachable ? nil : now
    ensureServerObjects(cause: cause)
    identifyServer(cause: cause)
    answerWaiting(cause: cause)
  }

  mutating func reconnect(cause: EventID) {
    guard etcd.isReachable else { return }
    storeAccess.lostAt = nil
    answerWaiting(cause: cause)
  }

  // MARK: Identity

  private var serverHosts: [String] { controlPlane?.apiServerHosts ?? [Self.host] }

  /// Takes over the identity Leases for a newly started API server, and schedules their renewal.
  mutating func identifyServer(cause: EventID?) {
    // The offset is arbitrary. It keeps this generator apart from others that the time seeds.
    var random = api.random.derived(UInt64(bitPattern: now.microseconds) &+ 77)
    for host in serverHosts { renewServerLease(of: host, holder: random.uuid(), cause: cause) }
    awaitServerRenewal(cause: cause)
  }

  private mutating func awaitServerRenewal(cause: EventID?) {
    schedule(
      .wake(.apiServer, .heartbeat), afterMicroseconds: APIServerIdentity.renewalInterval,
      cause: cause,
      background: true)
  }

  /// Does the API server's periodic work: Lease renewal, compaction and endpoint reconciliation.
  mutating func keepServerLease(cause: EventID) {
    if hasStore {
      for host in serverHosts { renewServerLease(of: host, holder: nil, cause: cause) }
      etcd.compactWhenDue(at: now, revision: api.store.revision)
      // The first election happens before the containers that log it have started.
      EtcdCluster.logElection(&self)
      if controlPlaneNodes.count > 1 { publishServers(cause: cause) }
    }
    awaitServerRenewal(cause: cause)
  }

  private mutating func publishServers(cause: EventID) {
    let addresses = serverHosts.compactMap { kubelets[$0]?.address }
    for request in APIServerIdentity.endpointPatches(for: addresses, in: api) {
      schedule(.request(request, Ticket(0)), cause: cause)
    }
  }

  private mutating func renewServerLease(of host: String, holder: String?, cause: EventID?) {
    let before = api.store.history.endIndex
    APIServerIdentity.renewLease(of: host, holder: holder, at: now, cause: cause, in: &api)
    announce(since: before, cause: cause ?? EventID(0), background: true)
  }
}
