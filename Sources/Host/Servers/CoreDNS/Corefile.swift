import Messages
import Patterns
import Tree

import struct Wire.IPv4Address

/// The configuration of CoreDNS 1.11.
package struct Corefile: Sendable {
  /// The plugins that serve one zone on one port. Zones have no trailing dot, so the root is empty.
  package struct Server: Sendable {
    package let zone: String
    package let port: UInt16
    package var logsQueries: Bool = false
    package var logsErrors: Bool = false
    package var detectsLoops: Bool = false
    package var shufflesAnswers: Bool = false
    package var cache: Cache?
    package var rewrites: [CorefileRewrite] = []
    package var templates: [Template] = []
    package var hosts: Hosts?
    package var kubernetes: Kubernetes?
    package var forwards: [Forward] = []
  }

  package struct Cache: Sendable {
    package var zones: [String]
    package var seconds: UInt32 = 3600
    package var uncachedAnswers: [String] = []
    package var uncachedDenials: [String] = []
  }

  package struct Hosts: Sendable {
    package var zones: [String]
    /// The hosts file, followed by the inline entries.
    package var text: String
    package var timeToLive: UInt32 = 3600
    package var fallthroughZones: [String] = []
  }

  package struct Kubernetes: Sendable {
    package var zones: [String]
    package var servesPods: Bool = false
    package var timeToLive: UInt32 = 5
    /// Empty for all namespaces.
    package var namespaces: [String] = []
    package var fallthroughZones: [String] = []
  }

  package struct Forward: Sendable {
    package let zone: String
    package var upstreams: [(address: String, port: UInt16)] = []
    package var exceptions: [String] = []
  }

  /// A template that answers with a response code or with fixed addresses.
  package struct Template: Sendable {
    package let type: String
    package let zones: [String]
    package var patterns: [Regex] = []
    package var code: String = "NOERROR"
    package var addresses: [(address: String, timeToLive: UInt32)] = []
    package var fallthroughZones: [String] = []
  }

  package internal(set) var servers: [Server] = []
  /// The HTTP endpoints of `health`, `ready` and `prometheus`.
  var httpEndpoints: [(port: UInt16, path: String)] = []
  /// Nil without the `reload` plugin.
  var reloadSeconds: Int64?
  var limitations: [Limitation] = []

  /// - Parameter read: Returns the text of a file in the container, or nil if it does not exist.
  init(_ text: String, path: String, read: (String) -> String?) throws(CorefileError) {
    var parser = CorefileParser(text, path: path)
    for block in try parser.serverBlocks() {
      if block.name == "import" || block.name.hasPrefix("(") {
        note("import")
        continue
      }
      let keys = ([block.name] + block.arguments).flatMap { $0.split(separator: ",") }
      for key in keys {
        if let scheme = ["tls", "https", "grpc", "quic"].first(where: { key.hasPrefix($0 + "://") })
        {
          note("tls", shownAs: scheme + "://")
          continue
        }
        let parts = key.dropFirst(key.hasPrefix("dns://") ? 6 : 0).split(separator: ":")
        guard let port = parts.count > 1 ? UInt16(parts[1]) : 53 else {
          throw CorefileError(text: "error inspecting server blocks: invalid port in \"\(key)\"")
        }
        var server = Server(zone: Self.zone(String(parts.first ?? "")), port: port)
        if servers.contains(where: { $0.zone == server.zone && $0.port == port }) {
          throw CorefileError(
            text: "cannot serve dns://\(server.zone).:\(port) - it is already defined")
        }
        for directive in block.block { try configure(directive, &server, read) }
        servers.append(server)
      }
    }
  }

  /// The server block with the longest zone that contains a name.
  package func server(for name: String, on port: UInt16) -> Server? {
    servers.filter { $0.port == port && Self.zone(of: name, among: [$0.zone]) != nil }
      .max { $0.zone.count < $1.zone.count }
  }

  /// The longest zone that contains a name.
  package static func zone(of name: String, among zones: [String]) -> String? {
    zones.filter { $0.isEmpty || name == $0 || name.hasSuffix("." + $0) }
      .max { $0.count < $1.count }
  }

  /// Normalizes a zone to lowercase without a trailing dot. A CIDR becomes its reverse zone.
  static func zone(_ word: String) -> String {
    let parts = word.split(separator: "/")
    if parts.count == 2, let length = Int(parts[1]), length >= 0, isAddress(parts[0]) {
      let octets = parts[0].split(separator: ".").prefix(length / 8).reversed()
      return (octets + ["in-addr.arpa"]).joined(separator: ".")
    }
    return String(word.lowercased().dropLast(word.hasSuffix(".") ? 1 : 0))
  }

  static func isAddress(_ word: some StringProtocol) -> Bool {
    IPv4Address(parsing: word, as: .strict) != nil
  }

  /// Records a limitation for a plugin that is not simulated.
  mutating func note(_ name: String, shownAs shown: String? = nil) {
    if let found = CorefileLimitations.plugins[name, shownAs: shown] { limitations.append(found) }
  }
}
