import Wire

/// A set of addresses that rules refer to by name (ipset).
package struct IPSet: Hashable, Sendable {
  /// The type of the set's entries.
  package enum Kind: String, Hashable, Sendable {
    case network = "hash:net"
    case addressAndPort = "hash:ip,port"
  }

  package struct Entry: Hashable, Sendable {
    package let network: CIDR
    /// The protocol and port, where the set has them.
    package let kind: UInt8
    package let port: UInt16

    package init(_ network: CIDR, kind: UInt8 = 0, port: UInt16 = 0) {
      self.network = network
      self.kind = kind
      self.port = port
    }

    package var text: String {
      let address = network.length == 32 ? "\(network.address)" : "\(network)"
      return kind == 0 ? address : "\(address),\(RuleText.protocolWord(kind)):\(port)"
    }

    static func precedes(_ left: Entry, _ right: Entry) -> Bool {
      (left.network.address.bits, left.network.length, left.kind, left.port)
        < (right.network.address.bits, right.network.length, right.kind, right.port)
    }
  }

  package let name: String
  package let kind: Kind
  /// Entries shorter than /32, which are searched linearly. Single addresses are hashed.
  private var subnets: [Entry] = []
  private var single = Set<Entry>()

  package init(_ name: String, _ kind: Kind, _ entries: [Entry] = []) {
    self.name = name
    self.kind = kind
    for entry in entries { add(entry) }
  }

  package var count: Int { subnets.count + single.count }

  package var entries: [Entry] { (subnets + Array(single)).sorted(by: Entry.precedes) }

  func has(_ entry: Entry) -> Bool { single.contains(entry) || subnets.contains(entry) }

  package mutating func add(_ entry: Entry) {
    if has(entry) { return }
    if entry.network.length == 32 { single.insert(entry) } else { subnets.append(entry) }
  }

  mutating func remove(_ entry: Entry) {
    single.remove(entry)
    subnets.removeAll { $0 == entry }
  }

  mutating func removeAll() {
    subnets = []
    single = []
  }

  /// True when an address, with its port where the set has ports, is among the entries.
  func contains(_ address: IPv4Address, kind: UInt8, port: UInt16) -> Bool {
    let hasPorts = self.kind == .addressAndPort
    let key = Entry(CIDR(address, 32), kind: hasPorts ? kind : 0, port: hasPorts ? port : 0)
    return single.contains(key)
      || subnets.contains { entry in
        entry.network.contains(address) && entry.kind == key.kind && entry.port == key.port
      }
  }
}
