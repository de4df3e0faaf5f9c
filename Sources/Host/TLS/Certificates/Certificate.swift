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
  /// Seconds since 1970.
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
    if let first = parts.first, first.tag == 0xA0 {
      version = Int(first.content.last ?? 0) + 1
      parts.removeFirst()
    }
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
    let rows = parts.first { $0.tag == 0xA3 }.flatMap { DERValue($0.content) }?.parts ?? []
    extensions = rows.compactMap(CertificateExtension.init)
    algorithm = outer[1].parts.first?.identifier ?? ""
    signature = Array(outer[2].bits)
  }

  /// The certificates of a text, in order; nil where one of them is none.
  package static func all(in text: String) -> [Certificate]? {
    let blocks = PEM.blocks(in: text)
      .filter { $0.label == "CERTIFICATE" || $0.label == "TRUSTED CERTIFICATE" }
    let found = blocks.compactMap { Certificate($0.bytes) }
    return found.count == blocks.count ? found : nil
  }

  package var pem: String { PEM("CERTIFICATE", encoded).text }

  /// The SHA-1 hash of the whole.
  package var fingerprint: [UInt8] { SHA1.bytes(of: encoded) }
  package var hash: [UInt8] { SHA256.bytes(of: encoded) }

  // MARK: Dates

  /// `UTCTime` with two digits for the year, or `GeneralizedTime` with four.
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

  /// True where another's key has signed it.
  func isSigned(by issuer: Certificate) -> Bool {
    issuer.key.accepts(signature, of: body, algorithm: algorithm)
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

  /// The certificate that an issuer makes of it.
  ///
  /// - Parameter known: the signature in Base64, where it has been made before: to check one takes a hundredth of the time.
  package func signed(
    by issuer: DistinguishedName, _ key: RSAKey, known: String = ""
  ) -> Certificate? {
    let algorithm = DER.sequence(DER.identifier(SignatureAlgorithm.rsaSHA256), [5, 0])
    let rows = extensions.flatMap(\.encoded)
    let body = DER.sequence(
      // Without extensions it is one of the first version, which is not written down.
      rows.isEmpty ? [] : DER.value(0xA0, DER.integer(2)), DER.integer(serial), algorithm,
      issuer.encoded,
      DER.sequence(Certificate.time(notBefore), Certificate.time(notAfter)), subject.encoded,
      self.key.encoded, rows.isEmpty ? [] : DER.value(0xA3, DER.value(DER.sequence, rows)))
    if let old = Base64.decoded(known), !old.isEmpty,
      key.open.accepts(old, of: body, algorithm: SignatureAlgorithm.rsaSHA256)
    {
      return Certificate(DER.sequence(body, algorithm, DER.bits(old)))
    }
    return Certificate(DER.sequence(body, algorithm, DER.bits(key.signature(of: body))))
  }
}
