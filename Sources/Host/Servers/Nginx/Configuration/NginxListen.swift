import struct Wire.IPv4Address

/// An address that a server listens on.
package struct NginxListen: Hashable, Sendable {
  /// `0.0.0.0`, `127.0.0.1`, `[::]`, `unix:/path`.
  package var address = "0.0.0.0"
  package var port: Int = 80
  package var isDefault = false
  package var isSecure = false
  package private(set) var speaksHTTP2 = false
  private(set) var file = ""
  private(set) var line = 0

  package var endpoint: String { address.hasPrefix("unix:") ? address : "\(address):\(port)" }

  init() {}

  init(_ directive: NginxDirective) throws(NginxProblem) {
    let text = directive.arguments.first ?? ""
    file = directive.file
    line = directive.line
    func bad(_ what: String) -> NginxProblem {
      directive.problem("\(what) in \"\(text)\" of the \"listen\" directive")
    }
    if text.hasPrefix("unix:") {
      address = text
    } else if text.hasPrefix("[") {
      let parts = text.split(separator: "]", omittingEmptySubsequences: false)
      guard parts.count == 2 else { throw bad("invalid IPv6 address") }
      address = parts[0] + "]"
      if parts[1].hasPrefix(":") { port = Int(parts[1].dropFirst()) ?? 0 }
    } else {
      let parts = text.split(separator: ":", omittingEmptySubsequences: false).map(String.init)
      if parts.count == 1, !text.isEmpty, text.utf8.allSatisfy({ (48...57).contains($0) }) {
        port = Int(text) ?? 0
      } else {
        if parts.count > 1 { port = Int(parts[1]) ?? 0 }
        address =
          switch parts[0] {
          case "*": "0.0.0.0"
          case "localhost": "127.0.0.1"
          default: parts[0]
          }
        guard IPv4Address(parsing: address) != nil else {
          throw bad("host not found")
        }
      }
    }
    guard (1...65_535).contains(port) else { throw bad("invalid port") }
    for option in directive.arguments.dropFirst() {
      let name = option.prefixed(upTo: "=")
      switch name {
      case "default_server", "default": isDefault = true
      case "ssl": isSecure = true
      case "http2": speaksHTTP2 = true
      case "proxy_protocol", "deferred", "bind", "reuseport", "quic", "spdy", "backlog",
        "rcvbuf", "sndbuf", "fastopen", "setfib", "accept_filter", "ipv6only", "so_keepalive":
        break
      default: throw directive.problem("invalid parameter \"\(option)\"")
      }
    }
  }
}
