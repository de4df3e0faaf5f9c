import Hashing
import Tree

/// A certificate: an issuer's signed statement of who owns a key (X.509, RFC 5280).
package struct Certificate: Hashable, Sendable {
  package let encoded: [UInt8]
  /// The signed part, without the signature.
  private let body: [UInt8]
  let version: Int
  package let serial: [UInt8]
  package let issuer: DistinguishedName
  package let subject: DistinguishedName
  /// The validity period, in Unix seconds.
  package let notBefore: Int64
  package let notAfter: Int64
  package let key: PublicKey
  package let extensions: [CertificateExtension]
  let algorithm: String
  let signature: [UInt8]

  package init?(_ bytes: [UInt8]) {
    guard let whole = DERValue(bytes), whole.tag == DER.sequence, whole.parts.count == 3 else {
      return nil
    }
    let outer = whole.parts
    var parts = outer[0].parts
    var version = 1
    // The optional field [0] holds the version minus one.
    if let first = parts.first, first.tag == 0xA0 {
      version = Int(first.content.last ?? 0) + 1
      parts.removeFirst()
    }
    // The remaining fields are serial, algorithm, issuer, validity, subject and public key.
    guard parts.count >= 6, parts[3].parts.count == 2, let key = PublicKey(parts[5]),
      let start = Self.seconds(parts[3].parts[0]), let end = Self.seconds(parts[3].parts[1])
    else { return nil }
    encoded = Array(whole.bytes)
    body = Array(outer[0].bytes)
    self.version = version
    serial = parts[0].magnitude
    issuer = DistinguishedName(parts[2])
    subject = DistinguishedName(parts[4])
    notBefore = start
    notAfter = end
    self.key = key
    let extensionData = parts.first { $0.tag == 0xA3 }.flatMap { DERValue($0.content) }?.parts ?? []
    extensions = extensionData.compactMap(CertificateExtension.init)
    algorithm = outer[1].parts.first?.identifier ?? ""
    signature = Array(outer[2].bits)
  }

  /// Parses all certificates in PEM text, in order. Returns nil if any of them is malformed.
  package static func all(in text: String) -> [Certificate]? {
    let blocks = PEM.blocks(in: text)
      .filter { $0.label == "CERTIFICATE" || $0.label == "TRUSTED CERTIFICATE" }
    let found = blocks.compactMap { Certificate($0.bytes) }
    return found.count == blocks.count ? found : nil
  }

  package var pem: String { PEM("CERTIFICATE", encoded).text }

  /// The SHA-1 hash of the DER encoding.
  package var fingerprint: [UInt8] { SHA1.bytes(of: encoded) }
  package var hash: [UInt8] { SHA256.bytes(of: encoded) }

  // MARK: Dates

  /// Parses a `UTCTime` (two-digit year) or `GeneralizedTime` (four-digit year) to Unix seconds.
  private static func seconds(_ value: DERValue) -> Int64? {
    var digits = value.content.prefix { (48...57).contains($0) }.map { Int($0) - 48 }[...]
    func take(_ count: Int) -> Int {
      defer { digits = digits.dropFirst(count) }
      return digits.prefix(count).reduce(0) { $0 * 10 + $1 }
    }
    let isShort = value.tag == 0x17
    guard digits.count == (isShort ? 12 : 14) else { return nil }
    var year = take(isShort ? 2 : 4)
    if isShort { year += year < 50 ? 2000 : 1900 }
    return CivilTime(
      year: year, month: take(2), day: take(2), hour: take(2), minute: take(2), second: take(2)
    ).unixSeconds
  }

  fileprivate static func time(_ seconds: Int64) -> [UInt8] {
    let time = CivilTime(unixSeconds: seconds)
    func two(_ number: Int) -> String { number < 10 ? "0\(number)" : "\(number)" }
    let rest = [time.month, time.day, time.hour, time.minute, time.second].map(two).joined() + "Z"
    return time.year < 2050
      ? DER.value(0x17, Array((two(time.year % 100) + rest).utf8))
      : DER.value(0x18, Array(("\(time.year)" + rest).utf8))
  }

  // MARK: Signatures

  /// True if the signature verifies with the issuer's public key.
  func isSigned(by issuer: Certificate) -> Bool {
    issuer.key.verifies(signature, of: body, algorithm: algorithm)
  }
}

/// A certificate before it is signed.
package struct CertificateBody: Sendable {
  package var subject: DistinguishedName
  package var key: PublicKey
  package var serial: [UInt8]
  package var notBefore: Int64
  package var notAfter: Int64
  package var extensions: [CertificateExtension] = []

  package init(
    _ subject: DistinguishedName, _ key: PublicKey, serial: [UInt8], from notBefore: Int64,
    days: Int64
  ) {
    self.subject = subject
    self.key = key
    self.serial = serial
    self.notBefore = notBefore
    notAfter = notBefore + days * 86_400
  }

  /// Signs the certificate with the issuer's key.
  ///
  /// - Parameter known: a precomputed signature in Base64, which is used if it is valid. Verifying
  ///   is about 100 times faster than signing.
  package func signed(
    by issuer: DistinguishedName, _ key: RSAKey, known: String = ""
  ) -> Certificate? {
    let algorithm = DER.sequence(DER.identifier(SignatureAlgorithm.rsaSHA256), [5, 0])
    let extensionData = extensions.flatMap(\.encoded)
    let body = DER.sequence(
      // A certificate without extensions is version 1, which omits the version field.
      extensionData.isEmpty ? [] : DER.value(0xA0, DER.integer(2)), DER.integer(serial), algorithm,
      issuer.encoded,
      DER.sequence(Certificate.time(notBefore), Certificate.time(notAfter)), subject.encoded,
      self.key.encoded,
      extensionData.isEmpty ? [] : DER.value(0xA3, DER.value(DER.sequence, extensionData)))
    if let precomputed = Base64.decoded(known), !precomputed.isEmpty,
      key.publicKey.verifies(precomputed, of: body, algorithm: SignatureAlgorithm.rsaSHA256)
    {
      return Certificate(DER.sequence(body, algorithm, DER.bits(precomputed)))
    }
    return Certificate(DER.sequence(body, algorithm, DER.bits(key.signature(of: body))))
  }
}
