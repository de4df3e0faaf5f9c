extension NginxConfiguration {
  /// The `server_name` that matched, and the rank of the match. A lower rank is better.
  typealias Match = (name: String, rank: Int)

  /// Selects the server block on an address whose name best matches `host`. If no name matches,
  /// returns the default server with a nil match.
  func server(
    named host: String, at address: String, _ port: Int
  ) -> (server: NginxServer, match: Match?)? {
    func listens(_ listen: NginxListen, exactly: Bool) -> Bool {
      listen.port == port && (exactly ? listen.address == address : listen.address == "0.0.0.0")
    }
    // A specific address takes precedence over the wildcard address.
    var candidates = servers.filter { $0.listens.contains { listens($0, exactly: true) } }
    if candidates.isEmpty {
      candidates = servers.filter { $0.listens.contains { listens($0, exactly: false) } }
    }
    if candidates.isEmpty {
      candidates = servers.filter { $0.listens.contains { $0.port == port } }
    }
    var best: (server: NginxServer, match: Match, length: Int)?
    for candidate in candidates {
      for name in candidate.names {
        guard let (rank, length) = name.rank(of: host) else { continue }
        if let best, (best.match.rank, -best.length) <= (rank, -length) { continue }
        best = (candidate, (name.text, rank), length)
      }
    }
    if let best { return (best.server, best.match) }
    let defaultServer = candidates.first { $0.listens.contains { $0.isDefault && $0.port == port } }
    return (defaultServer ?? candidates.first).map { ($0, nil) }
  }
}
