import Cluster
import Machines
import Messages
import Simulation

/// Derives the visible changes of a typed command's packets. It must see every event in order.
///
/// The first packet of an exchange (a TCP SYN or an echo request) yields one change per hop. Any
/// other notable packet yields one change, at its last hop. Probes and traffic that pods' own
/// programs send are omitted, like heartbeats.
package struct PacketReader {
  /// A packet in transit.
  private struct Flight {
    /// The names of the machines, pods and containers that it has passed, at most 12.
    var path: [String]
    var packet: PacketSummary
    /// The index in `found` of the change that reports its latest arrival. Nil for a packet that is
    /// reported hop by hop.
    var arrival: Int?
  }

  /// The events of typed commands, and of the traffic that they started.
  private var commandEvents: Set<UInt64> = []
  /// Keyed by `Packet.lineage`, an ID that survives forwarding and encapsulation.
  private var flights: [UInt64: Flight] = [:]

  /// Appends an event's changes to `found`. When a packet arrives at a further hop, the change for
  /// its previous arrival is set to nil.
  mutating func read(
    _ entry: JournalEntry, number: Int, _ reader: ChangeReader, into found: inout [VisibleChange?]
  ) {
    guard trackCommandEvent(entry, reader.world), let fabric = reader.world.network?.fabric else {
      return
    }
    var new: [VisibleChange] = []
    if case .fabric(.frame(let interface, let packet)) = entry.signal.body,
      let change = arrival(of: packet, at: interface, fabric, reader.world, &found)
    {
      new.append(change)
    }
    for case .packetDropped(let drop) in reader.occurrences(after: number, duringEvent: true) {
      guard let summary = PacketSummary(drop.packet) else { continue }
      let place: String = Self.name(of: drop.namespace, fabric, reader.world)
      let flight: Flight? = flights[drop.lineage]
      let title: Text = summary.title
      let path: [String] = flight?.packet.category == summary.category ? flight?.path ?? [] : []
      new.append(
        VisibleChange(
          .dropped, Text(name: place),
          Text(
            "drops \(title.english): \(drop.reason)", "丢弃了\(title.chinese)：\(drop.reason.chinese)"),
          .packet(path.last == place ? path : path + [place])))
    }
    for var change in new {
      change.at = entry.at
      change.event = entry.id
      found.append(change)
    }
  }

  /// Returns true, and adds the event to `commandEvents`, if it belongs to a typed command or to
  /// traffic that one started.
  private mutating func trackCommandEvent(_ entry: JournalEntry, _ world: World) -> Bool {
    var isTyped: Bool = false
    switch entry.signal.body {
    case .resume(let pid), .wake(.process(let pid), _), .response(_, .process(let pid), _):
      isTyped = world.process(pid)?.role == .typed
    case .fabric, .answer, .dockerRequest, .docker(.pulled, _): break
    default: return false
    }
    guard isTyped || entry.cause.map({ commandEvents.contains($0.number) }) == true else {
      return false
    }
    commandEvents.insert(entry.id.number)
    return true
  }

  private mutating func arrival(
    of packet: Packet, at interface: InterfaceID, _ fabric: Fabric, _ world: World,
    _ found: inout [VisibleChange?]
  ) -> VisibleChange? {
    guard let summary = PacketSummary(packet) else { return nil }
    // Without CoreDNS pods, the simulated outside machine serves cluster DNS. Call it kube-dns.
    let server: String = world.api.services.nameServer
    let isDNS: Bool = summary.source == server || summary.destination == server + ":53"
    let named: (String) -> String = { isDNS && $0 == Place.outsideName ? "kube-dns" : $0 }
    let here: String = named(Self.name(of: interface.namespace, fabric, world))
    // A response keeps the lineage of its request.
    let earlier: Flight? = flights[packet.lineage].flatMap {
      $0.packet.category == summary.category ? $0 : nil
    }
    var flight: Flight =
      earlier
      ?? Flight(
        path: [Self.sender(to: interface, fabric, world).map(named) ?? here], packet: summary)
    guard let from = flight.path.last, from != here || earlier == nil else { return nil }
    if from != here { flight.path = flight.path.suffix(11) + [here] }
    flight.packet = summary
    defer { flights[packet.lineage] = flight }
    let title: Text = summary.title
    guard summary.opensExchange else {
      if let index = flight.arrival { found[index] = nil }
      flight.arrival = found.count
      let origin: String = flight.path[0]
      return VisibleChange(
        .packet, Text(name: here),
        origin == here
          ? Text("receives \(title.english)", "收到\(title.chinese)")
          : Text("receives \(title.english) from \(origin)", "收到来自 \(origin) 的\(title.chinese)"),
        .packet(flight.path), key: here + summary.category)
    }
    var action = Text(
      "sends \(title.english) for \(summary.destination) to \(here)",
      "将目标为 \(summary.destination) 的\(title.chinese)发往 \(here)")
    if let before = earlier?.packet {
      let edits: [Text] = summary.edits(since: before)
      action = Text(
        edits.map(\.english).joined(separator: ", ") + (edits.isEmpty ? "" : " and ")
          + "forwards the packet to \(here)",
        (edits.map(\.chinese) + ["将数据包转发到 \(here)"]).joined(separator: "，"))
    }
    return VisibleChange(.packet, Text(name: from), action, .packet(flight.path), key: from + here)
  }

  /// Returns the name of the host at the other end of a veth interface, or nil for other devices.
  private static func sender(to interface: InterfaceID, _ fabric: Fabric, _ world: World) -> String?
  {
    let devices = fabric.space(interface.namespace).devices
    guard devices.indices.contains(interface.device),
      case .veth(let peer)? = devices[interface.device]?.kind
    else { return nil }
    return name(of: peer.namespace, fabric, world)
  }

  /// Returns the name of the machine, pod or container that owns a network namespace.
  package static func name(of namespace: NamespaceID, _ fabric: Fabric, _ world: World) -> String {
    let name: String = fabric.space(namespace).name
    if name.hasPrefix("default/") { return String(name.dropFirst(8)) }
    guard name.hasPrefix("docker/") else { return name }
    return world.dockerContainers[name] ?? "container " + name.dropFirst(7).prefix(12)
  }
}
