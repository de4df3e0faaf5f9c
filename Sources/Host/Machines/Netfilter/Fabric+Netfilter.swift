import Simulation
import Wire

/// Runs packets through the iptables chains. `names` is always the pair of ingress and egress
/// device names, and tables and chains are passed by index.
extension Fabric {
  enum Verdict { case accept, drop, `return` }

  /// Runs the PREROUTING hook. If connections are tracked, fragments are reassembled first.
  mutating func prerouting(_ packet: Packet, _ interface: InterfaceID) -> Packet? {
    let here = interface.namespace
    writeProxyRules(here)
    var packet = packet
    if packet.isFragment, self[here].netfilter?.isTracking == true {
      guard let whole = reassemble(packet, here) else { return nil }
      packet = whole
    }
    return hook(.prerouting, packet, here, in: interface.device, out: nil)
  }

  /// Runs a packet through every table of a hook. Returns the updated packet, or nil if it was
  /// dropped.
  mutating func hook(
    _ hook: NetfilterHook, _ packet: Packet, _ here: NamespaceID, in ingress: DeviceIndex?,
    out: DeviceIndex?
  ) -> Packet? {
    var packet = packet
    if self[here].proxy != nil { writeProxyRules(here) }
    if hook == .prerouting || hook == .output { packet = track(packet, here) }
    for table in hook.tables {
      guard let index = self[here].netfilter?.tables.firstIndex(where: { $0.name == table }) else {
        if table == "nat" { packet = translate(packet, hook, here) }
        continue
      }
      if table == "nat" {
        if let next = natTable(hook, packet, index, here, ingress, out) {
          packet = next
        } else {
          return nil
        }
        continue
      }
      guard run(index, hook, &packet, here, ingress, out) else { return nil }
    }
    if hook == .postrouting || hook == .input, let tracked = packet.tracked {
      self[here].netfilter?.connections.confirm(tracked.connection)
    }
    return packet
  }

  /// Runs the nat table for a connection's first packet. Later packets only get the stored
  /// translation.
  mutating func natTable(
    _ hook: NetfilterHook, _ packet: Packet, _ index: Int, _ here: NamespaceID,
    _ ingress: DeviceIndex?, _ out: DeviceIndex?
  ) -> Packet? {
    var packet = packet
    guard let tracked = packet.tracked, tracked.state != .related,
      let entry = self[here].netfilter?.connections[tracked.connection], !entry.isConfirmed
    else { return translate(packet, hook, here) }
    // A reused port must not advance the random sequence, because lesson files assert which
    // endpoints later connections get.
    let random: Random = self[here].random
    if entry.isReopened { self[here].random = random.derived(UInt64(now.microseconds)) }
    defer { if entry.isReopened { self[here].random = random } }
    let isSource = hook == .postrouting || hook == .input
    if isSource ? !entry.isSourceDone : !entry.isDestinationDone {
      guard run(index, hook, &packet, here, ingress, out) else { return nil }
      if self[here].netfilter?.connections[tracked.connection]?.isSourceDone == false, isSource {
        // If another connection has the same reply tuple, the port is changed even without a rule.
        if let reply = self[here].netfilter?.connections[tracked.connection]?.reply,
          hook == .postrouting, self[here].netfilter?.connections.isTaken(reply) == true
        {
          setTranslation(
            tracked.connection, source: true, to: entry.original.source, ports: nil,
            isRandom: false, here)
        }
      }
    }
    return translate(packet, hook, here)
  }

  /// Runs a table's built-in chain; false when the packet is dropped.
  mutating func run(
    _ table: Int, _ hook: NetfilterHook, _ packet: inout Packet, _ here: NamespaceID,
    _ ingress: DeviceIndex?, _ out: DeviceIndex?
  ) -> Bool {
    guard let chain = self[here].netfilter?.tables[table].position(hook.rawValue) else {
      return true
    }
    let names = (
      ingress.map { self[here].deviceName($0) } ?? "", out.map { self[here].deviceName($0) } ?? ""
    )
    let before = pendingHops.count
    let verdict = walk(table, chain, hook, &packet, here, names, depth: 0)
    if verdict == .accept, self[here].netfilter?.tables[table].name == "filter" {
      // An ACCEPT is left out of the trace when the chain's policy would accept the packet anyway.
      if self[here].netfilter?.tables[table].chains[chain].policy == .accept {
        discardHops(after: before)
      }
    }
    if verdict != .return { return verdict == .accept }
    self[here].netfilter?.tables[table].chains[chain].packets += 1
    self[here].netfilter?.tables[table].chains[chain].bytes += UInt64(packet.ipLength)
    guard self[here].netfilter?.tables[table].chains[chain].policy == .drop else { return true }
    let name = self[here].netfilter?.tables[table].name ?? ""
    drop(packet, here, .chainPolicy(table: name, chain: hook.rawValue))
    return false
  }

  /// Removes the hops recorded after `count`, because they did not affect the packet.
  private mutating func discardHops(after count: Int) {
    if pendingHops.count > count { pendingHops.removeSubrange(count...) }
  }

  /// Evaluates a chain's rules in order, following jumps. Returns `.return` if no rule decides.
  mutating func walk(
    _ table: Int, _ chain: Int, _ hook: NetfilterHook, _ packet: inout Packet,
    _ here: NamespaceID, _ names: (String, String), depth: Int
  ) -> Verdict {
    guard depth < Netfilter.depthLimit.count,
      let count = self[here].netfilter?.tables[table].chains[chain].rules.count
    else { return .drop }
    for index in 0..<count {
      guard let rule = self[here].netfilter?.tables[table].chains[chain].rules[index] else {
        continue
      }
      var nthCount = rule.nthCount
      let isMatch = matches(rule, packet, here, names, nthCount: &nthCount)
      if nthCount != rule.nthCount {
        self[here].netfilter?.tables[table].chains[chain].rules[index].nthCount = nthCount
      }
      guard isMatch else { continue }
      self[here].netfilter?.tables[table].chains[chain].rules[index].packets += 1
      self[here].netfilter?.tables[table].chains[chain].rules[index].bytes += UInt64(
        packet.ipLength)
      let before = pendingHops.count
      let mark = packet.mark
      if outbox.observesFrames, rule.target != .return, rule.target != .none {
        // Marks that only pass state between filter chains are of no use to the reader of a trace.
        if case .mark(let value, let mask) = rule.target,
          self[here].netfilter?.tables[table].name == "filter"
        {
          packet.mark = packet.mark & ~mask ^ value
          continue
        }
        let current = self[here].netfilter?.tables[table]
        recordHop(
          .netfilter(
            table: current?.name ?? "", chain: current?.chains[chain].name ?? "",
            rule: RuleText.specification(rule)))
      }
      switch rule.target {
      case .none, .log: continue
      case .accept: return .accept
      case .return: return .return
      case .drop:
        if let reason = self[here].netfilter?.dropReason(table, chain) {
          drop(packet, here, reason)
        }
        return .drop
      case .chain(let name):
        guard let next = self[here].netfilter?.tables[table].position(name) else { continue }
        let verdict = walk(table, next, hook, &packet, here, names, depth: depth + 1)
        if verdict != .return { return verdict }
        if packet.mark == mark { discardHops(after: before) }
      case .goto(let name):
        guard let next = self[here].netfilter?.tables[table].position(name) else { return .return }
        return walk(table, next, hook, &packet, here, names, depth: depth + 1)
      case .mark(let value, let mask): packet.mark = packet.mark & ~mask ^ value
      case .reject(let with):
        reject(packet, with, here, because: rule.comment)
        return .drop
      case .masquerade, .source, .destination, .redirect:
        return translate(rule.target, packet, here, names.1)
      }
    }
    return .return
  }

  /// Sets up the translation that a NAT target specifies for the packet's connection.
  mutating func translate(
    _ target: Rule.Target, _ packet: Packet, _ here: NamespaceID, _ out: String
  ) -> Verdict {
    guard let id = packet.tracked?.connection else { return .accept }
    switch target {
    case .masquerade(let isRandom):
      guard let device = self[here].device(named: out),
        case .success(let decision) = lookup(packet.destination, in: here),
        let address = device == 0
          ? self[here].globalAddress : self[here].address(of: device, towards: decision.nextHop)
      else { return .drop }
      setTranslation(id, source: true, to: address, ports: nil, isRandom: isRandom, here)
    case .source(let address, let isRandom):
      setTranslation(id, source: true, to: address, ports: nil, isRandom: isRandom, here)
    case .destination(let address, let ports):
      if let address { outbox.redirections.append((packet.lineage, address)) }
      setTranslation(
        id, source: false, to: address ?? packet.destination, ports: ports, isRandom: false, here)
    case .redirect(let port):
      let address =
        packet.isLocal
        ? IPv4Address.loopback
        : packet.ingress.flatMap { self[here].address(of: $0) } ?? packet.destination
      setTranslation(
        id, source: false, to: address, ports: port.map { $0...$0 }, isRandom: false, here)
    default: break
    }
    return .accept
  }

  /// Drops a packet and sends the ICMP error or TCP reset that `--reject-with` names.
  mutating func reject(
    _ packet: Packet, _ with: String, _ here: NamespaceID, because comment: String? = nil
  ) {
    let codes: [String: UInt8] = [
      "icmp-net-unreachable": 0, "icmp-host-unreachable": 1, "icmp-proto-unreachable": 2,
      "icmp-port-unreachable": 3, "icmp-net-prohibited": 9, "icmp-host-prohibited": 10,
      "icmp-admin-prohibited": 13,
    ]
    drop(packet, here, .rejected(reply: with + (comment.map { " (\($0))" } ?? "")))
    guard with == "tcp-reset" else {
      return sendICMPError(ICMP.unreachable, codes[with] ?? 3, about: packet, here)
    }
    guard let outer = try? IPv4.View(packet.bytes, packet.networkOffset..<packet.bytes.count),
      let view = try? TCP.View(packet.bytes, outer.payload)
    else { return }
    sendReset(TCP.Segment(view), outer, here, lineage: packet.lineage)
  }
}
