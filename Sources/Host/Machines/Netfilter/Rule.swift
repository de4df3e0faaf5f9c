import Wire

/// An iptables rule: the conditions that a packet must meet, and the target that then applies.
package struct Rule: Hashable, Sendable {
  /// The value of a condition that `!` can negate.
  package struct Inverted<Value: Hashable & Sendable>: Hashable, Sendable {
    package var value: Value
    package var isInverted = false
  }

  package enum Match: Hashable, Sendable {
    case comment(String)
    /// tcp or udp, with source and destination port ranges.
    case ports(
      String, source: Inverted<ClosedRange<UInt16>>?, destination: Inverted<ClosedRange<UInt16>>?)
    case multiport(isSource: Bool, [ClosedRange<UInt16>], isInverted: Bool)
    case icmp(type: UInt8, code: UInt8?, isInverted: Bool)
    /// `conntrack --ctstate` or the older `state --state`.
    case state([ConnectionState], isInverted: Bool, isOld: Bool)
    case mark(UInt32, mask: UInt32, isInverted: Bool)
    case addressType(isSource: Bool, String, isInverted: Bool)
    /// `statistic --mode random`, with the probability as a fraction of 2^31.
    case random(UInt32)
    case nth(every: UInt32, packet: UInt32)
    case recent(Recent)
    /// `nfacct`, which always matches. The value names its counter.
    case account(String)
    /// `set`: whether the packet's source or destination is in a set of addresses.
    case set(String, isSource: Bool, hasPort: Bool, isInverted: Bool)
  }

  /// `recent` keeps lists of source addresses.
  package enum Recent: Hashable, Sendable {
    case set(String)
    /// Matches if the address was seen within so many seconds; older addresses are forgotten.
    case check(String, seconds: Int)
  }

  package enum Target: Hashable, Sendable {
    case none
    case accept, drop, `return`
    case chain(String)
    /// `--goto`: like `chain`, but a return from there also returns from this chain.
    case goto(String)
    case reject(String)
    /// `MARK --set-xmark`: clears the bits in `mask`, and then XORs the value.
    case mark(UInt32, mask: UInt32)
    case masquerade(isRandom: Bool)
    /// `DNAT`.
    case destination(IPv4Address?, ClosedRange<UInt16>?)
    /// `SNAT`.
    case source(IPv4Address, isRandom: Bool)
    case redirect(UInt16?)
    case log(String)
  }

  package var source: Inverted<CIDR>?
  package var destination: Inverted<CIDR>?
  package var ingress: Inverted<String>?
  package var egress: Inverted<String>?
  package var kind: Inverted<UInt8>?
  package var matches: [Match] = []
  package var target = Target.none
  package var packets: UInt64 = 0
  package var bytes: UInt64 = 0
  /// The number of packets that have reached the rule's `statistic --mode nth` match.
  var nthCount: UInt32 = 0

  /// Compares rules without their counters, as `-D` and `-C` do.
  func isSame(as other: Rule) -> Bool {
    var left = self
    var right = other
    left.packets = 0
    left.bytes = 0
    left.nthCount = 0
    right.packets = 0
    right.bytes = 0
    right.nthCount = 0
    return left == right
  }
}

package enum ConnectionState: String, Hashable, Sendable {
  case invalid = "INVALID"
  case new = "NEW"
  case related = "RELATED"
  case established = "ESTABLISHED"
  case untracked = "UNTRACKED"
  /// A connection whose destination has been translated.
  case translated = "DNAT"
}
