import Wire

/// Why a client could not connect to a host.
package enum ConnectionFailure: Hashable, Sendable {
  case lookup(LookupError)
  case connect(address: String, reason: Errno)

  /// `connect HOST PORT`: resolves the host and connects. It prints nothing.
  package static let tool = HostTool("connect") { host throws(Interruption) in
    guard host.arguments.count == 3, let port = UInt16(host.arguments[2]) else { return 2 }
    guard let address = try host.resolve(host.arguments[1]) else { return 1 }
    let socket: SocketID = try host.socket(.tcp)
    return try host.connect(socket, address, port, timeoutMicroseconds: 30_000_000) == nil ? 0 : 1
  }

  /// The failure on a machine or container that has no working network.
  package static let noNetwork: ConnectionFailure = .lookup(.temporary)

  /// How a process of `tool` failed; nil if it connected.
  package init?(of process: HostProcess) {
    guard let failure = process.stages.failure else { return nil }
    if case .connection(let error) = failure, let address = process.stages.address {
      self = .connect(address: "\(address)", reason: error)
    } else {
      self = .lookup(process.nameProblem)
    }
  }

  /// The error as Go's net package words it.
  package func goText(host: String, port: UInt16) -> String {
    switch self {
    case .lookup(let reason):
      "dial tcp: lookup \(host): "
        + (reason == .temporary ? "i/o timeout" : "no such host")
    case .connect(let address, let reason):
      "dial tcp \(address):\(port): "
        + (reason == .timedOut ? "i/o timeout" : "connect: " + reason.text.lowercased())
    }
  }

  /// The error as libcurl words it.
  package func curlText(host: String, port: UInt16) -> String {
    guard case .connect(_, let reason) = self else { return "Could not resolve host: " + host }
    return "Failed to connect to \(host) port \(port): \(reason.text)"
  }
}
