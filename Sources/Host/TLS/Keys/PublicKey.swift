import BigNumbers
import Hashing
import Tree

/// A public key, as certificates carry it.
package struct PublicKey: Hashable, Sendable {
  /// `SubjectPublicKeyInfo`, the whole of it.
  package let encoded: [UInt8]
  /// The object identifier of its kind.
  let algorithm: String
  /// The key itself, by whose hash it is identified.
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

  /// Modulus and exponent; nil for a key of another kind.
  var rsaNumbers: (modulus: Natural, exponent: Natural)? {
    guard algorithm == Self.rsa, let parts = DERValue(bits)?.parts, parts.count == 2 else {
      return nil
    }
    return (Natural(parts[0].content), Natural(parts[1].content))
  }

  package var modulus: [UInt8] { rsaNumbers?.modulus.bytes ?? [] }

  /// The length in bits that tools speak of.
  package var length: Int {
    rsaNumbers?.modulus.bitCount ?? (bits.count - 1) * 4
  }

  /// The SHA-1 hash by which extensions name it.
  var identifier: [UInt8] { SHA1.bytes(of: bits) }

  /// True for a signature that this key's other half made, and for all of algorithms that are not modelled.
  func accepts(_ signature: [UInt8], of text: [UInt8], algorithm: String) -> Bool {
    guard algorithm == SignatureAlgorithm.rsaSHA256 else { return true }
    // OpenSSL too calculates with no longer ones.
    guard let (modulus, exponent) = rsaNumbers, modulus.bitCount <= 16_384, exponent.bitCount <= 64,
      let space = Modulus(modulus)
    else { return false }
    let length = (modulus.bitCount + 7) / 8
    guard signature.count <= length else { return false }
    return space.power(Natural(signature), exponent).bytes(length) == RSAKey.padded(text, length)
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
