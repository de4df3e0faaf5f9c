import Wire

/// Why a client could not connect to a host.
package enum ConnectionFailure: Hashable, Sendable {
  /// With the text of gai_strerror(3).
  case lookup(String)
  /// With the text of strerror(3).
  case connect(address: String, reason: String)

  /// `connect HOST PORT`: resolves the host and connects. It prints only a failure, in the form that `init` reads.
  package static let tool = HostTool("connect") { host throws(Interruption) in
    guard host.arguments.count == 3, let port = UInt16(host.arguments[2]) else { return 2 }
    guard let address = try host.resolve(host.arguments[1]) else {
      host.print(host.nameProblem)
      return 1
    }
    let socket: SocketID = try host.socket(.tcp)
    guard let reason = try host.connect(socket, address, port, timeoutMicroseconds: 30_000_000)
    else { return 0 }
    host.print("\(address)\n\(reason.text)")
    return 1
  }

  /// The output for a place that has no working network.
  package static let noNetwork: String = "Temporary failure in name resolution"

  package init?(output: String) {
    let lines: [String] = output.split(separator: "\n").map(String.init)
    guard let first = lines.first else { return nil }
    self = lines.count == 1 ? .lookup(first) : .connect(address: first, reason: lines[1])
  }

  /// The error as Go's net package words it.
  package func goText(host: String, port: UInt16) -> String {
    switch self {
    case .lookup(let reason):
      "dial tcp: lookup \(host): "
        + (reason.hasPrefix("Temporary") ? "i/o timeout" : "no such host")
    case .connect(let address, let reason):
      "dial tcp \(address):\(port): "
        + (reason == Errno.timedOut.text ? "i/o timeout" : "connect: " + reason.lowercased())
    }
  }

  /// The error as libcurl words it.
  package func curlText(host: String, port: UInt16) -> String {
    guard case .connect(_, let reason) = self else { return "Could not resolve host: " + host }
    return "Failed to connect to \(host) port \(port): \(reason)"
  }
}
