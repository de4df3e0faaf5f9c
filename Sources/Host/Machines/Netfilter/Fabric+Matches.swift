import Simulation
import Wire

/// Matches packets against a rule's conditions.
extension Fabric {
  /// True if a packet meets all of a rule's conditions. `names` are its ingress and egress devices.
  /// The caller stores `nthCount` back in the rule.
  mutating func matches(
    _ rule: Rule, _ packet: Packet, _ here: NamespaceID, _ names: (String, String),
    nthCount: inout UInt32
  ) -> Bool {
    if let condition = rule.source, condition.value.contains(packet.source) == condition.isInverted
    {
      return false
    }
    if let condition = rule.destination,
      condition.value.contains(packet.destination) == condition.isInverted
    {
      return false
    }
    if let condition = rule.kind, (condition.value == packet.kind) == condition.isInverted {
      return false
    }
    if let condition = rule.ingress, isNamed(names.0, condition.value) == condition.isInverted {
      return false
    }
    if let condition = rule.egress, isNamed(names.1, condition.value) == condition.isInverted {
      return false
    }
    for match in rule.matches where !holds(match, packet, here, &nthCount) { return false }
    return true
  }

  /// Matches an interface name. A trailing `+` is a wildcard, as in `eth+`.
  func isNamed(_ name: String, _ pattern: String) -> Bool {
    pattern.hasSuffix("+") ? name.hasPrefix(pattern.dropLast()) : name == pattern
  }

  /// Evaluates one match extension. The `statistic` and `recent` matches change state.
  mutating func holds(
    _ match: Rule.Match, _ packet: Packet, _ here: NamespaceID, _ nthCount: inout UInt32
  ) -> Bool {
    let at = packet.transportOffset
    switch match {
    case .comment: return true
    case .ports(let name, let source, let destination):
      guard RuleText.protocolWord(packet.kind) == name, packet.bytes.count >= at + 4,
        packet.bytes.number16(at: packet.networkOffset + 6) & 0x1FFF == 0
      else { return false }
      if let source, source.value.contains(packet.bytes.number16(at: at)) == source.isInverted {
        return false
      }
      if let destination,
        destination.value.contains(packet.bytes.number16(at: at + 2)) == destination.isInverted
      {
        return false
      }
      return true
    case .multiport(let isSource, let ranges, let isInverted):
      guard [IPv4.tcp, IPv4.udp].contains(packet.kind), packet.bytes.count >= at + 4 else {
        return false
      }
      let port = packet.bytes.number16(at: at + (isSource ? 0 : 2))
      return ranges.contains { $0.contains(port) } != isInverted
    case .icmp(let type, let code, let isInverted):
      guard packet.kind == IPv4.icmp, packet.bytes.count >= at + 2 else { return false }
      let isSame = packet.bytes[at] == type && (code == nil || packet.bytes[at + 1] == code)
      return isSame != isInverted
    case .state(let states, let isInverted, _):
      let isTranslated =
        states.contains(.translated)
        && packet.tracked.map {
          self[here].netfilter?.connections[$0.connection]?.hasDestinationNAT ?? false
        } ?? false
      return (states.contains(packet.tracked?.state ?? .invalid) || isTranslated) != isInverted
    case .mark(let value, let mask, let isInverted):
      return (packet.mark & mask == value) != isInverted
    case .addressType(let isSource, let type, let isInverted):
      let address = isSource ? packet.source : packet.destination
      let isLocal = self[here].localDevice(address) != nil
      let isBroadcast = address == .broadcast || self[here].broadcastDevice(address) != nil
      let found =
        if isLocal {
          "LOCAL"
        } else if isBroadcast {
          "BROADCAST"
        } else if address.isMulticast {
          "MULTICAST"
        } else {
          "UNICAST"
        }
      return (found == type) != isInverted
    case .random(let share): return self[here].random.next() >> 33 < UInt64(share)
    case .nth(let every, let offset):
      guard every > 0 else { return false }
      defer { nthCount &+= 1 }
      return nthCount % every == offset
    case .account: return true
    case .set(let name, let isSource, _, let isInverted):
      guard let set = self[here].netfilter?.sets[name] else { return false }
      let hasPorts = [IPv4.tcp, IPv4.udp].contains(packet.kind) && packet.bytes.count >= at + 4
      let portOffset = at + (isSource ? 0 : 2)
      let port = hasPorts ? packet.bytes.number16(at: portOffset) : 0
      let address = isSource ? packet.source : packet.destination
      return set.contains(address, kind: packet.kind, port: port) != isInverted
    case .recent(let recent): return matchesRecent(packet.source, recent, here)
    }
  }

  /// Evaluates `-m recent`. `--set` records the address and always matches. `--rcheck` matches if
  /// the address was recorded recently enough.
  private mutating func matchesRecent(
    _ address: IPv4Address, _ recent: Rule.Recent, _ here: NamespaceID
  ) -> Bool {
    let now = now
    switch recent {
    case .set(let name):
      self[here].netfilter?.recent[name, default: [:]][address.bits] = now
      return true
    case .check(let name, let seconds):
      guard let seen = self[here].netfilter?.recent[name]?[address.bits] else { return false }
      return now.microseconds - seen.microseconds <= Int64(seconds) *| 1_000_000
    }
  }
}
