import Simulation
import TLS
import Wire

/// A datagram that a socket receives.
package struct Datagram: Hashable, Sendable {
  package let source: IPv4Address
  package let sourcePort: UInt16
  package let destination: IPv4Address
  package let timeToLive: UInt8
  package let typeOfService: UInt8
  /// The payload; for an ICMP socket the message with its header.
  package let bytes: [UInt8]
  package let at: Instant
  var lineage: UInt64 = 0
}

/// An ICMP error about a packet that the socket sent.
package struct ICMPNotice: Hashable, Sendable {
  package let from: IPv4Address
  package let type: UInt8
  package let code: UInt8
  package let mtu: Int
  package let quoted: QuotedPacket
  package let at: Instant
}

/// A frame that a packet socket saw.
package struct SeenFrame: Hashable, Sendable {
  package let interface: String
  package let isOutgoing: Bool
  package let link: Link
  package let bytes: [UInt8]
  package let at: Instant
}

/// An item in a socket's receive queue.
package enum Delivery: Hashable, Sendable {
  case datagram(Datagram)
  case notice(ICMPNotice)
  case frame(SeenFrame)
}

/// A socket of any kind.
package struct Socket: Sendable {
  package enum Kind: Hashable, Sendable {
    case icmp, udp, tcp, listener
    /// Sees every frame of a device, or of all (AF_PACKET).
    case packet
  }

  package var kind: Kind
  package var local = IPv4Address.any
  package var localPort: UInt16 = 0
  package var remote: IPv4Address?
  package var remotePort: UInt16 = 0
  package var owner: ProcessID?
  package var ownerName = ""
  /// The PID and name of the process that holds the socket, as the most recently started tool sees
  /// it; nil if that tool cannot see the process.
  var holder: (number: Int, name: String)?
  package var options = SocketOptions()
  /// True for a packet socket that has made its device promiscuous.
  var isPromiscuous = false
  /// The device of a packet socket.
  package var device: DeviceIndex?
  var queue: [Delivery] = []
  var error: Errno?
  var waiter: Waiter?
  /// True if the waiter is in select(2), so that received data stays queued.
  var isSelected = false
  package var tcp: TCPConnection?
  /// A listener's established connections that have not been accepted yet.
  var backlog: [SocketID] = []
  /// The server that answers on this socket without a process of its own.
  package var service: SocketService?
  /// The socket in another namespace that this connection is spliced to.
  var joint: Joint?
  /// For flanneld's UDP socket, the TUN device that it relays packets to and from.
  var relay: InterfaceID?
  /// True while a signal to handle the received data is pending.
  var isScheduled = false
  /// The lineage of the SYN that opened an accepted connection.
  var lineage: UInt64 = 0
  /// True once the program has closed the socket. TCP keeps it until the connection has shut down.
  var isOrphan = false

  init(_ kind: Kind) { self.kind = kind }

  /// One end of an established connection.
  package init(of program: String, from local: SocketAddress, to remote: SocketAddress) {
    self.init(.tcp)
    self.local = local.address
    self.remote = remote.address
    localPort = local.port
    remotePort = remote.port
    ownerName = program
    tcp = TCPConnection(.established, initialSend: 0)
  }
}

/// The options that a program may set on a socket.
package struct SocketOptions: Hashable, Sendable {
  package var timeToLive: UInt8?
  package var typeOfService: UInt8 = 0
  package var discovery = PathDiscovery.want
  /// True to receive ICMP errors as notices (IP_RECVERR).
  package var reportsErrors = false
  package var mark: UInt32 = 0
  /// True if each send confirms the next hop's neighbor entry (MSG_CONFIRM).
  package var confirms = false
  /// SO_BINDTODEVICE.
  package var device: String?
  package init() {}
}

/// A server without a process: a function from a datagram or a connection's received bytes to a
/// response.
package struct SocketService: Sendable {
  package let name: String
  package let delayMicroseconds: Int64
  package typealias Answer = (bytes: [UInt8], closes: Bool)
  /// Computes the response, or nil to send none. If `closes` is true, the connection is then
  /// closed.
  let answer: @Sendable (Request) -> Answer?
  /// True when the code that embeds the fabric computes the responses: `FabricOutput.questions`.
  let isAnsweredOutside: Bool
  /// The ports that a listener on `anyPort` refuses.
  private(set) var reservedPorts: [UInt16] = []

  /// A listener on this port accepts TCP connections to every port that has no listener of its own.
  /// It does not prevent other sockets from binding.
  package static let anyPort: UInt16 = 0

  package struct Request: Hashable, Sendable {
    package let host: String
    package let peer: IPv4Address
    package let peerPort: UInt16
    package let local: IPv4Address
    package let localPort: UInt16
    package let bytes: [UInt8]
  }

  package init(
    _ name: String, delayMicroseconds: Int64 = 80,
    answer: @escaping @Sendable (Request) -> (bytes: [UInt8], closes: Bool)?
  ) {
    self.name = name
    self.delayMicroseconds = delayMicroseconds
    self.answer = answer
    isAnsweredOutside = false
  }

  /// A server whose responses are computed outside the fabric.
  package init(
    answeredOutside name: String, delayMicroseconds: Int64 = 80, reservedPorts: [UInt16] = []
  ) {
    self.reservedPorts = reservedPorts
    self.name = name
    self.delayMicroseconds = delayMicroseconds
    answer = { _ in nil }
    isAnsweredOutside = true
  }
}

/// A request to a server whose responses are computed outside the fabric.
package struct ServiceRequest: Hashable, Sendable {
  package let namespace: NamespaceID
  package let socket: SocketID
  package let request: SocketService.Request
  /// True when the request came as a datagram; the response must then be a datagram too.
  package let isDatagram: Bool
  /// The TLS session, if the connection is encrypted.
  package let session: SecureSession?
  /// The lineage of the client's SYN, which NAT does not change.
  package var lineage: UInt64 = 0
}
