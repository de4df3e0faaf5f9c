/// An IPv4 address and a port.
public struct SocketAddress: Hashable, Sendable, CustomStringConvertible {
  public let address: IPv4Address
  public let port: UInt16

  public init(_ address: IPv4Address, _ port: UInt16) {
    self.address = address
    self.port = port
  }

  /// Parses `[SCHEME://]HOST[:PORT][/]`, where the host is an address or `localhost`.
  public init?(parsing text: String, defaultPort: UInt16? = nil) {
    var host: Substring = text.split(separator: "/").last ?? ""
    var port: UInt16? = defaultPort
    if !host.hasSuffix("]"), let colon = host.lastIndex(of: ":") {
      port = UInt16(host[colon...].dropFirst())
      host = host[..<colon]
    }
    let address: IPv4Address? = host == "localhost" ? .loopback : IPv4Address(binding: String(host))
    guard let address, let port else { return nil }
    self.init(address, port)
  }

  /// True if a listener that is bound here accepts a connection to `target`.
  public func accepts(_ target: SocketAddress) -> Bool {
    port == target.port && (address == .any || address == target.address)
  }

  public var description: String { "\(address):\(port)" }
}

extension IPv4Address {
  /// Parses a bind address. IPv6's wildcard and loopback addresses map to those of IPv4.
  public init?(binding text: String) {
    let plain: String = text.filter { $0 != "[" && $0 != "]" }
    switch plain {
    case "::": self.init(parsing: "0.0.0.0")
    case "::1": self.init(parsing: "127.0.0.1")
    default: self.init(parsing: plain)
    }
  }
}
