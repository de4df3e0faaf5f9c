import Wire

/// The URL of `proxy_pass`.
package struct NginxURL: Hashable, Sendable {
  package let isSecure: Bool
  package let host: String
  /// Nil if the URL has no explicit port.
  package let port: Int?
  /// The URL from its first slash; empty if it has none.
  package let path: String

  package init?(_ text: String) {
    let url = URLParts(text)
    guard url.isHTTP else { return nil }
    isSecure = url.scheme == "https"
    host = url.host
    port = url.port.flatMap { Int($0) }
    path = url.target
  }

  /// The host and port, as in the `Host` header and `$proxy_host`.
  package var authority: String { host + (port.map { ":\($0)" } ?? "") }
}
