import TLS

/// The default certificate of ingress-nginx, for hosts that have no certificate.
///
/// A real controller generates a new one at each start. This one is a constant, valid from the
/// first day of simulated time, so it is generated only once and on first use.
package enum FakeCertificate {
  /// Certificate and key in one file.
  package static let text: String = {
    let name = DistinguishedName([
      ("O", "Acme Co"), ("CN", "Kubernetes Ingress Controller Fake Certificate"),
    ])
    guard let key = RSAKey(bits: 2048, seed: Array("ingress.local".utf8)) else { return "" }
    var body = CertificateBody(
      name, key.publicKey, serial: [0x3A, 0x51, 0x07, 0xC4, 0x90, 0x1E, 0x62, 0xBB, 0x18, 0xD5],
      from: 1_767_225_600, days: 365)
    body.extensions = CertificateExtension.all(
      [
        ("keyUsage", "critical,digitalSignature,keyEncipherment"),
        ("extendedKeyUsage", "serverAuth"), ("basicConstraints", "critical,CA:FALSE"),
        ("subjectAltName", "DNS:ingress.local"),
      ], key: key.publicKey, issuer: key.publicKey)
    return (body.signed(by: name, key)?.pem ?? "") + key.pem
  }()
}
