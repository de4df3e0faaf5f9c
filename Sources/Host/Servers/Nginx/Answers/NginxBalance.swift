/// How far each upstream's round has come, kept from request to request.
package struct NginxBalance: Sendable {
  /// Connections so far, as the error log counts them.
  package internal(set) var connections = 0
  private var weights: [String: [Int]] = [:]

  package init() {}

  /// The backends in the order in which they are tried (`ngx_http_upstream_get_peer`): each gains its weight, the
  /// heaviest is taken and loses the sum.
  mutating func order(of upstream: NginxUpstream, client: String, key: String) -> [String] {
    let usable = upstream.backends.filter { !$0.isDown }
    let main = usable.filter { !$0.isBackup }
    let backups = usable.filter(\.isBackup).map(\.address)
    guard !main.isEmpty else { return backups }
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
      var left = Int(hash) % main.map(\.weight).reduce(0, +)
      let first = main.firstIndex { backend in
        left -= backend.weight
        return left < 0
      }
      let start = first ?? 0
      return (main[start...] + main[..<start]).map(\.address) + backups
    }
    var current = weights[upstream.name] ?? []
    if current.count != main.count { current = main.map { _ in 0 } }
    for place in main.indices { current[place] += main[place].weight }
    var best = 0
    for place in main.indices where current[place] > current[best] { best = place }
    current[best] -= main.map(\.weight).reduce(0, +)
    weights[upstream.name] = current
    let rest = main.indices.filter { $0 != best }.map { main[$0].address }
    return [main[best].address] + rest + backups
  }
}
