import Machines
import Servers
import Simulation
import TLS

/// Connections that are encrypted: the handshake, and what is inside.
enum TLSTermination {
  /// The meaning of a connection's bytes.
  enum Opened {
    /// A request for the server's program, with the session that holds from then on and what goes before its answer.
    case request([UInt8], SecureSession?, before: [UInt8])
    /// The handshake answers by itself.
    case reply([UInt8], SecureSession?, closes: Bool)
    /// The rest of it has not come.
    case incomplete
  }

  /// - Parameter greet: the answer of the port's server to a client that begins to encrypt.
  static func open(
    _ question: ServiceRequest, now: Instant, greet: (ClientHello) -> TLSHandshakeReply
  ) -> Opened {
    let bytes = question.request.bytes
    guard var session = question.session else {
      guard !question.isDatagram, SecureRecord.begins(bytes) else {
        return .request(bytes, nil, before: [])
      }
      guard let hello = ClientHello(bytes) else { return .incomplete }
      switch greet(hello) {
      case .open: return .request(bytes, nil, before: [])
      case .alert(let number): return .reply(SecureAlert.record(number), nil, closes: true)
      case .identity(let identity):
        let seed =
          UInt64(truncatingIfNeeded: now.microseconds) ^ UInt64(question.socket.number) << 40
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
