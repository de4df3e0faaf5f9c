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
    case .echoResponder: "the kernel, which answers the echo request"
    case .pingSocket: "a program that pings"
    case .originatingSocket: "the socket that sent what it is about"
    case .unknownSocket: "a socket"
    case .tcpSocket(let owner): "TCP \(owner)"
    case .program(let name): name
    }
  }
}
