import Wire

/// The simulated internet hosts. They can be resolved and pinged, and they accept HTTP and HTTPS.
package enum OutsideHosts {
  /// Sites that people use to test connectivity.
  private static let sites: [(name: String, address: IPv4Address)] = [
    ("google.com", IPv4Address(142, 250, 185, 78)), ("docker.com", IPv4Address(141, 193, 213, 20)),
    ("github.com", IPv4Address(140, 82, 121, 3)), ("kubernetes.io", IPv4Address(3, 33, 186, 135)),
    ("example.com", IPv4Address(23, 192, 228, 80)), ("baidu.com", IPv4Address(110, 242, 68, 66)),
    ("neverssl.com", IPv4Address(34, 223, 124, 45)), ("k8s.io", IPv4Address(34, 107, 204, 206)),
    ("dns.google", IPv4Address(8, 8, 8, 8)), ("one.one.one.one", IPv4Address(1, 1, 1, 1)),
    ("info.cern.ch", IPv4Address(188, 184, 67, 127)),
  ]

  /// Hosts of downloads and package repositories.
  private static let fileHosts: [(name: String, address: IPv4Address)] = [
    ("raw.githubusercontent.com", IPv4Address(185, 199, 108, 133)),
    ("dl.k8s.io", IPv4Address(34, 107, 204, 206)), ("pkgs.k8s.io", IPv4Address(34, 107, 204, 206)),
    ("deb.debian.org", IPv4Address(151, 101, 2, 132)),
    ("dl-cdn.alpinelinux.org", IPv4Address(151, 101, 2, 132)),
    ("archive.ubuntu.com", IPv4Address(185, 125, 190, 81)),
    ("pypi.org", IPv4Address(151, 101, 0, 223)),
    ("registry.npmjs.org", IPv4Address(104, 16, 0, 35)),
    ("registry.yarnpkg.com", IPv4Address(104, 16, 0, 35)),
    ("get.helm.sh", IPv4Address(13, 107, 246, 45)), ("get.k3s.io", IPv4Address(104, 21, 32, 1)),
    ("charts.kubestep.example", IPv4Address(185, 199, 108, 153)),
    ("get.docker.com", IPv4Address(18, 66, 147, 35)),
    ("download.docker.com", IPv4Address(18, 66, 147, 35)),
    ("storage.googleapis.com", IPv4Address(142, 250, 185, 91)),
  ]

  /// The address of the hosts that a world adds. They share the server of `storage.googleapis.com`.
  static let ownHostAddress = IPv4Address(142, 250, 185, 91)

  static let all: [(name: String, address: IPv4Address)] = sites + fileHosts

  fileprivate static let resolvers: [String] = [
    "8.8.8.8", "8.8.4.4", "1.1.1.1", "1.0.0.1", "9.9.9.9", "208.67.222.222", "208.67.220.220",
    "114.114.114.114", "114.114.115.115", "223.5.5.5", "223.6.6.6", "119.29.29.29", "180.76.76.76",
  ]

  /// The header that marks the response for a URL that is not simulated. Its value is the URL.
  package static let unsimulatedHeader: String = "Kubestep-Not-Simulated"

  /// True for the address of a well-known public resolver.
  package static func isResolver(_ address: String) -> Bool { resolvers.contains(address) }

  /// The ranges that the internet does not route (RFC 6890).
  private static let reserved: [CIDR] = [
    "0.0.0.0/8", "10.0.0.0/8", "100.64.0.0/10", "127.0.0.0/8", "169.254.0.0/16", "172.16.0.0/12",
    "192.0.2.0/24", "192.168.0.0/16", "198.18.0.0/15", "198.51.100.0/24", "203.0.113.0/24",
    "224.0.0.0/3",
  ].compactMap { CIDR(parsing: $0) }

  /// True for a name that the real internet may have. Subdomains of the documentation domains (RFC
  /// 2606) do not exist.
  package static func isPublic(_ name: some StringProtocol) -> Bool {
    let labels: [Substring] = name.lowercased().split(separator: ".")
    guard labels.count > 1, let last = labels.last, TopLevelDomains.contains(last) else {
      return false
    }
    let isExample: Bool =
      labels[labels.count - 2] == "example" && ["com", "net", "org"].contains(last)
    return !isExample || labels.count == 2 || labels.dropLast(2) == ["www"]
  }

  /// True for a host that is not simulated but may exist on the real internet.
  static func isUnsimulated(_ host: String) -> Bool {
    if let address = IPv4Address(parsing: host) {
      return name(of: address) == nil && !isResolver(host)
        && !reserved.contains { $0.contains(address) }
    }
    return isPublic(host) && address(of: host) == nil
  }

  /// The address of a name, with or without `www.`.
  package static func address(of name: String) -> IPv4Address? {
    let plain: String = canonical(name)
    return all.first { $0.name == plain }?.address
  }

  /// The name of the first host with this address.
  package static func name(of address: IPv4Address) -> String? {
    all.first { $0.address == address }?.name
  }

  /// True for a host that only serves files, and so has no simulated home page.
  package static func isFileHost(_ name: String) -> Bool { fileHosts.contains { $0.name == name } }

  /// A name in lowercase, without `www.` and a trailing dot.
  package static func canonical(_ name: String) -> String {
    let lower: String = name.lowercased()
    return String(
      lower.dropFirst(lower.hasPrefix("www.") ? 4 : 0).dropLast(lower.hasSuffix(".") ? 1 : 0))
  }

  /// True if a command's argument is one of these hosts, or a URL of one.
  package static func isNamed(in argument: String) -> Bool {
    address(of: Curl.split(argument).host) != nil
  }
}

extension Fabric {
  /// The LAN's router, which is the first machine of every network.
  package var router: MachineID? { machines.isEmpty ? nil : MachineID(0) }

  /// Simulates the internet on a LAN's router, which gets the hosts' addresses and a DNS resolver.
  /// A second call does nothing.
  package mutating func addOutsideHosts(behind router: MachineID) {
    let here = machines[router.index].namespace
    guard let loopback = self[here].device(named: "lo"), let first = OutsideHosts.all.first,
      self[here].localDevice(first.address) == nil
    else { return }
    for host in OutsideHosts.all where self[here].localDevice(host.address) == nil {
      _ = addAddress(CIDR(host.address, 32), to: loopback, scope: .universe, here)
      for port: UInt16 in [80, 443] {
        var socket = Socket(.listener)
        socket.local = host.address
        socket.localPort = port
        socket.service = SocketService(answeredOutside: host.name)
        _ = open(socket, here)
      }
    }
    for address in OutsideHosts.resolvers.compactMap({ IPv4Address(parsing: $0) })
    where self[here].localDevice(address) == nil {
      _ = addAddress(CIDR(address, 32), to: loopback, scope: .universe, here)
    }
    serve(.resolver, on: DNS.port, kind: .udp, in: here)
    // Silently drop packets for any other address, including a Service's.
    var blackhole = Route(CIDR(.any, 0), device: loopback)
    blackhole.kind = .blackhole
    self[here].addRoute(blackhole)
  }
}
