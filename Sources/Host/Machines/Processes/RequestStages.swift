import Wire

/// How far a client's latest request got: the lookup, the connection, the TLS handshake and the
/// response.
package struct RequestStages: Sendable {
  /// The first stage that failed, or the one that the client still waits for.
  package enum Failure: Hashable, Sendable {
    case unknownName, nameServer, notTLS, closed, unanswered
    case connection(Errno)
    case certificate(owner: String, problem: String)
  }

  /// The host as the user typed it; empty if the program sent no request.
  package var name: String
  /// The full names that were looked up.
  package var queries: [String] = []
  package var nameServer: IPv4Address?
  /// A lookup or a ping has no port.
  package var address: IPv4Address?, port: UInt16?
  package var status: Int?, failure: Failure?
  /// True if the client only checks that the server is up, so that a refused login is no failure.
  package var isReadinessCheck: Bool = false
  /// True if the loopback connection stands in for a Unix socket.
  package var isUnixSocket: Bool = false
  /// The destination of `ip route get`.
  package var routeQuery: IPv4Address?
  /// The lineages of the first packets of the last two sockets, usually the lookup's and the
  /// connection's. 0 is none.
  package var lineages: (previous: UInt64, last: UInt64) = (0, 0)

  package init(_ name: String = "") { self.name = name }
}
