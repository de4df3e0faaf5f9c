/// One side of an encrypted connection, from the moment that both have the keys.
///
/// The keys follow from what both have said in the open, and the cipher is a row of numbers: nobody reads by looking what
/// passes, and the lengths are the real ones.
package struct SecureSession: Hashable, Sendable {
  package let version: SecureVersion
  /// The application protocol (ALPN); empty if none was requested.
  package private(set) var application: String
  /// The host that the client asked for.
  package let serverName: String
  /// The certificate that the client presented, as the server has received it.
  package private(set) var clientCertificate: Certificate?
  private let secret: UInt64
  private let isServer: Bool
  private var sent: UInt64 = 0
  private var received: UInt64 = 0
  /// True once the client has said its last word of the handshake.
  private var isEstablished = false

  init(
    _ hello: ClientHello, random: [UInt8], version: SecureVersion, application: String,
    isServer: Bool
  ) {
    self.version = version
    self.application = application
    serverName = hello.serverName
    secret = ByteStream.seed(hello.random + random)
    self.isServer = isServer
  }

  /// The session of two who pass whole messages to each other, without bytes on a wire.
  package static let ofMessages = SecureSession(
    ClientHello(to: "", protocols: [], seed: 0), random: [], version: .tls13, application: "",
    isServer: true)

  /// Sets the application protocol; since TLS 1.3 the server sends its choice encrypted.
  mutating func choose(_ application: String) { self.application = application }

  // MARK: Sealing

  private func stream(_ number: UInt64, fromServer: Bool) -> ByteStream {
    ByteStream(secret ^ (fromServer ? 0x5EA1 : 0xC11E) &+ number &* 0xD134_2543_DE82_EF95)
  }

  /// Records of encrypted bytes.
  mutating func seal(_ content: [UInt8], as kind: UInt8) -> [UInt8] {
    var bytes: [UInt8] = []
    var rest: ArraySlice<UInt8> = content[...]
    repeat {
      let piece = Array(rest.prefix(SecureRecord.largest))
      rest = rest.dropFirst(piece.count)
      // Since 1.3 nobody sees of which kind a record is.
      let open = version == .tls13 ? piece + [kind] : piece
      var stream = stream(sent, fromServer: isServer)
      sent += 1
      let mask = stream.bytes(open.count + 16)
      var closed = zip(open, mask).map { $0 ^ $1 } + mask[open.count...]
      if version == .tls12 {
        closed = [UInt8](repeating: 0, count: 7) + [UInt8(sent & 0xFF)] + closed
      }
      bytes += SecureRecord.bytes(version == .tls13 ? SecureRecord.data : kind, closed)
    } while !rest.isEmpty
    return bytes
  }

  mutating func open(_ record: SecureRecord) -> (kind: UInt8, content: [UInt8])? {
    let start = version == .tls12 ? 8 : 0
    guard record.content.count >= start + 16 else { return nil }
    let closed = record.content[start..<(record.content.count - 16)]
    var stream = stream(received, fromServer: !isServer)
    received += 1
    var open = zip(closed, stream.bytes(closed.count)).map { $0 ^ $1 }
    if version == .tls12 { return (record.kind, open) }
    return open.popLast().map { ($0, open) }
  }

  /// Encrypts the bytes of a program.
  package mutating func seal(_ content: [UInt8]) -> [UInt8] {
    seal(content, as: SecureRecord.data)
  }

  /// The close_notify alert, which either side sends last.
  package mutating func farewell() -> [UInt8] { seal([1, 0], as: SecureRecord.alert) }

  // MARK: Receiving

  /// The meaning of some bytes of the other side.
  package struct Incoming: Hashable, Sendable {
    package var content: [UInt8] = []
    /// The handshake's own answer, without the program's doing.
    package var reply: [UInt8] = []
    /// Tickets with which a client may come back sooner.
    package var tickets = 0
    /// The number of the alert with which the other side leaves.
    package var alert: UInt8?
    /// How many bytes were whole records.
    package var length = 0
  }

  /// Takes the whole records of some bytes; nil where these are no TLS.
  package mutating func receive(_ bytes: [UInt8]) -> Incoming? {
    guard let (records, length) = SecureRecord.read(bytes) else { return nil }
    var incoming = Incoming()
    incoming.length = length
    for record in records where record.kind != SecureRecord.changeCipher {
      // A client's records are unencrypted until its keys take effect.
      if !isEstablished, record.kind != SecureRecord.data, record.content.count < 100 {
        if record.kind == SecureRecord.alert, record.content.count == 2 {
          incoming.alert = record.content[1]
          return incoming
        }
        if isServer, record.kind == SecureRecord.handshake, record.content.first == 16 { continue }
      }
      guard let (kind, content) = open(record) else { return nil }
      switch kind {
      case SecureRecord.alert: incoming.alert = content.last
      case SecureRecord.data: incoming.content += content
      case SecureRecord.handshake where content.first == 4: incoming.tickets += 1
      case SecureRecord.handshake where content.first == 11 && isServer:
        clientCertificate = Certificate(Array(content.dropFirst(4)))
      default:
        if isServer, !isEstablished { incoming.reply += acknowledgement() }
        isEstablished = true
      }
    }
    return incoming
  }

  /// The server's last message of the handshake, once the client has the keys too.
  private mutating func acknowledgement() -> [UInt8] {
    var stream = ByteStream(secret)
    guard version == .tls13 else {
      return SecureRecord.bytes(SecureRecord.changeCipher, [1])
        + seal([20] + stream.bytes(12).sized(3), as: SecureRecord.handshake)
    }
    return (0..<2).flatMap { _ in
      seal([4] + stream.bytes(229).sized(3), as: SecureRecord.handshake)
    }
  }
}
