/// Decides which requests reach the handler.
struct AccessPolicy: Sendable {
  /// The address that the `Host` header must name. Nil on a Unix socket, where the reverse proxy
  /// checks the host name.
  let address: ListenAddress?
  /// The secret that every request's path must contain: 128 random bits in hexadecimal. Nil if the
  /// proxy authenticates users.
  let token: String?
  /// A second secret, which can be exchanged for the token once. Nil after that.
  private(set) var ticket: String?
  let acceptsPosts: Bool
  /// Paths that start with this segment, after the token, get 403 Forbidden for every method.
  var forbidden: String?

  init(address: ListenAddress?, needsToken: Bool, acceptsPosts: Bool) {
    self.address = address
    self.acceptsPosts = acceptsPosts
    token = needsToken ? Self.makeSecret() : nil
    ticket = needsToken ? Self.makeSecret() : nil
  }

  private static func makeSecret() -> String {
    (0..<32).map { _ in String(Int.random(in: 0..<16), radix: 16) }.joined()
  }

  /// Compares in constant time, so that timing does not reveal the secret.
  private static func isEqual(_ candidate: Substring, to secret: String) -> Bool {
    candidate.utf8.count == secret.utf8.count
      && zip(candidate.utf8, secret.utf8).reduce(0) { $0 | ($1.0 ^ $1.1) } == 0
  }

  /// For a path that starts with the ticket, uses that up and returns the path with the token.
  mutating func redeem(_ path: String) -> String? {
    let first: Substring = path.dropFirst().prefix { $0 != "/" }
    guard let token, let secret = ticket, Self.isEqual(first, to: secret) else { return nil }
    ticket = nil
    return "/" + token + path[first.endIndex...]
  }

  var bodyLimit: Int { acceptsPosts ? HTTPServer.bodyLimit : 1 << 10 }

  /// Returns the path segments after the token, or nil if the path lacks the token. A proxy's path
  /// prefix may precede the token.
  func route(of path: String) -> ArraySlice<Substring>? {
    let segments: ArraySlice<Substring> =
      path.split(separator: "/", omittingEmptySubsequences: false).dropFirst()
    guard let token else { return segments }
    let index: Int? = segments.prefix(8).firstIndex { Self.isEqual($0, to: token) }
    return index.map { segments[($0 + 1)...] }
  }

  /// Checks the headers that defend against DNS rebinding and cross-site requests.
  ///
  /// - Parameter header: looks up a request header by name.
  func allows(_ header: (String) -> String?, isPost: Bool) -> Bool {
    guard let host = header("Host"), address?.accepts(hostHeader: host) ?? true else {
      return false
    }
    let names: [String] = [host, header("X-Forwarded-Host") ?? host]
    if let origin = header("Origin"),
      !names.contains(where: { origin == "http://" + $0 || origin == "https://" + $0 })
    {
      return false
    }
    guard isPost else { return true }
    // Another site cannot add a custom header without a CORS preflight, which is never granted.
    return header("X-Requested-With") == "kubestep"
      && (header("Sec-Fetch-Site") ?? "same-origin") == "same-origin"
  }
}
