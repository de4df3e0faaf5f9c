import Simulation
import TLS
import Wire

/// A client's TCP connection to a server, either plaintext or TLS.
struct Channel {
  let socket: SocketID
  private(set) var session: SecureSession?
  /// The received bytes of an incomplete TLS record.
  private var partialRecord: [UInt8] = []
  /// The number of session tickets received.
  private(set) var tickets = 0

  init(_ socket: SocketID) { self.socket = socket }

  /// Why a TLS handshake failed.
  enum Failure: Error {
    case network(Errno)
    case timeout
    case closed
    case notSecure
    case alert(UInt8)
  }

  /// Sends the ClientHello and reads the server's first flight. `timeout` is in microseconds, for
  /// each read.
  func startHandshake(
    _ hello: ClientHello, timeout: Int64?, _ host: inout HostSystem
  ) throws(Interruption) -> Result<ServerFlight, Failure> {
    host.stages.failure = .closed
    if let reason = try host.send(socket, hello.record) { return .failure(.network(reason)) }
    var bytes: [UInt8] = []
    while true {
      switch try host.receive(socket, timeoutMicroseconds: timeout) {
      case .bytes(let more):
        if more.isEmpty { return .failure(.closed) }
        bytes += more
      case .failure(let reason, _): return .failure(.network(reason))
      default: return .failure(.timeout)
      }
      switch ServerFlight.read(bytes, after: hello) {
      case .incomplete: continue
      case .notSecure:
        host.stages.failure = .notTLS
        return .failure(.notSecure)
      case .alert(let number): return .failure(.alert(number))
      case .whole(let flight):
        host.stages.failure = nil
        return .success(flight)
      }
    }
  }

  /// Sends the client's final handshake messages. All later traffic is encrypted.
  mutating func finishHandshake(
    _ flight: ServerFlight, presenting certificate: Certificate? = nil, _ host: inout HostSystem
  ) throws(Interruption) {
    var flight = flight
    let bytes = flight.finish(presenting: certificate)
    session = flight.session
    _ = try host.send(socket, bytes)
    if flight.session.version == .tls12 {
      // Before TLS 1.3 the server sends the last handshake message.
      if case .bytes(let bytes) = try host.receive(socket, timeoutMicroseconds: 5_000_000) {
        _ = session?.receive(bytes)
      }
    }
  }

  mutating func send(
    _ bytes: [UInt8], _ host: inout HostSystem
  ) throws(Interruption) -> Errno? {
    if !bytes.isEmpty { host.stages.failure = .unanswered }
    return try host.send(socket, session?.seal(bytes) ?? bytes)
  }

  /// Receives the next application data. Empty bytes mean the end of the stream.
  mutating func receive(
    timeoutMicroseconds timeout: Int64?, _ host: inout HostSystem
  ) throws(Interruption) -> HostAnswer {
    while true {
      let answer = try host.receive(socket, timeoutMicroseconds: timeout)
      if host.stages.failure == .unanswered {
        if case .bytes(let more) = answer { host.stages.failure = more.isEmpty ? .closed : nil }
        if case .failure = answer { host.stages.failure = .closed }
      }
      guard session != nil, case .bytes(let more) = answer, !more.isEmpty else { return answer }
      partialRecord += more
      guard let incoming = session?.receive(partialRecord) else { return .bytes([]) }
      partialRecord.removeFirst(incoming.length)
      tickets += incoming.tickets
      if !incoming.content.isEmpty || incoming.alert != nil { return .bytes(incoming.content) }
    }
  }

  mutating func close(_ host: inout HostSystem) throws(Interruption) {
    if let farewell = session?.closeNotify() { _ = try host.send(socket, farewell) }
    try host.close(socket)
  }
}

extension HostSystem {
  /// A random seed for a TLS handshake.
  mutating func secretSeed() throws(Interruption) -> UInt64 {
    UInt64(try random(below: 1 << 62))
  }
}
