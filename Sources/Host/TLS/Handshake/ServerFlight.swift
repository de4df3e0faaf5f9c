/// The server's first flight of handshake messages, as parsed by the client.
package struct ServerFlight: Hashable, Sendable {
  package private(set) var session: SecureSession
  package private(set) var certificates: [Certificate] = []
  /// The handshake message types, in the order received.
  package private(set) var messages: [UInt8] = []
  /// The number of bytes consumed.
  package private(set) var length = 0

  package enum Reading: Hashable, Sendable {
    case incomplete
    /// The peer does not speak TLS.
    case notSecure
    case alert(UInt8)
    case whole(ServerFlight)
  }

  package static func read(_ bytes: [UInt8], after hello: ClientHello) -> Reading {
    guard let (records, length) = SecureRecord.read(bytes) else { return .notSecure }
    var flight: ServerFlight?
    for record in records where record.kind != SecureRecord.changeCipher {
      if record.kind == SecureRecord.alert { return .alert(record.content.last ?? 0) }
      guard var current = flight else {
        flight = ServerFlight(record.content, hello)
        if flight == nil { return .notSecure }
        continue
      }
      var content = record.content
      if record.kind == SecureRecord.data {
        guard let opened = current.session.open(record) else { return .notSecure }
        content = opened.content
      }
      current.take(content)
      flight = current
      // The flight ends with ServerHelloDone (14) in TLS 1.2, or Finished (20) in TLS 1.3.
      if let last = current.messages.last, last == 14 || last == 20 {
        current.length = length
        return .whole(current)
      }
    }
    return .incomplete
  }

  /// Parses the ServerHello.
  private init?(_ content: [UInt8], _ hello: ClientHello) {
    var message = ByteReader(content)
    guard message.number(1) == 2, let body = message.sized(3) else { return nil }
    var reader = ByteReader(body)
    guard reader.number(2) != nil, let random = reader.bytes(32), reader.sized(1) != nil,
      let suite = reader.number(2), reader.number(1) != nil
    else { return nil }
    let version: SecureVersion = suite >> 8 == 0x13 ? .tls13 : .tls12
    let application = Self.application(reader.sized(2) ?? [])
    session = SecureSession(
      hello, random: random, version: version, application: application, isServer: false)
    messages = [2]
  }

  /// The protocol in the ALPN extension (type 16); empty if there is none.
  private static func application(_ extensions: [UInt8]) -> String {
    var rows = ByteReader(extensions)
    while let kind = rows.number(2), let content = rows.sized(2) {
      if kind == 16 { return String(decoding: content.dropFirst(3), as: UTF8.self) }
    }
    return ""
  }

  /// Parses handshake messages, of which EncryptedExtensions (8) and Certificate (11) matter.
  private mutating func take(_ content: [UInt8]) {
    var reader = ByteReader(content)
    while let kind = reader.number(1), let body = reader.sized(3) {
      messages.append(UInt8(truncatingIfNeeded: kind))
      var inner = ByteReader(body)
      switch kind {
      case 8: session.choose(Self.application(inner.sized(2) ?? []))
      case 11:
        let isTLS13 = session.version == .tls13
        if isTLS13 { _ = inner.sized(1) }
        var list = ByteReader(inner.sized(3) ?? [])
        while let bytes = list.sized(3) {
          if isTLS13 { _ = list.sized(2) }
          if let certificate = Certificate(bytes) { certificates.append(certificate) }
        }
      default: continue
      }
    }
  }

  /// Encodes the client's final flight: ClientKeyExchange (TLS 1.2 only), ChangeCipherSpec, an
  /// optional client certificate, and Finished.
  package mutating func finish(presenting certificate: Certificate? = nil) -> [UInt8] {
    var change: [UInt8] = SecureRecord.bytes(SecureRecord.changeCipher, [1])
    if let certificate {
      change += session.seal([11] + certificate.encoded.sized(3), as: SecureRecord.handshake)
    }
    let length = session.version == .tls13 ? 48 : 12
    let finished = [20] + [UInt8](repeating: 0, count: length).sized(3)
    if session.version == .tls13 {
      return change + session.seal(finished, as: SecureRecord.handshake)
    }
    let keyExchange = [16] + [UInt8](repeating: 7, count: 32).sized(1).sized(3)
    return SecureRecord.bytes(SecureRecord.handshake, keyExchange) + change
      + session.seal(finished, as: SecureRecord.handshake)
  }
}
