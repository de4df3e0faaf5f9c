/// A private key as a file holds it.
package enum PrivateKey: Hashable, Sendable {
  case rsa(RSAKey)
  /// A key that the model can store but not compute with: its algorithm, and its public key if the file has it.
  case other(algorithm: String, open: [UInt8]?)

  /// Reads PKCS #8, PKCS #1 or the form of elliptic curves.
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

  /// The first key of a text.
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

  /// A pair of keys belongs together, or it does not.
  package enum Match: Hashable, Sendable {
    case same, different, differentKind
  }

  package func match(_ key: PublicKey) -> Match {
    switch self {
    case .rsa(let own):
      guard key.algorithm == PublicKey.rsa else { return .differentKind }
      return PublicKey(own).bits == key.bits ? .same : .different
    case .other(let algorithm, let open):
      guard key.algorithm == algorithm else { return .differentKind }
      return open.map { $0 == key.bits } ?? true ? .same : .different
    }
  }
}

extension RSAKey {
  package var open: PublicKey { PublicKey(self) }

  /// As OpenSSL 3 writes it.
  package var pem: String {
    let algorithm = DER.sequence(DER.identifier(PublicKey.rsa), [5, 0])
    let content = DER.sequence(
      DER.integer(0), algorithm, DER.value(DER.octets, encoded))
    return PEM("PRIVATE KEY", content).text
  }

  /// As programs before it wrote it (`-traditional`).
  package var traditionalPEM: String { PEM("RSA PRIVATE KEY", encoded).text }
}
