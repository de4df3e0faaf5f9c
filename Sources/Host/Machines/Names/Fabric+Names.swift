import Wire

extension SocketService {
  /// The resolver that a LAN's router offers.
  package static let resolver = SocketService("resolver") { request in
    guard let question = try? DNS.Message(parsing: request.bytes),
      request.local != clusterDNS || isForInternet(question.name)
    else { return nil }
    return (ClusterNames.forwarded(question).bytes, false)
  }

  fileprivate static let clusterDNS = IPv4Address(10, 96, 0, 10)

  /// True for a public name, with or without one of a pod's search domains.
  private static func isForInternet(_ name: String) -> Bool {
    var labels: [Substring] = name.split(separator: ".")
    guard labels.suffix(2) == ["cluster", "local"] else { return OutsideHosts.isPublic(name) }
    labels.removeLast(2)
    if labels.last == "svc" { labels.removeLast() }
    // `NAME.shop` may be a Service in a namespace, so only known hosts count here.
    return [labels[...], labels.dropLast()].contains {
      OutsideHosts.address(of: $0.joined(separator: ".")) != nil
    }
  }
}

extension Fabric {
  /// Lets pods resolve internet names in a cluster that has no DNS add-on.
  ///
  /// - Parameter withServices: true to serve the cluster's names too; otherwise their queries time
  ///   out.
  package mutating func resolveNamesForPods(on router: MachineID, withServices: Bool) {
    hostsClusterNames = withServices
    let here: NamespaceID = machines[router.index].namespace
    guard let loopback = self[here].device(named: "lo") else { return }
    _ = addAddress(CIDR(SocketService.clusterDNS, 32), to: loopback, scope: .universe, here)
  }

  /// The response to a query for the cluster's DNS address, if the router serves the cluster's
  /// names.
  func hostedAnswer(to request: SocketService.Request) -> [UInt8]? {
    guard hostsClusterNames, request.local == SocketService.clusterDNS,
      request.localPort == DNS.port
    else { return nil }
    return (try? DNS.Message(parsing: request.bytes)).map { names.answer($0).bytes }
  }

  package mutating func setName(_ key: String, _ service: ClusterNames.Service?) {
    names.set(key, service)
  }
}
