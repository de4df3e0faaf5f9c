import Wire

/// nslookup of BusyBox 1.28 and earlier. It uses the C library's resolver, so the search list also
/// applies to names with dots. That is why the Kubernetes documentation still uses this release.
enum OldNameLookup {
  static let tool = HostTool("busybox-1.28/nslookup") { host throws(Interruption) in
    let words = Array(host.arguments.dropFirst())
    guard let name = words.first, !name.hasPrefix("-"), words.count <= 2 else {
      throw host.fail("Usage: nslookup [HOST] [SERVER]", status: 1)
    }
    var server = words.count > 1 ? try host.resolve(words[1]) : nil
    if server == nil, case .text(let text) = try host.call(.read(path: "/etc/resolv.conf")) {
      server = ResolverSettings(text).servers.first
    }
    let nameServer = server ?? .loopback
    host.print("Server:    \(nameServer)")
    try show([nameServer], nameServer, &host)
    host.print("")
    var addresses = [try host.listedAddress(name) ?? IPv4Address(parsing: name)].compactMap { $0 }
    if addresses.isEmpty {
      addresses =
        try host.lookUp(name, [DNS.address, DNS.address6], at: nameServer)?.addresses ?? []
    }
    guard !addresses.isEmpty else {
      throw host.fail("nslookup: can't resolve '\(name)'", status: 1)
    }
    host.print("Name:      \(name)")
    try show(addresses, nameServer, &host)
    return 0
  }

  /// Prints each address with its reverse DNS name.
  private static func show(
    _ addresses: [IPv4Address], _ server: IPv4Address, _ host: inout HostSystem
  ) throws(Interruption) {
    for (index, address) in addresses.enumerated() {
      var line = "Address \(index + 1): \(address)"
      let answer = try host.lookUp(address.reverseName + ".", [DNS.pointer], at: server)
      if case .pointer(let name)? = answer?.answers.first?.data { line += " " + name }
      host.print(line)
    }
  }
}
