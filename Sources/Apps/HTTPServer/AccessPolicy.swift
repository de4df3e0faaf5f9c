/// Decides which requests reach the handler.
struct AccessPolicy: Sendable {
  /// Nil on a Unix socket, where the proxy in front checks the host name.
  let address: ListenAddress?
  /// 128 random bits in hexadecimal, which every path starts with.
  let token: String?
  let acceptsPosts: Bool
  /// The first segment of the paths that are refused, whatever the method.
  var forbidden: String?

  init(address: ListenAddress?, needsToken: Bool, acceptsPosts: Bool) {
    self.address = address
    self.acceptsPosts = acceptsPosts
    token =
      needsToken ? (0..<32).map { _ in String(Int.random(in: 0..<16), radix: 16) }.joined() : nil
  }

  var bodyLimit: Int { acceptsPosts ? HTTPServer.bodyLimit : 1 << 10 }

  /// The segments after the token; nil without it. A proxy's prefix may precede the token.
  func route(of path: String) -> ArraySlice<Substring>? {
    let segments: ArraySlice<Substring> =
      path.split(separator: "/", omittingEmptySubsequences: false).dropFirst()
    guard let token else { return segments }
    let index: Int? = segments.prefix(8).firstIndex { candidate in
      // The time taken does not depend on where the first difference is.
      candidate.utf8.count == token.utf8.count
        && zip(candidate.utf8, token.utf8).reduce(0) { $0 | ($1.0 ^ $1.1) } == 0
    }
    return index.map { segments[($0 + 1)...] }
  }

  func allows(_ header: (String) -> String?, isPost: Bool) -> Bool {
    guard let host = header("Host"), address?.accepts(hostHeader: host) ?? true else {
      return false
    }
    // Another site cannot add a header without a preflight request, which is never granted.
    let names: [String] = [host, header("X-Forwarded-Host") ?? host]
    if let origin = header("Origin"),
      !names.contains(where: { origin == "http://" + $0 || origin == "https://" + $0 })
    {
      return false
    }
    return !isPost
      || header("X-Requested-With") == "kubestep"
        && header("Sec-Fetch-Site") ?? "same-origin" == "same-origin"
  }
}
