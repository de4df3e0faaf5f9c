/// A private key parsed from PEM.
package enum PrivateKey: Hashable, Sendable {
  case rsa(RSAKey)
  /// A non-RSA key, which can be stored but not used to sign. `publicKey` is its public key, if the file
  /// includes it.
  case other(algorithm: String, open: [UInt8]?)

  /// Parses a key in PKCS #8, PKCS #1 or SEC 1 (elliptic curve) format.
  package init?(_ block: PEM) {
    guard let value = DERValue(block.bytes) else { return nil }
    switch block.label {
    case "RSA PRIVATE KEY":
      guard let key = RSAKey(value) else { return nil }
      self = .rsa(key)
    case "EC PRIVATE KEY":
      guard value.parts.count >= 2 else { return nil }
      self = .other(algorithm: PublicKey.elliptic, open: Self.point(value))
    case "PRIVATE KEY":
      let parts = value.parts
      guard parts.count >= 3, let name = parts[1].parts.first?.identifier else { return nil }
      guard name == PublicKey.rsa else {
        self = .other(algorithm: name, open: DERValue(parts[2].content).flatMap(Self.point))
        return
      }
      guard let inner = DERValue(parts[2].content), let key = RSAKey(inner) else { return nil }
      self = .rsa(key)
    default: return nil
    }
  }

  /// Parses the first private key in PEM text.
  package init?(pem text: String) {
    let blocks = PEM.blocks(in: text)
    guard let block = blocks.first(where: { $0.label.hasSuffix("PRIVATE KEY") }),
      let key = PrivateKey(block)
    else { return nil }
    self = key
  }

  /// The public key inside an elliptic-curve private key (RFC 5915).
  private static func point(_ value: DERValue) -> [UInt8]? {
    value.parts.first { $0.tag == 0xA1 }.flatMap { DERValue($0.content) }.map { Array($0.bits) }
  }

  /// The result of comparing a private key with a public key.
  package enum Match: Hashable, Sendable {
    case same, different, differentKind
  }

  package func match(_ key: PublicKey) -> Match {
    switch self {
    case .rsa(let rsaKey):
      guard key.algorithm == PublicKey.rsa else { return .differentKind }
      return PublicKey(rsaKey).bits == key.bits ? .same : .different
    case .other(let algorithm, let publicBits):
      guard key.algorithm == algorithm else { return .differentKind }
      // A key file without the public key cannot be compared, so it is assumed to match.
      guard let publicBits else { return .same }
      return publicBits == key.bits ? .same : .different
    }
  }
}

extension RSAKey {
  package var publicKey: PublicKey { PublicKey(self) }

  /// The key in PKCS #8 format, which OpenSSL 3 writes by default.
  package var pem: String {
    let algorithm = DER.sequence(DER.identifier(PublicKey.rsa), [5, 0])
    let content = DER.sequence(
      DER.integer(0), algorithm, DER.value(DER.octets, encoded))
    return PEM("PRIVATE KEY", content).text
  }

  /// The key in PKCS #1 format, which OpenSSL 3 writes with `-traditional`.
  package var traditionalPEM: String { PEM("RSA PRIVATE KEY", encoded).text }
}
