/// What a packet was delivered to.
package enum Recipient: Sendable, CustomStringConvertible {
  case echoResponder
  case pingSocket
  case originatingSocket
  case unknownSocket
  case tcpSocket(owner: String)
  case program(name: String)

  package var description: String {
    switch self {
    case .echoResponder: "the kernel, which replies to the echo request"
    case .pingSocket: "the ping socket"
    case .originatingSocket: "the socket that sent the original packet"
    case .unknownSocket: "a socket"
    case .tcpSocket(let owner): "TCP \(owner)"
    case .program(let name): name
    }
  }
}
