import Simulation
import Wire

/// The local end of `kubectl port-forward`: it listens on this machine and splices each connection
/// into a pod's network namespace (client-go's `tools/portforward`).
package struct PortForwarding {
  /// The arguments are the user ID, the name of the pod's network namespace, and
  /// `ADDRESS:LOCAL:REMOTE` for each port.
  ///
  /// It exits when it cannot connect in the pod. `failure(of:)` decodes the exit status.
  package static let tool = HostTool("port-forward") { host throws(Interruption) in
    guard host.arguments.count > 3 else { return 2 }
    var forwarding = PortForwarding(user: host.arguments[1], pod: host.arguments[2])
    return try forwarding.run(&host)
  }

  private let user: String
  private let pod: String
  private var listeners: [Listener] = []

  private init(user: String, pod: String) {
    self.user = user
    self.pod = pod
  }

  /// A listening socket and where its connections go.
  private struct Listener {
    let socket: SocketID
    let local: UInt16
    let remote: UInt16
    /// The port's position among the port arguments.
    let place: Int
  }

  private static let firstFailure: Int32 = 10

  /// Decodes an exit status into the index of the port argument that failed, and whether the pod
  /// was gone. Returns nil for any other status.
  package static func failure(of status: Int32) -> (place: Int, isPodGone: Bool)? {
    guard status >= firstFailure, status < 120 else { return nil }
    return (Int(status - firstFailure) / 2, (status - firstFailure) % 2 == 1)
  }

  private mutating func run(_ host: inout HostSystem) throws(Interruption) -> Int32 {
    var pairs: [String] = []
    for (place, word) in host.arguments.dropFirst(3).enumerated() {
      let parts = word.split(separator: ":").map(String.init)
      guard parts.count == 3, let local = UInt16(parts[1]), let remote = UInt16(parts[2]) else {
        return 2
      }
      pairs.append("{\(local) \(remote)}")
      try open(parts[0], local, remote, place, &host)
    }
    if listeners.isEmpty {
      throw host.fail(
        "error: unable to listen on any of the requested ports: [\(pairs.joined(separator: " "))]")
    }
    while true {
      guard case .socket(let ready) = try host.call(.select(listeners.map(\.socket), timeout: nil))
      else { return 0 }
      guard let listener = listeners.first(where: { $0.socket == ready }),
        case .socket(let connection) = try host.call(.accept(ready, timeout: 0))
      else { continue }
      host.print("Handling connection for \(listener.local)")
      if case .failure(let reason, _) = try host.call(
        .join(connection, with: pod, port: listener.remote))
      {
        try host.close(connection)
        return Self.firstFailure + Int32(listener.place * 2) + (reason == .noEntry ? 1 : 0)
      }
    }
  }

  /// Listens on an address of the machine. `localhost` means both 127.0.0.1 and ::1, and one of
  /// them is enough.
  private mutating func open(
    _ name: String, _ local: UInt16, _ remote: UInt16, _ place: Int, _ host: inout HostSystem
  ) throws(Interruption) {
    let isLocal = name == "localhost"
    let address = isLocal ? .loopback : IPv4Address(parsing: name) ?? .any
    let socket = try host.socket(.tcp)
    let isPrivileged = user != "0" && local > 0 && local < 1024
    let reason = isPrivileged ? .permission : try host.bind(socket, address, local)
    if let reason {
      try host.close(socket)
      func problem(_ family: Int, _ address: String, _ reason: Errno) -> String {
        "unable to create listener: Error listen tcp\(family) \(address):\(local): bind: \(reason.text.lowercased())"
      }
      var problems = [problem(4, "\(address)", reason)]
      if isLocal { problems.append(problem(6, "[::1]", isPrivileged ? reason : .noSuchAddress)) }
      host.printError(
        "Unable to listen on port \(local): Listeners failed to create with the following errors: [\(problems.joined(separator: " "))]"
      )
      return
    }
    _ = try host.call(.listen(socket))
    var port = local
    if case .address(_, let boundPort) = try host.call(.localAddress(socket)) { port = boundPort }
    listeners.append(Listener(socket: socket, local: port, remote: remote, place: place))
    host.print("Forwarding from \(address):\(port) -> \(remote)")
  }
}
