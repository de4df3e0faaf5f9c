import Simulation
import Wire

/// The addresses, ports and protocol that identify one direction of a flow. For ICMP, both ports
/// hold the query's identifier.
package struct FlowTuple: Hashable, Sendable {
  package var kind: UInt8
  package var source: IPv4Address
  package var sourcePort: UInt16
  package var destination: IPv4Address
  package var destinationPort: UInt16
  package var icmpType: UInt8 = 0

  /// The tuple of the opposite direction.
  var inverted: FlowTuple {
    var reverse = self
    reverse.source = destination
    reverse.destination = source
    reverse.sourcePort = destinationPort
    reverse.destinationPort = sourcePort
    if kind == IPv4.icmp {
      if icmpType == ICMP.echoRequest { reverse.icmpType = ICMP.echoReply }
      if icmpType == ICMP.echoReply { reverse.icmpType = ICMP.echoRequest }
    }
    return reverse
  }
}

/// A tracked connection (nf_conntrack).
package struct Connection: Sendable {
  package enum Phase: String, Hashable, Sendable {
    case none = "NONE"
    case synSent = "SYN_SENT"
    case synReceived = "SYN_RECV"
    case established = "ESTABLISHED"
    case finWait = "FIN_WAIT"
    case closeWait = "CLOSE_WAIT"
    case lastAck = "LAST_ACK"
    case timeWait = "TIME_WAIT"
    case close = "CLOSE"

    /// net.netfilter.nf_conntrack_tcp_timeout_*, in seconds.
    var timeout: Int64 {
      switch self {
      case .none: 600
      case .synSent: 120
      case .synReceived: 60
      case .established: 432_000
      case .finWait: 120
      case .closeWait: 60
      case .lastAck: 30
      case .timeWait: 120
      case .close: 10
      }
    }
  }

  package let id: Int
  package var original: FlowTuple
  /// The tuple that replies are expected to have. It differs from the inverse of `original` under
  /// NAT.
  package var reply: FlowTuple
  package var phase = Phase.none
  package var isReplied = false
  package var isAssured = false
  package var isConfirmed = false
  /// True if it replaced a closed connection with the same ports.
  var isReopened: Bool = false
  package var mark: UInt32 = 0
  package var expires: Instant
  var created: Instant
  var hasDestinationNAT = false
  var hasSourceNAT = false
  /// True once a DNAT rule has been applied, even if it changed nothing. Likewise `isSourceDone`
  /// for SNAT.
  var isDestinationDone = false
  var isSourceDone = false
}

/// All connections of a namespace, found by either direction's tuple.
package struct ConnectionTable: Sendable {
  private var entries = PagedDictionary<Int, Connection>()
  private var index = PagedDictionary<FlowTuple, Int>()
  private var next = 1
  /// The IDs of unconfirmed connections, whose first packet is still passing through the host.
  private var unconfirmed: [Int] = []
  /// How long an unconfirmed entry is kept, in microseconds. A bridged packet can wait for three
  /// ARP probes. During a flood of dropped packets, entries expire sooner so that `add` stays
  /// cheap.
  private var unconfirmedLifetime: Int64 { unconfirmed.count > 64 ? 1_000 : 4_000_000 }

  package init() {}

  package var count: Int { entries.values.filter(\.isConfirmed).count }

  subscript(id: Int) -> Connection? {
    get { entries[id] }
    set { entries[id] = newValue }
  }

  /// Finds a tuple's connection, and whether the tuple is its reply direction. An expired entry is
  /// removed.
  mutating func find(_ tuple: FlowTuple, _ now: Instant) -> (id: Int, isReply: Bool)? {
    guard let id = index[tuple], let entry = entries[id] else { return nil }
    guard entry.expires > now else {
      remove(id)
      return nil
    }
    return (id, entry.original != tuple)
  }

  func isTaken(_ tuple: FlowTuple) -> Bool { index[tuple] != nil }

  mutating func add(_ tuple: FlowTuple, _ now: Instant) -> Int {
    // Expire the entries of dropped packets, which are never confirmed. Keep recent ones, because
    // several can be in flight: a resolver sends two queries at once from one port, and each needs
    // its response.
    for id in unconfirmed {
      guard let entry = entries[id], !entry.isConfirmed else { continue }
      if entry.created.after(microseconds: unconfirmedLifetime) < now { entries[id] = nil }
    }
    unconfirmed.removeAll { entries[$0] == nil || entries[$0]?.isConfirmed == true }
    let id = next
    next += 1
    entries[id] = Connection(
      id: id, original: tuple, reply: tuple.inverted, expires: now.after(microseconds: 30_000_000),
      created: now)
    unconfirmed.append(id)
    return id
  }

  /// Makes a connection findable, once its first packet has left the host or reached a socket
  /// (nf_conntrack_confirm).
  mutating func confirm(_ id: Int) {
    guard let entry = entries[id], !entry.isConfirmed else { return }
    entries[id]?.isConfirmed = true
    index[entry.original] = id
    index[entry.reply] = id
    unconfirmed.removeAll { $0 == id }
  }

  mutating func remove(_ id: Int) {
    guard let entry = entries.removeValue(forKey: id) else { return }
    if index[entry.original] == id { index[entry.original] = nil }
    if index[entry.reply] == id { index[entry.reply] = nil }
  }

  package mutating func removeAll() {
    entries = PagedDictionary()
    index = PagedDictionary()
    unconfirmed = []
  }

  /// In the order of creation.
  package func all(at now: Instant) -> [Connection] {
    entries.values.filter { $0.isConfirmed && $0.expires > now }.sorted { $0.id < $1.id }
  }
}
