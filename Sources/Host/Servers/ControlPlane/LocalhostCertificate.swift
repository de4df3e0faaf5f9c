import TLS

/// The self-signed certificate that the scheduler and the controller manager generate in memory.
enum LocalhostCertificate {
  static let identity: SecureIdentity? = {
    let name = DistinguishedName([("CN", "localhost@1767225600")])
    guard let key = RSAKey(bits: 2048, seed: Array("localhost".utf8)) else { return nil }
    var body = CertificateBody(name, key.publicKey, serial: [2], from: 1_767_225_600, days: 365)
    body.extensions = CertificateExtension.all(
      [("extendedKeyUsage", "serverAuth"), ("subjectAltName", "DNS:localhost,IP:127.0.0.1")],
      key: key.publicKey, issuer: key.publicKey)
    let pair: KeyPair? = try? KeyPair(
      certificate: body.signed(by: name, key)?.pem ?? "", key: key.pem)
    return pair.map { SecureIdentity($0) }
  }()
}
