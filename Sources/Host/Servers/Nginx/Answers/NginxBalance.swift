/// The load-balancing state of each upstream, which persists between requests.
package struct NginxBalance: Sendable {
  /// The number of connections so far, used for the connection numbers in the error log.
  package internal(set) var connections = 0
  private var weights: [String: [Int]] = [:]

  package init() {}

  /// Returns the backends in the order in which to try them (`ngx_http_upstream_get_peer`).
  ///
  /// Unless the upstream hashes, this is smooth weighted round-robin: each backend's current weight
  /// grows by its weight, and the highest is chosen and reduced by the total weight.
  mutating func order(of upstream: NginxUpstream, client: String, key: String) -> [String] {
    let usable = upstream.backends.filter { !$0.isDown }
    let primaries = usable.filter { !$0.isBackup }
    let backups = usable.filter(\.isBackup).map(\.address)
    guard !primaries.isEmpty else { return backups }
    if upstream.hashesAddress || upstream.hashKey != nil {
      var hash: UInt32 = 89
      if upstream.hashesAddress {
        // Only the first three octets are hashed, so clients of one network get the same backend.
        for part in client.split(separator: ".").prefix(3) {
          hash = (hash &* 113 &+ (UInt32(part) ?? 0)) % 6271
        }
      } else {
        for byte in key.utf8 { hash = hash &* 31 &+ UInt32(byte) }
      }
      var remaining = Int(hash) % primaries.map(\.weight).reduce(0, +)
      let first = primaries.firstIndex { backend in
        remaining -= backend.weight
        return remaining < 0
      }
      let start = first ?? 0
      return (primaries[start...] + primaries[..<start]).map(\.address) + backups
    }
    var current = weights[upstream.name] ?? []
    if current.count != primaries.count { current = primaries.map { _ in 0 } }
    for index in primaries.indices { current[index] += primaries[index].weight }
    var best = 0
    for index in primaries.indices where current[index] > current[best] { best = index }
    current[best] -= primaries.map(\.weight).reduce(0, +)
    weights[upstream.name] = current
    let rest = primaries.indices.filter { $0 != best }.map { primaries[$0].address }
    return [primaries[best].address] + rest + backups
  }
}
