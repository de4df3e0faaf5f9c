import Hashing
import Wire

/// ipset 7.17: the sets of addresses that rules refer to.
enum IPSetTool {
  static let tool = HostTool("ipset") { host throws(Interruption) in
    var words = host.arguments.dropFirst().filter { $0 != "-exist" && $0 != "-!" }
    let ignoresExisting = host.arguments.contains("-exist") || host.arguments.contains("-!")
    let namesOnly = words.contains("-n") || words.contains("-name")
    words.removeAll { ["-n", "-name", "-t", "-terse"].contains($0) }
    guard let command = words.first else {
      throw problem(&host, "No command specified.", status: 2)
    }
    let name = words.count > 1 ? words[1] : nil
    var filter = (try host.view()).space.netfilter ?? Netfilter()
    switch command {
    case "list", "-L", "--list", "save", "-S", "--save":
      let all = filter.sets.keys.sorted { $0.utf8.lexicographicallyPrecedes($1.utf8) }
      if let name, filter.sets[name] == nil { throw missing(&host) }
      let isSaving = command.lowercased().hasSuffix("s") || command.hasSuffix("save")
      var isFirst = true
      for set in all.filter({ name == nil || name == $0 }).compactMap({ filter.sets[$0] }) {
        if namesOnly {
          host.print(set.name)
        } else if isSaving {
          host.print("create \(set.name) \(set.kind.rawValue) \(header(set))")
          for entry in set.entries { host.print("add \(set.name) \(entry.text)") }
        } else {
          if !isFirst { host.print("") }
          describe(set, filter, &host)
        }
        isFirst = false
      }
      return 0
    case "create", "-N":
      guard let name, words.count > 2, let kind = IPSet.Kind(rawValue: words[2]) else {
        throw problem(&host, "Syntax error: unknown or missing set type", status: 1)
      }
      if filter.sets[name] != nil {
        if ignoresExisting { return 0 }
        throw problem(&host, "Set cannot be created: set with the same name already exists")
      }
      filter.sets[name] = IPSet(name, kind)
    case "destroy", "-X", "flush", "-F":
      let isFlush = command == "flush" || command == "-F"
      if let name, filter.sets[name] == nil { throw missing(&host) }
      for key in filter.sets.keys where name == nil || name == key {
        if isFlush {
          filter.sets[key]?.removeAll()
        } else if filter.references(toSet: key) > 0 {
          throw problem(&host, "Set cannot be destroyed: it is in use by a kernel component")
        } else {
          filter.sets[key] = nil
        }
      }
    case "add", "-A", "del", "-D", "test", "-T":
      guard let name, var set = filter.sets[name] else { throw missing(&host) }
      guard words.count > 2, let entry = entry(words[2], set.kind) else {
        throw problem(
          &host,
          "Syntax error: cannot parse \(words.count > 2 ? words[2] : ""): resolving to IPv4 address failed"
        )
      }
      if command == "test" || command == "-T" {
        let isMember = set.contains(entry.network.address, kind: entry.kind, port: entry.port)
        let text = "\(entry.text) is \(isMember ? "" : "NOT ")in set \(name)."
        host.printError(isMember ? "Warning: \(text)" : text)
        return isMember ? 0 : 1
      }
      let isAdding = command == "add" || command == "-A"
      if set.has(entry) == isAdding {
        if ignoresExisting { return 0 }
        throw problem(
          &host,
          isAdding
            ? "Element cannot be added to the set: it's already added"
            : "Element cannot be deleted from the set: it's not added")
      }
      if isAdding { set.add(entry) } else { set.remove(entry) }
      filter.sets[name] = set
    default:
      try host.exitIfUnsupported(command, of: "ipset")
      throw problem(&host, "No command specified: unknown argument \(command)", status: 2)
    }
    _ = try host.change(.setNetfilter(filter))
    return 0
  }

  private static func problem(
    _ host: inout HostSystem, _ text: String, status: Int32 = 1
  ) -> Interruption { host.fail("ipset v7.17: \(text)", status: status) }

  private static func missing(_ host: inout HostSystem) -> Interruption {
    problem(&host, "The set with the given name does not exist")
  }

  private static func header(_ set: IPSet) -> String {
    // The kernel picks a random `initval` for each set. Here it is a hash of the name.
    let seed = FNV.hash32(set.name.utf8)
    return
      "family inet hashsize 1024 maxelem 1048576 bucketsize 12 initval 0x\(String(seed, radix: 16))"
  }

  private static func describe(
    _ set: IPSet, _ filter: Netfilter, _ host: inout HostSystem
  ) {
    host.print(
      """
      Name: \(set.name)
      Type: \(set.kind.rawValue)
      Revision: \(set.kind == .network ? 7 : 6)
      Header: \(header(set))
      Size in memory: \(456 + 48 * set.count)
      References: \(filter.references(toSet: set.name))
      Number of entries: \(set.count)
      Members:
      """)
    for entry in set.entries { host.print(entry.text) }
  }

  /// Parses an entry, such as `10.244.1.0/24` or `10.244.1.3,tcp:80`.
  private static func entry(_ text: String, _ kind: IPSet.Kind) -> IPSet.Entry? {
    let parts = text.split(separator: ",").map(String.init)
    guard let first = parts.first, let network = CIDR(parsing: first) else { return nil }
    if kind == .network { return parts.count == 1 ? IPSet.Entry(network.network) : nil }
    guard parts.count == 2, network.length == 32 else { return nil }
    let port = parts[1].split(separator: ":").map(String.init)
    let kinds: [String: UInt8] = ["tcp": IPv4.tcp, "udp": IPv4.udp, "sctp": 132]
    guard let last = port.last, let number = UInt16(last),
      let protocolNumber = kinds[port.count > 1 ? port[0] : "tcp"]
    else { return nil }
    return IPSet.Entry(network, kind: protocolNumber, port: number)
  }
}

extension Netfilter {
  /// The number of matches in all rules that refer to a set.
  func references(toSet name: String) -> Int {
    let matches = tables.flatMap(\.chains).flatMap(\.rules).flatMap(\.matches)
    return matches.count { if case .set(name, _, _, _) = $0 { true } else { false } }
  }
}
