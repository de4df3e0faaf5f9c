/// One end of a TLS connection, after the hello messages have been exchanged.
///
/// The key derives from the two public random values, and the cipher is an XOR with a pseudorandom
/// stream. Captured records therefore look encrypted and have realistic lengths, but are not
/// secure.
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
  /// True once the peer's Finished message has been received by `receive`.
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

  /// A placeholder session for connections that pass whole messages instead of packets.
  package static let ofMessages = SecureSession(
    ClientHello(to: "", protocols: [], seed: 0), random: [], version: .tls13, application: "",
    isServer: true)

  /// Sets the application protocol; since TLS 1.3 the server sends its choice encrypted.
  mutating func choose(_ application: String) { self.application = application }

  // MARK: Sealing

  private func stream(_ number: UInt64, fromServer: Bool) -> ByteStream {
    ByteStream(secret ^ (fromServer ? 0x5EA1 : 0xC11E) &+ number &* 0xD134_2543_DE82_EF95)
  }

  /// Encrypts content into one or more records of a content type.
  mutating func seal(_ content: [UInt8], as kind: UInt8) -> [UInt8] {
    var bytes: [UInt8] = []
    var rest: ArraySlice<UInt8> = content[...]
    repeat {
      let piece = Array(rest.prefix(SecureRecord.largest))
      rest = rest.dropFirst(piece.count)
      // TLS 1.3 hides the real content type inside the ciphertext.
      let plaintext = version == .tls13 ? piece + [kind] : piece
      var stream = stream(sent, fromServer: isServer)
      sent += 1
      let mask = stream.bytes(plaintext.count + 16)
      var ciphertext = zip(plaintext, mask).map { $0 ^ $1 } + mask[plaintext.count...]
      if version == .tls12 {
        ciphertext = [UInt8](repeating: 0, count: 7) + [UInt8(sent & 0xFF)] + ciphertext
      }
      bytes += SecureRecord.bytes(version == .tls13 ? SecureRecord.data : kind, ciphertext)
    } while !rest.isEmpty
    return bytes
  }

  /// Decrypts the next record. TLS 1.2 has an 8-byte nonce before the ciphertext, and both versions
  /// have a 16-byte tag after it.
  mutating func open(_ record: SecureRecord) -> (kind: UInt8, content: [UInt8])? {
    let start = version == .tls12 ? 8 : 0
    guard record.content.count >= start + 16 else { return nil }
    let ciphertext = record.content[start..<(record.content.count - 16)]
    var stream = stream(received, fromServer: !isServer)
    received += 1
    var plaintext = zip(ciphertext, stream.bytes(ciphertext.count)).map { $0 ^ $1 }
    if version == .tls12 { return (record.kind, plaintext) }
    return plaintext.popLast().map { ($0, plaintext) }
  }

  /// Encrypts application data.
  package mutating func seal(_ content: [UInt8]) -> [UInt8] {
    seal(content, as: SecureRecord.data)
  }

  /// The close_notify alert, which either side sends last.
  package mutating func closeNotify() -> [UInt8] { seal([1, 0], as: SecureRecord.alert) }

  // MARK: Receiving

  /// The result of processing bytes from the peer.
  package struct Incoming: Hashable, Sendable {
    package var content: [UInt8] = []
    /// Handshake messages that must be sent back to the peer.
    package var reply: [UInt8] = []
    /// The number of session tickets received.
    package var tickets = 0
    /// The alert that the peer sent, if any.
    package var alert: UInt8?
    /// The number of bytes consumed.
    package var length = 0
  }

  /// Processes the complete records at the start of `bytes`. Returns nil if the bytes are not TLS.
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
        // Skip ClientKeyExchange, whose content the simulation does not need.
        if isServer, record.kind == SecureRecord.handshake, record.content.first == 16 { continue }
      }
      guard let (kind, content) = open(record) else { return nil }
      switch kind {
      case SecureRecord.alert: incoming.alert = content.last
      case SecureRecord.data: incoming.content += content
      // Handshake type 4 is NewSessionTicket, and 11 is Certificate.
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

  /// The server's reply to the client's Finished: its own Finished in TLS 1.2, or two session
  /// tickets in TLS 1.3.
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
