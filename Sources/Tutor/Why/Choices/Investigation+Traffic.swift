import Cluster
import Machines
import Messages
import Narration
import Snapshots
import Wire

// Explains the choices made along a request's path: Service backends, proxy rules and routes.
extension Investigation {
  /// The maximum number of events to search back for a packet's previous hop.
  private static let maxEventsPerHop: Int = 2_000

  /// Returns the choices along the path of a line's last request, in order.
  func trafficChoices(of line: EndedLine) -> [Choice] {
    let lineWorld: World = line.world(in: snapshot)
    if let query = lineWorld.lastRouteQuery, line.events.contains(query.event),
      let space = lineWorld.networkNamespace(at: query.place)
    {
      return [lineWorld.routeChoice(to: query.destination, in: space)].compactMap { $0 }
    }
    guard let request = lastRequest(of: line), request.program != Dialer.tool.name else {
      return []
    }
    let choices: [Choice] = request.hops.flatMap {
      [backendChoice(of: $0)].compactMap { $0 } + proxyChoices(of: $0)
    }
    let contested: [Choice] = choices.filter { $0.basis != .onlyCandidate }
    guard choices.isEmpty else { return contested.isEmpty ? choices : contested }
    // Mention the route only if no higher layer made a choice and several routes matched.
    guard let address = request.stages.address, request.stages.lineages.last != 0,
      request.program != "nslookup", service(at: "\(address)", 0) == nil,
      let space = lineWorld.networkNamespace(at: request.place),
      let route = lineWorld.routeChoice(to: address, in: space), route.basis != .onlyCandidate,
      request.stages.port == nil || lineWorld.network?.fabric.space(space).isChangedByHand == true
    else { return [] }
    return [route]
  }

  /// Returns the choices made at the hop that a packet change reports.
  package func trafficChoices(at change: VisibleChange) -> [Choice] {
    guard change.kind == .packet, let number = change.event.flatMap(world.journal.number),
      let arrival = arrival(at: number)
    else { return [] }
    guard arrival.summary.opensExchange else { return [conntrackChoice(arrival)].compactMap { $0 } }
    let hops: [SentRequest] =
      world.lastRequest { $0.hops.contains { $0.stages.lineages.last == arrival.lineage } }?.hops
      ?? []
    let index: Int? = hops.firstIndex { $0.stages.lineages.last == arrival.lineage }
    let request: SentRequest? = index.map { hops[$0] }
    let origin: NamespaceID? = request.flatMap { world.networkNamespace(at: $0.place) }
    let earlier: Arrival? = previousArrival(of: arrival, before: number)
    guard let sender = earlier?.space ?? origin else { return [] }
    var choices: [Choice] = []
    if sender == origin, let index, index > 0 { choices += proxyChoices(of: hops[index - 1]) }
    if let request {
      // A changed destination means that kube-proxy's rules translated it at this hop.
      let previousAddress: IPv4Address? =
        sender == origin ? request.stages.address : earlier?.address
      if previousAddress != arrival.address,
        let choice = serviceChoice(of: request, endpoint: "\(arrival.address)")
      {
        choices.append(choice)
      }
    }
    // An unchanged TTL means that no route was chosen for this packet: the hop was a bridge, or a
    // router that saw only the tunnel's outer packet.
    if sender == origin || earlier?.timeToLive != arrival.timeToLive,
      let route = world.routeChoice(to: arrival.address, in: sender), route.basis != .onlyCandidate
    {
      choices.append(route)
    }
    return choices
  }

  /// A packet's innermost headers at the moment it entered a network namespace.
  private struct Arrival {
    let space: NamespaceID, lineage: UInt64, summary: PacketSummary
    let address: IPv4Address, timeToLive: UInt8
  }

  /// Returns the packet that arrived in event `number`, optionally only if it has the given
  /// lineage.
  private func arrival(at number: Int, of lineage: UInt64? = nil) -> Arrival? {
    guard case .fabric(.frame(let interface, let packet))? = world.journal[number]?.signal.body,
      lineage ?? packet.lineage == packet.lineage, let summary = PacketSummary(packet),
      let header = Dissection(packet.bytes, link: packet.networkOffset == 0 ? .raw : .ethernet)
        .layers
        .last(where: { $0.name == "IPv4" }),
      let address = header.value("destination").flatMap({ IPv4Address(parsing: $0) })
    else { return nil }
    return Arrival(
      space: interface.namespace, lineage: packet.lineage, summary: summary, address: address,
      timeToLive: packet.bytes[header.range.lowerBound + 8])
  }

  /// Returns the packet's arrival in the previous namespace on its path, or nil if it started
  /// there.
  private func previousArrival(of last: Arrival, before number: Int) -> Arrival? {
    var found: Arrival?
    for earlier in (max(0, number - Self.maxEventsPerHop)..<number).reversed() {
      guard let other = arrival(at: earlier, of: last.lineage), other.summary.opensExchange else {
        continue
      }
      if let found, other.space != found.space { break }
      if other.space != last.space { found = other }
    }
    return found
  }

  /// Explains that a later packet of a connection goes to the same backend as the first packet.
  private func conntrackChoice(_ arrival: Arrival) -> Choice? {
    guard
      let request = world.lastRequest(where: { $0.process.flatMap(world.process)?.role == .typed }),
      let first = serviceChoice(of: request, endpoint: "\(arrival.address)"),
      case .tie = first.basis, request.pod?.status.podIP != "\(arrival.address)"
    else { return nil }
    return Choice(
      .backend, by: "conntrack", for: first.purpose, among: first.candidates, winner: first.winner,
      .rule(
        .network,
        Text(
          "the connection is already open, and a Service chooses only once for each connection",
          "连接已经建立，而 Service 对每个连接只选择一次")))
  }
}

extension World {
  /// Explains a routing table lookup: the longest prefix wins, then the lowest metric.
  fileprivate func routeChoice(to address: IPv4Address, in id: NamespaceID) -> Choice? {
    guard let fabric = network?.fabric else { return nil }
    let routes: [Route] = fabric.routes(to: address, in: id)
    guard let best = routes.first else { return nil }
    let space: NetworkNamespace = fabric.space(id)
    let names: [String] = routes.map {
      ($0.destination.length == 0 ? "default" : "\($0.destination)")
        + ($0.gateway.map { " via \($0)" } ?? "") + " dev " + space.deviceName($0.device)
    }
    var basis: Choice.Basis = .onlyCandidate
    if let next = routes.dropFirst().first {
      if next.destination.length != best.destination.length {
        basis = .rule(
          .address("\(best.destination)"),
          Text(
            "the longest matching prefix wins: /\(best.destination.length) beats the /\(next.destination.length) of \(names[1])",
            "最长前缀优先：/\(best.destination.length) 比 \(names[1]) 的 /\(next.destination.length) 更长"))
      } else if next.metric != best.metric {
        basis = .rule(
          .field("metric"),
          Text(
            "its metric \(best.metric) is lower than the \(next.metric) of \(names[1])",
            "它的 metric 为 \(best.metric)，小于 \(names[1]) 的 \(next.metric)"))
      } else {
        basis = .tie(Array(names.prefix(2)), Text("the first in the table won", "取路由表中靠前的一条"))
      }
    }
    let isMachine: Bool = fabric.machines[space.machine.index].name == space.name
    return Choice(
      .route, by: PacketReader.name(of: id, fabric, self), for: "\(address)",
      among: names.map { Choice.Candidate($0) }, winner: names[0], basis,
      evidence: isMachine ? [.on(space.name, "ip route")] : [])
  }
}
