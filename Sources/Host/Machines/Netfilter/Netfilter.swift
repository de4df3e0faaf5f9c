import Messages
import Simulation
import Wire

/// The hooks of the IPv4 stack.
enum NetfilterHook: String, Sendable {
  case prerouting = "PREROUTING"
  case input = "INPUT"
  case forward = "FORWARD"
  case output = "OUTPUT"
  case postrouting = "POSTROUTING"

  /// The tables whose chain of this name a packet visits, in order of their priorities.
  var tables: [String] {
    switch self {
    case .prerouting: ["raw", "mangle", "nat"]
    case .input: ["mangle", "filter", "nat"]
    case .forward: ["mangle", "filter"]
    case .output: ["raw", "mangle", "nat", "filter"]
    case .postrouting: ["mangle", "nat"]
    }
  }
}

/// A namespace's iptables rules, IP sets and tracked connections, as iptables-nft presents them.
package struct Netfilter: Sendable {
  static let depthLimit = Limit(64, "nested chains", "层嵌套的链")

  package struct Chain: Sendable {
    package let name: String
    /// The default verdict of a built-in chain; nil for a user-defined chain.
    package var policy: Rule.Target?
    package var rules: [Rule] = []
    package var packets: UInt64 = 0
    package var bytes: UInt64 = 0
  }

  package struct Table: Sendable {
    package let name: String
    package internal(set) var chains: [Chain] = []
    private var index: [String: Int] = [:]

    init(_ name: String) {
      self.name = name
      for hook in Table.builtin(name) { add(Chain(name: hook, policy: .accept)) }
    }

    package static func builtin(_ table: String) -> [String] {
      switch table {
      case "filter": ["INPUT", "FORWARD", "OUTPUT"]
      case "nat": ["PREROUTING", "INPUT", "OUTPUT", "POSTROUTING"]
      case "mangle": ["PREROUTING", "INPUT", "FORWARD", "OUTPUT", "POSTROUTING"]
      case "raw": ["PREROUTING", "OUTPUT"]
      default: []
      }
    }

    package func position(_ name: String) -> Int? { index[name] }
    mutating func add(_ chain: Chain) {
      index[chain.name] = chains.count
      chains.append(chain)
    }
    mutating func remove(_ name: String) {
      guard let position = index[name] else { return }
      chains.remove(at: position)
      index = Dictionary(uniqueKeysWithValues: chains.enumerated().map { ($1.name, $0) })
    }
    mutating func append(_ rule: Rule, to chain: String) {
      if let position = index[chain] { chains[position].rules.append(rule) }
    }
    mutating func removeAll(_ names: [String]) {
      let gone = Set(names)
      chains.removeAll { gone.contains($0.name) }
      index = Dictionary(uniqueKeysWithValues: chains.enumerated().map { ($1.name, $0) })
    }
    /// The built-in chains, then the others by name, as iptables-nft lists them.
    package var listed: [Chain] {
      chains.filter { $0.policy != nil }
        + chains.filter { $0.policy == nil }
        .sorted { $0.name.utf8.lexicographicallyPrecedes($1.name.utf8) }
    }
    package func references(to name: String) -> Int {
      chains.reduce(0) {
        $0 + $1.rules.filter { $0.target == .chain(name) || $0.target == .goto(name) }.count
      }
    }
  }

  package internal(set) var tables: [Table] = []
  package internal(set) var connections = ConnectionTable()
  package internal(set) var sets: [String: IPSet] = [:]
  /// For each `-m recent` list, the time at which each address was last recorded.
  var recent: [String: [UInt32: Instant]] = [:]
  /// True if any rule needs connection tracking.
  package private(set) var isTracking = false

  package init() {}

  package func table(_ name: String) -> Table? { tables.first { $0.name == name } }

  /// The index of a table, which is created on first use.
  mutating func ensureTable(_ name: String) -> Int {
    if let found = tables.firstIndex(where: { $0.name == name }) { return found }
    tables.append(Table(name))
    return tables.count - 1
  }

  /// Recomputes `isTracking`. Call it after changing any rule.
  package mutating func updateTracking() {
    isTracking = tables.contains { table in
      table.chains.contains { chain in
        chain.rules.contains { rule in
          table.name == "nat"
            || rule.matches.contains { if case .state = $0 { true } else { false } }
        }
      }
    }
  }
}

/// A packet's tracked connection, direction and state.
struct Tracked: Hashable, Sendable {
  var connection: Int
  var isReply: Bool
  var state: ConnectionState
}
