/// A certificate request: a name and a public key, signed with the private key (PKCS #10, RFC
/// 2986).
package struct CertificateRequest: Hashable, Sendable {
  package let encoded: [UInt8]
  private let body: [UInt8]
  package let subject: DistinguishedName
  package let key: PublicKey
  /// The requested extensions.
  package let extensions: [CertificateExtension]
  let algorithm: String
  let signature: [UInt8]

  private static let extensionRequest = "1.2.840.113549.1.9.14"

  package init?(_ bytes: [UInt8]) {
    guard let whole = DERValue(bytes), whole.parts.count == 3, whole.parts[0].parts.count >= 3,
      let key = PublicKey(whole.parts[0].parts[2])
    else { return nil }
    let outer = whole.parts
    let parts = whole.parts[0].parts
    encoded = Array(whole.bytes)
    body = Array(outer[0].bytes)
    subject = DistinguishedName(parts[1])
    self.key = key
    let attributes: [DERValue] = parts.first { $0.tag == 0xA0 }?.parts ?? []
    let attribute = attributes.first { $0.parts.first?.identifier == Self.extensionRequest }
    let extensionList = attribute.flatMap { $0.parts.last }.flatMap { $0.parts.first }
    extensions = extensionList.map { $0.parts.compactMap(CertificateExtension.init) } ?? []
    algorithm = outer[1].parts.first?.identifier ?? ""
    signature = Array(outer[2].bits)
  }

  package init?(pem text: String) {
    let labels = ["CERTIFICATE REQUEST", "NEW CERTIFICATE REQUEST"]
    guard let block = PEM.blocks(in: text).first(where: { labels.contains($0.label) }) else {
      return nil
    }
    self.init(block.bytes)
  }

  package init?(
    _ subject: DistinguishedName, _ key: RSAKey, _ extensions: [CertificateExtension]
  ) {
    let extensionList = DER.value(DER.sequence, extensions.flatMap(\.encoded))
    let attribute = DER.sequence(
      DER.identifier(Self.extensionRequest), DER.value(DER.set, extensionList))
    let body = DER.sequence(
      DER.integer(0), subject.encoded, key.publicKey.encoded,
      DER.value(0xA0, extensions.isEmpty ? [] : attribute))
    self.init(
      DER.sequence(
        body, DER.sequence(DER.identifier(SignatureAlgorithm.rsaSHA256), [5, 0]),
        DER.bits(key.signature(of: body))))
  }

  /// True when the signature proves that the requester holds the private key.
  package var isSignedByItself: Bool {
    key.verifies(signature, of: body, algorithm: algorithm)
  }

  package var pem: String { PEM("CERTIFICATE REQUEST", encoded).text }
}
