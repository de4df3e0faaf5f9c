import Cluster

/// `hostname -i`, which resolves the host name, and `hostname -I`, which lists the interfaces' addresses.
enum HostAddresses {
  static func print(all: Bool, _ system: inout System) throws(Halt) {
    if all {
      // A pod has one interface, so there is no need to build the network.
      if case .container(_, let pod, _) = system.context.place, !pod.isEmpty,
        let address = system.address
      {
        return system.print(address)
      }
      return system.print(try ofInterfaces(&system).map { $0 + " " }.joined())
    }
    let host: String = system.hostName
    var found: [String] = Lines.split(system.worldFile("/etc/hosts") ?? "").compactMap { line in
      let words: [Substring] = line.prefix { $0 != "#" }.split(whereSeparator: \.isWhitespace)
      return words.dropFirst().contains(host[...]) ? words.first.map(String.init) : nil
    }
    if found.isEmpty, let address = system.address, !address.isEmpty { found = [address] }
    if found.isEmpty { found = Array(try ofInterfaces(&system).prefix(1)) }
    guard !found.isEmpty else {
      throw .exit(
        1,
        system.imageBase.isBusybox
          ? "hostname: \(host): Host name lookup failure"
          : "hostname: Temporary failure in name resolution")
    }
    system.print(found.joined(separator: " "))
  }

  private static func ofInterfaces(_ system: inout System) throws(Halt) -> [String] {
    system.beginCapture()
    _ = try system.runTool(["ip", "-4", "addr"], input: [])
    return Lines.split(system.endCapture().text).compactMap { line in
      let words: [Substring] = line.split(separator: " ")
      guard words.count > 1, words[0] == "inet", words.last != "lo" else { return nil }
      return String(words[1].prefix { $0 != "/" })
    }
  }
}
