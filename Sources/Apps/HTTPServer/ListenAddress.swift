import Platform

/// An IP address and port to listen on.
package struct ListenAddress: Sendable {
  /// The address as it is written in a URL, so with brackets for IPv6.
  package let host: String
  /// 0 lets the kernel choose a free port.
  package internal(set) var port: UInt16
  /// True if clients may come through a forwarded port, as with `docker run -p`, and so know the
  /// server by another IP address and port.
  let allowsForwarding: Bool

  package static let loopback = ListenAddress(host: "127.0.0.1", port: 0, allowsForwarding: false)

  package var isLoopback: Bool { host.hasPrefix("127.") || host == "[::1]" }

  /// The host for a browser on this machine, which cannot connect to a wildcard address.
  var browserHost: String {
    switch host {
    case "0.0.0.0": "127.0.0.1"
    case "[::]": "[::1]"
    default: host
    }
  }

  /// True if a `Host` header names this server. DNS rebinding needs a name that the attacker
  /// controls, so the only name that is ever accepted is `localhost`.
  func accepts(hostHeader: String) -> Bool {
    guard let named = ListenAddress(hostHeader) else { return false }
    return allowsForwarding || named.host == host && named.port == port
  }
}

extension ListenAddress {
  /// Reads `HOST[:PORT]`, where HOST is an IPv4 address, an IPv6 address in brackets or `localhost`.
  package init?(_ text: String) {
    var name = text[...]
    port = 0
    if !text.hasSuffix("]"), let colon = text.lastIndex(of: ":") {
      let digits = text[colon...].dropFirst()
      guard digits.first?.isNumber == true, let number = UInt16(digits) else { return nil }
      name = text[..<colon]
      port = number
    }
    let isIPv6 = name.hasPrefix("[") && name.hasSuffix("]")
    if name.lowercased() == "localhost" { name = "127.0.0.1" }
    guard isIPv6 == name.contains(":"),
      let canonical = Sockets.canonical(
        address: String(isIPv6 ? name.dropFirst().dropLast() : name))
    else { return nil }
    host = isIPv6 ? "[\(canonical)]" : canonical
    allowsForwarding = true
  }
}
