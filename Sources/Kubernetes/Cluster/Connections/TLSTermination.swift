import Machines
import Servers
import Simulation
import TLS

/// The server side of TLS: performs the handshake and decrypts requests.
enum TLSTermination {
  /// The meaning of a connection's bytes.
  enum Opened {
    /// A plaintext request for the server, with the TLS session if any, and the handshake bytes to
    /// send before the response.
    case request([UInt8], SecureSession?, before: [UInt8])
    /// Handshake or alert bytes to send back, without involving the server.
    case reply([UInt8], SecureSession?, closes: Bool)
    /// More bytes are needed.
    case incomplete
  }

  /// Processes the bytes that a connection has received.
  /// - Parameter greet: returns the server's reply to a ClientHello.
  static func open(
    _ received: ServiceRequest, now: Instant, greet: (ClientHello) -> TLSHandshakeReply
  ) -> Opened {
    let bytes = received.request.bytes
    guard var session = received.session else {
      guard !received.isDatagram, SecureRecord.begins(bytes) else {
        return .request(bytes, nil, before: [])
      }
      guard let hello = ClientHello(bytes) else { return .incomplete }
      switch greet(hello) {
      case .open: return .request(bytes, nil, before: [])
      case .alert(let number): return .reply(SecureAlert.record(number), nil, closes: true)
      case .identity(let identity):
        let seed =
          UInt64(truncatingIfNeeded: now.microseconds) ^ UInt64(received.socket.number) << 40
        let (answer, session) = identity.answer(hello, seed: seed)
        return .reply(answer, session, closes: session == nil)
      }
    }
    guard let incoming = session.receive(bytes) else {
      return .reply(SecureAlert.record(SecureAlert.unexpectedMessage), nil, closes: true)
    }
    if incoming.length < bytes.count { return .incomplete }
    if incoming.alert != nil { return .reply([], session, closes: true) }
    if incoming.content.isEmpty { return .reply(incoming.reply, session, closes: false) }
    return .request(incoming.content, session, before: incoming.reply)
  }
}
