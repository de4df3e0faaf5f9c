import Machines
import Resources
import Servers
import Simulation
import Wire

/// A client's request, and what the server and the network did with it. `why` explains a failed
/// connection from this record. A tool is a network program, such as curl, that runs inside the
/// packet-level network (`fabric`) and is identified by a number.
package struct SentRequest: Sendable {
  /// The sender when it sent the request, since it may be gone when `why` runs.
  package let place: Place, pod: Object<Pod>?, container: DockerContainer?
  /// The number of events before the request, and the ID of the process that sent it, which is nil
  /// if a server did.
  package let event: Int, process: Int?
  /// The store's revision when it was sent.
  package let revision: Int64
  package var program: String = ""
  /// Its command line, from the program on.
  package var arguments: [String] = []
  /// How far the client got: the name, address and port, and the failure or HTTP status.
  package var stages = RequestStages()
  /// The tool's exit status; nil while it runs.
  package var exitStatus: Int32?
  /// The address that the last DNAT rule on the way chose, whether or not anything answered there.
  package var endpoint: IPv4Address?
  package var server: (place: Place, port: UInt16)?, decision: ProxyDecision?
  package var refusal: ServerRefusal?
  /// The source address that the server saw.
  package var peer: IPv4Address?
  /// The request whose redirect led to this one, if any, and the number of connections before this one.
  package var redirected: [SentRequest] = []
  package var earlierConnections: Int = 0
  /// The bytes of a request to the API server.
  var apiRequest: [UInt8] = []
  /// Identifies the connection that the server's fields describe. A client may open several.
  fileprivate var lineage: UInt64 = 0
  /// The server's last upstream request for this one, if any.
  package var upstream: [SentRequest] = []
  package var drop: DropObservation?, dropSite: (name: String, machine: String)?
  /// The network tool that sends this request, and, for an upstream request, the tool of the client
  /// that is being served.
  var tool: Int?, client: Int?

  /// This request, and those that servers sent on its behalf.
  package var hops: [SentRequest] { Array(sequence(first: self, next: \.upstream.first)) }

  /// How many requests of a chain are kept. A proxy that calls itself sends hundreds.
  package static let hopLimit: Int = 8

  fileprivate func keepingHops(_ count: Int) -> SentRequest {
    var sent: SentRequest = self
    sent.upstream = count > 1 ? upstream.map { $0.keepingHops(count - 1) } : []
    return sent
  }

  /// Clears the server's fields if the client has moved on to another connection.
  fileprivate mutating func follow(_ connection: UInt64) {
    guard lineage != connection else { return }
    if lineage != 0 {
      redirected = []
      if decision?.redirection != nil { redirected = [self] }
      earlierConnections += 1
      server = nil
      decision = nil
      refusal = nil
      upstream = []
      apiRequest = []
    }
    lineage = connection
  }
}

/// A lookup by `ip route get`.
package struct RouteQuery: Sendable {
  package let event: Int, place: Place, destination: IPv4Address
}

/// The latest request from each place, for `why`. Nothing in the simulation reads it.
struct RecentRequests: Sendable {
  private static let limit: Int = 64
  /// Beyond so many entries of `endpoints`, those of ended connections are dropped.
  fileprivate static let endpointLimit: Int = 256
  /// By the connection's lineage. A tool's first packet can precede its `beginRequest`.
  fileprivate var endpoints: [UInt64: IPv4Address] = [:]
  fileprivate var running: [SentRequest] = []
  /// Finished requests in two lists, so that background traffic does not displace typed commands:
  /// index 0 for containers' own programs, and 1 for typed lines.
  fileprivate var ended: [[SentRequest]] = [[], []]
  /// All recent requests, for pictures, in the same two lists.
  var tallies: [[RequestTally]] = [[], []]
  fileprivate var endedForwards: [PortForward] = []
  @Shared fileprivate var routeQuery: RouteQuery? = nil

  mutating func keep(_ request: SentRequest, isTyped: Bool) {
    let list: Int = isTyped ? 1 : 0
    ended[list].removeAll { $0.place == request.place }
    if ended[list].count == Self.limit { ended[list].removeFirst() }
    ended[list].append(request)
  }
}

// Keeps `requests` up to date: `beginRequest` when a tool starts, `noteServer` when a server gets
// the request, and `endRequest` when the tool exits. A lineage identifies one connection's packets
// across address translation, and so links the server's side to the client's.
extension World {
  /// The latest request that meets a condition, even if it has not ended.
  package func lastRequest(where isWanted: (SentRequest) -> Bool) -> SentRequest? {
    let all =
      requests.running.filter { $0.client == nil }.map { current($0) } + requests.ended.joined()
    return all.filter { !$0.stages.name.isEmpty && isWanted($0) }.max { $0.event < $1.event }.map(
      withDrop)
  }

  package var lastRouteQuery: RouteQuery? { requests.routeQuery }

  /// The ports of the last `kubectl port-forward` that ended, then of those that run.
  package var portForwards: [PortForward] {
    requests.endedForwards + requests.running.flatMap(forwards)
  }

  private func forwards(of request: SentRequest) -> [PortForward] {
    guard let tool = request.tool.flatMap({ network?.fabric.processes[$0] }),
      tool.name == PortForwarding.tool.name
    else { return [] }
    return PortForward.all(
      of: tool, at: request.place, line: request.process.flatMap(process)?.line ?? "")
  }

  package func dockerContainer(at place: Place) -> DockerContainer? {
    // A Docker container's place has no pod, and its name is the container ID.
    guard case .container(node: let host, pod: "", name: let id) = place else { return nil }
    return docker.engine(on: host)?.containers.first { $0.id == id }
  }

  func request(from origin: Place, by process: Int? = nil) -> SentRequest {
    let place: Place = containerPlace(for: origin) ?? origin
    return SentRequest(
      place: place, pod: container(at: place)?.pod, container: dockerContainer(at: place),
      event: journal.count, process: process, revision: api.store.revision)
  }

  /// Starts the record of a tool's request.
  /// - Parameter incoming: the request being served, if a server sends this one upstream.
  mutating func beginRequest(
    of tool: Int, from place: Place, by process: Int?, for incoming: ServiceRequest?
  ) {
    var sent: SentRequest = request(from: place, by: process)
    var served: ServiceRequest? = incoming
    if let process, case .exchange(let exchange) = processes[process].role {
      served = exchange.incoming
    }
    sent.tool = tool
    sent.client = served.flatMap(sender).flatMap { requests.running[$0].tool }
    // An upstream request is worth recording only if its client's request is recorded.
    if incoming == nil || sent.client != nil { requests.running.append(sent) }
  }

  mutating func noteServer(
    of incoming: ServiceRequest, at place: Place, port: UInt16, _ decision: ServerDecision?
  ) {
    guard let index = sender(of: incoming) else { return }
    requests.running[index].follow(incoming.lineage)
    requests.running[index].server = (place, port)
    requests.running[index].peer = incoming.request.peer
    if let proxy = decision?.proxy { requests.running[index].decision = proxy }
    if let refusal = decision?.refusal { requests.running[index].refusal = refusal }
  }

  mutating func noteEndpoint(_ address: IPv4Address, of lineage: UInt64) {
    if requests.endpoints.count >= RecentRequests.endpointLimit + requests.running.count {
      let open = Set<UInt64>(requests.running.compactMap(self.lineage))
      requests.endpoints = requests.endpoints.filter { open.contains($0.key) }
    }
    requests.endpoints[lineage] = address
  }

  /// The lineage of a running request's current connection.
  private func lineage(of request: SentRequest) -> UInt64? {
    request.tool.flatMap { network?.fabric.processes[$0]?.stages.lineages.last }
  }

  mutating func noteAPIRequest(_ exchange: APIExchange) {
    guard let index = sender(of: exchange.incoming) else { return }
    requests.running[index].follow(exchange.incoming.lineage)
    requests.running[index].apiRequest = exchange.content
  }

  /// Records the outcome of a tool's request, before the tool is reaped.
  mutating func endRequest(of tool: Int) {
    guard let index = requests.running.lastIndex(where: { $0.tool == tool }) else { return }
    let sent: SentRequest = current(requests.running.remove(at: index))
    if sent.program == PortForwarding.tool.name {
      requests.endedForwards = forwards(of: sent).map(\.stopped)
    }
    if let destination = sent.stages.routeQuery {
      requests.routeQuery = RouteQuery(
        event: sent.event, place: sent.place, destination: destination)
    }
    // An upstream request becomes part of its client's record. Any other is kept on its own.
    if let index = requests.running.lastIndex(where: { $0.tool == sent.client }) {
      requests.running[index].upstream = [sent.keepingHops(SentRequest.hopLimit - 1)]
    } else if sent.client == nil, !sent.stages.name.isEmpty {
      requests.keep(sent, isTyped: sent.process.map { processes[$0].role } != .container)
      reportDesktopDifference(of: sent)
      // A ping has an outcome only once it has exited.
      if sent.program != "ping" || network?.fabric.processes[tool]?.exitStatus != nil {
        tally(sent)
      }
    }
  }

  /// The index in `requests.running` of the client that sent a request.
  private func sender(of incoming: ServiceRequest) -> Int? {
    guard incoming.lineage != 0 else { return nil }
    return requests.running.lastIndex { lineage(of: $0) == incoming.lineage }
  }

  /// A request updated with its tool's current progress, and with its pending upstream request.
  private func current(_ request: SentRequest, hops: Int = SentRequest.hopLimit) -> SentRequest {
    var sent: SentRequest = request
    guard let process = sent.tool.flatMap({ network?.fabric.processes[$0] }) else { return sent }
    sent.follow(process.stages.lineages.last)
    sent.stages = process.stages
    sent.exitStatus = process.exitStatus
    sent.endpoint = requests.endpoints[process.stages.lineages.last]
    sent.program = process.name
    sent.arguments = process.arguments
    if hops > 1, let next = requests.running.last(where: { $0.client == request.tool }) {
      sent.upstream = [current(next, hops: hops - 1)]
    }
    return sent
  }

  /// Adds the first drop of the request's packet, from the journal. A loop takes precedence, because
  /// it causes other drops.
  func withDrop(_ request: SentRequest) -> SentRequest {
    var sent: SentRequest = request
    sent.upstream = sent.upstream.map(withDrop)
    for item in journal.occurrences.suffix(5_000)
    where item.eventCount >= sent.event && sent.drop?.reason.suggestsLoop != true {
      guard case .packetDropped(let drop) = item.occurrence,
        drop.lineage == sent.stages.lineages.last,
        let fabric = network?.fabric
      else { continue }
      // A bridge floods a frame to hosts that then ignore it.
      if case .otherHost = drop.reason { continue }
      guard sent.drop == nil || drop.reason.suggestsLoop else { continue }
      let space: NetworkNamespace = fabric.space(drop.namespace)
      sent.drop = drop
      sent.dropSite = (space.name, fabric.machines[space.machine.index].name)
    }
    return sent
  }
}
