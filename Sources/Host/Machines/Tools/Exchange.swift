import Simulation
import TLS
import Wire

/// A tool with which one simulated server sends a request to another, and reads the whole response.
package enum Exchange {
  /// The arguments are `exchange HOST [PORT [tls]]`. The input is the request and the output is the
  /// response. Without a port, it only resolves the
  /// host and prints its address. With `tls`, it encrypts but does not verify the certificate.
  package static let tool = HostTool("exchange") { host throws(Interruption) in
    let words = host.arguments
    guard words.count >= 2 else { return 2 }
    guard let address = try host.resolve(words[1]) else { return unknownName }
    guard words.count > 2, let port = UInt16(words[2]) else {
      host.print("\(address)", terminator: "")
      return 0
    }
    host.stages.isUnixSocket = words.dropFirst(3).contains(unixSocket)
    host.stages.isReadinessCheck = words.last == readinessCheck
    let socket = try host.socket(.tcp)
    if let reason = try host.connect(socket, address, port, timeoutMicroseconds: 60_000_000) {
      try host.close(socket)
      return reason == .connectionRefused ? refused : unreachable
    }
    var channel = Channel(socket)
    if words.last == secure {
      let hello = ClientHello(
        to: "", protocols: [], version: .tls13, isPadded: false, seed: try host.secretSeed())
      guard
        case .success(let flight) = try channel.startHandshake(hello, timeout: 60_000_000, &host)
      else {
        try host.close(socket)
        return notSecure
      }
      try channel.finishHandshake(flight, &host)
    }
    _ = try channel.send(host.input.bytes, &host)
    while case .bytes(let bytes) = try channel.receive(timeoutMicroseconds: 60_000_000, &host),
      !bytes.isEmpty
    {
      host.print(bytes.text, terminator: "")
    }
    try channel.close(&host)
    return 0
  }

  /// The last argument of an encrypted exchange.
  package static let secure = "tls"
  /// The last argument of an exchange for which any response is a success.
  package static let readinessCheck: String = "check"
  /// The argument after the port from a client that would use a Unix socket.
  package static let unixSocket: String = "unix"
  // Exit statuses, which match curl's.
  package static let unknownName: Int32 = 6
  package static let refused: Int32 = 7
  package static let notSecure: Int32 = 35
  package static let unreachable: Int32 = 28
}
