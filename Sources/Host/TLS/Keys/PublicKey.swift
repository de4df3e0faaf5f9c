import BigNumbers
import Hashing
import Tree

/// A public key, as certificates carry it.
package struct PublicKey: Hashable, Sendable {
  /// The DER encoding of the `SubjectPublicKeyInfo`.
  package let encoded: [UInt8]
  /// The OID of the key's algorithm.
  let algorithm: String
  /// The `subjectPublicKey` bit string.
  let bits: [UInt8]

  static let rsa = "1.2.840.113549.1.1.1"
  static let elliptic = "1.2.840.10045.2.1"

  init?(_ value: DERValue) {
    let parts = value.parts
    guard parts.count == 2, let name = parts[0].parts.first, name.tag == DER.identifier else {
      return nil
    }
    encoded = Array(value.bytes)
    algorithm = name.identifier
    bits = Array(parts[1].bits)
  }

  init(_ key: RSAKey) {
    bits = DER.sequence(DER.integer(key.modulus.bytes), DER.integer(key.exponent.bytes))
    algorithm = Self.rsa
    encoded = DER.sequence(
      DER.sequence(DER.identifier(Self.rsa), [5, 0]), DER.bits(bits))
  }

  /// The modulus and exponent; nil if this is not an RSA key.
  var rsaNumbers: (modulus: Natural, exponent: Natural)? {
    guard algorithm == Self.rsa, let parts = DERValue(bits)?.parts, parts.count == 2 else {
      return nil
    }
    return (Natural(parts[0].content), Natural(parts[1].content))
  }

  package var modulus: [UInt8] { rsaNumbers?.modulus.bytes ?? [] }

  /// The key size in bits, as OpenSSL reports it.
  package var length: Int {
    rsaNumbers?.modulus.bitCount ?? (bits.count - 1) * 4
  }

  /// The key identifier in the subject and authority key identifier extensions.
  var identifier: [UInt8] { SHA1.bytes(of: bits) }

  /// Verifies a signature. Only RSA with SHA-256 is simulated; other algorithms are always
  /// accepted.
  func verifies(_ signature: [UInt8], of text: [UInt8], algorithm: String) -> Bool {
    guard algorithm == SignatureAlgorithm.rsaSHA256 else { return true }
    // OpenSSL also rejects larger moduli and exponents.
    guard let (modulus, exponent) = rsaNumbers, modulus.bitCount <= 16_384, exponent.bitCount <= 64,
      let arithmetic = Modulus(modulus)
    else { return false }
    let length = (modulus.bitCount + 7) / 8
    guard signature.count <= length else { return false }
    return arithmetic.power(Natural(signature), exponent).bytes(length)
      == RSAKey.padded(text, length)
  }

  package var pem: String { PEM("PUBLIC KEY", encoded).text }
}

enum SignatureAlgorithm {
  static let rsaSHA256 = "1.2.840.113549.1.1.11"

  static func name(_ identifier: String) -> String {
    switch identifier {
    case rsaSHA256: "sha256WithRSAEncryption"
    case "1.2.840.113549.1.1.5": "sha1WithRSAEncryption"
    case "1.2.840.113549.1.1.12": "sha384WithRSAEncryption"
    case "1.2.840.113549.1.1.13": "sha512WithRSAEncryption"
    case "1.2.840.10045.4.3.2": "ecdsa-with-SHA256"
    case "1.2.840.10045.4.3.3": "ecdsa-with-SHA384"
    case "1.3.101.112": "ED25519"
    default: identifier
    }
  }
}
