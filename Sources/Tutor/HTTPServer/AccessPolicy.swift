/// Decides which requests reach the handler.
struct AccessPolicy: Sendable {
  let address: ListenAddress
  /// 128 random bits in hexadecimal: the first segment of every path.
  let token: String = (0..<32).map { _ in String(Int.random(in: 0..<16), radix: 16) }.joined()

  func allows(host: String?, origin: String?, token candidate: Substring) -> Bool {
    guard let host, address.accepts(hostHeader: host), origin == nil || origin == "http://" + host
    else { return false }
    // The time taken does not depend on where the first difference is.
    return candidate.utf8.count == token.utf8.count
      && zip(candidate.utf8, token.utf8).reduce(0) { $0 | ($1.0 ^ $1.1) } == 0
  }
}
