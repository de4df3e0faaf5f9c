extension NginxConfiguration {
  /// The name that led to a server, and how it fits, best first.
  typealias Match = (name: String, rank: Int)

  /// The server of an address whose name fits best; the default one where none does.
  func server(
    named host: String, at address: String, _ port: Int
  ) -> (server: NginxServer, match: Match?)? {
    func listens(_ listen: NginxListen, exactly: Bool) -> Bool {
      listen.port == port && (exactly ? listen.address == address : listen.address == "0.0.0.0")
    }
    // An address that is named comes before all addresses.
    var here = servers.filter { $0.listens.contains { listens($0, exactly: true) } }
    if here.isEmpty {
      here = servers.filter { $0.listens.contains { listens($0, exactly: false) } }
    }
    if here.isEmpty { here = servers.filter { $0.listens.contains { $0.port == port } } }
    var best: (server: NginxServer, match: Match, length: Int)?
    for candidate in here {
      for name in candidate.names {
        guard let (rank, length) = name.rank(of: host) else { continue }
        if let best, (best.match.rank, -best.length) <= (rank, -length) { continue }
        best = (candidate, (name.text, rank), length)
      }
    }
    if let best { return (best.server, best.match) }
    let usual = here.first { $0.listens.contains { $0.isDefault && $0.port == port } }
    return (usual ?? here.first).map { ($0, nil) }
  }
}
