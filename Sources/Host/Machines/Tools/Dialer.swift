import Simulation
import Wire

/// Opens and closes a TCP connection, for a Go client whose requests are not sent as frames.
package enum Dialer {
  /// The arguments are `go-dial HOST PORT MICROSECONDS`. It prints the peer's address, or the error
  /// of `net.Dial`.
  package static let tool = HostTool("go-dial") { host throws(Interruption) in
    let words: [String] = host.arguments
    guard words.count == 4, let port = UInt16(words[2]), let limit = Int64(words[3]) else {
      return 2
    }
    guard let address = try host.resolve(words[1]) else {
      host.print(ConnectionFailure.lookup(host.nameProblem).goText(host: words[1], port: port))
      return 1
    }
    let socket: SocketID = try host.socket(.tcp)
    let failure: Errno? = try host.connect(socket, address, port, timeoutMicroseconds: limit)
    try host.close(socket)
    guard let failure else {
      host.print("\(address)")
      return 0
    }
    let error: ConnectionFailure = .connect(address: "\(address)", reason: failure)
    host.print(error.goText(host: words[1], port: port))
    return 1
  }
}
