/// A server's TLS configuration: its certificates, application protocols and versions.
package struct SecureIdentity: Hashable, Sendable {
  /// The DER-encoded chain, starting with the leaf certificate.
  package let certificates: [[UInt8]]
  package let protocols: [String]
  package let versions: [SecureVersion]

  package init(
    _ pair: KeyPair, protocols: [String] = ["http/1.1"],
    versions: [SecureVersion] = [.tls12, .tls13]
  ) {
    certificates = pair.certificates.map(\.encoded)
    self.protocols = protocols
    self.versions = versions
  }
}

/// How a server responds to a ClientHello.
package enum TLSHandshakeReply: Hashable, Sendable {
  /// The port does not use TLS, so the server treats the bytes as an ordinary request.
  case open
  case identity(SecureIdentity)
  /// The server refuses this client with an alert.
  case alert(UInt8)
}

/// TLS alert numbers (RFC 8446, section 6), with OpenSSL's and curl's messages.
package enum SecureAlert {
  package static let unexpectedMessage: UInt8 = 10
  package static let handshakeFailure: UInt8 = 40
  package static let protocolVersion: UInt8 = 70
  package static let unrecognizedName: UInt8 = 112

  package static func record(_ number: UInt8) -> [UInt8] {
    SecureRecord.bytes(SecureRecord.alert, [2, number])
  }

  package static func name(_ number: UInt8) -> String {
    switch number {
    case 0: "close notify"
    case 40: "handshake failure"
    case 42: "bad certificate"
    case 45: "certificate expired"
    case 48: "unknown CA"
    case 51: "decrypt error"
    case 70: "protocol version"
    case 80: "internal error"
    case 112: "unrecognized name"
    default: "alert \(number)"
    }
  }

  /// The error message of a program that received this alert.
  package static func error(_ number: UInt8) -> String {
    let code = String(1000 + Int(number), radix: 16, uppercase: true)
    let family =
      switch number {
      case 40, 42, 45: "sslv3 alert"
      case 112: "tlsv1"
      default: "tlsv1 alert"
      }
    return "error:0A000\(code):SSL routines::\(family) \(name(number))"
  }
}

extension SecureIdentity {
  /// Builds the server's first flight of handshake messages, and its session. If there is no common
  /// version, returns an alert and no session.
  package func answer(
    _ hello: ClientHello, seed: UInt64
  ) -> (bytes: [UInt8], session: SecureSession?) {
    guard let version = versions.filter({ $0 <= hello.version }).max() else {
      return (SecureAlert.record(SecureAlert.protocolVersion), nil)
    }
    var stream = ByteStream(seed)
    let random = stream.bytes(32)
    let application = protocols.first { hello.protocols.contains($0) } ?? ""
    var session = SecureSession(
      hello, random: random, version: version, application: application, isServer: true)
    var alpnExtension: [UInt8] = []
    if !application.isEmpty {
      alpnExtension = [0, 16] + Array(application.utf8).sized(1).sized(2).sized(2)
    }
    let sniAcknowledgment: [UInt8] = hello.serverName.isEmpty ? [] : [0, 0, 0, 0]
    if version == .tls13 {
      let extensions: [UInt8] =
        [0, 43, 0, 2, 3, 4, 0, 51] + ([0, 0x1D] + stream.bytes(32).sized(2)).sized(2)
      let serverHello = Self.serverHello(random, hello.session, [0x13, 2], extensions)
      let chain: [UInt8] = certificates.flatMap { $0.sized(3) + [0, 0] }
      let signature: [UInt8] = [8, 4] + stream.bytes(256).sized(2)
      // EncryptedExtensions, Certificate, CertificateVerify and Finished.
      let messages: [[UInt8]] = [
        [8] + (sniAcknowledgment + alpnExtension).sized(2).sized(3),
        [11] + ([0] + chain.sized(3)).sized(3),
        [15] + signature.sized(3), [20] + stream.bytes(48).sized(3),
      ]
      let sealed = messages.flatMap { session.seal($0, as: SecureRecord.handshake) }
      return (
        SecureRecord.bytes(SecureRecord.handshake, serverHello)
          + SecureRecord.bytes(SecureRecord.changeCipher, [1]) + sealed, session
      )
    }
    let extensions: [UInt8] =
      [0xFF, 1, 0, 1, 0] + sniAcknowledgment + [0, 11, 0, 4, 3, 0, 1, 2] + alpnExtension + [
        0, 23, 0, 0,
      ]
    let chain: [UInt8] = certificates.flatMap { $0.sized(3) }
    let keyShare: [UInt8] = [3, 0, 0x1D] + stream.bytes(32).sized(1)
    let signature: [UInt8] = [8, 4] + stream.bytes(256).sized(2)
    // ServerHello, Certificate, ServerKeyExchange and ServerHelloDone.
    let messages: [[UInt8]] = [
      Self.serverHello(random, stream.bytes(32), [0xC0, 0x30], extensions),
      [11] + chain.sized(3).sized(3), [12] + (keyShare + signature).sized(3), [14, 0, 0, 0],
    ]
    return (messages.flatMap { SecureRecord.bytes(SecureRecord.handshake, $0) }, session)
  }

  private static func serverHello(
    _ random: [UInt8], _ session: [UInt8], _ suite: [UInt8], _ extensions: [UInt8]
  ) -> [UInt8] {
    [2] + ([3, 3] + random + session.sized(1) + suite + [0] + extensions.sized(2)).sized(3)
  }
}
