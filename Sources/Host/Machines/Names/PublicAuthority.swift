import Simulation
import TLS

/// The certificate authority of the simulated internet, which clients trust by default.
package enum PublicAuthority {
  private static let name = DistinguishedName([
    ("O", "kubestep"), ("CN", "Simulated Internet Root CA"),
  ])
  private static let key: RSAKey? = RSAKey(bits: 2048, seed: Array("internet root".utf8))
  private static let root: Certificate? = key.flatMap {
    sign(name, $0, serial: 1, [("basicConstraints", "critical,CA:TRUE")])
  }

  /// One certificate for all hosts, because each signature is expensive.
  private static let defaultIdentity: SecureIdentity? = makeIdentity(adding: [])
  private static let hostKey: RSAKey? = RSAKey(bits: 2048, seed: Array("internet hosts".utf8))

  /// The TLS identity of the simulated hosts. `names` are the hosts that a world adds.
  package static func identity(adding names: [String]) -> SecureIdentity? {
    names.isEmpty ? defaultIdentity : makeIdentity(adding: names)
  }

  private static func makeIdentity(adding names: [String]) -> SecureIdentity? {
    // Each host gets its name and `www.` name, and a resolver also its IP address. The hosts that a
    // world adds all have the address `ownHostAddress`.
    let hosts: String = (OutsideHosts.all + names.map { ($0, OutsideHosts.ownHostAddress) }).map {
      "DNS:\($0.name),DNS:www.\($0.name)"
        + (OutsideHosts.isResolver("\($0.address)") ? ",IP:\($0.address)" : "")
    }.joined(separator: ",")
    let subject = DistinguishedName([("O", "kubestep"), ("CN", "Simulated Internet")])
    guard let subjectKey = hostKey,
      let certificate = sign(
        subject, subjectKey, serial: 2,
        [("extendedKeyUsage", "serverAuth"), ("subjectAltName", hosts)])
    else { return nil }
    return (try? KeyPair(certificate: certificate.pem, key: subjectKey.pem)).map {
      SecureIdentity($0)
    }
  }

  /// The default trust anchors that matter for a server's chain.
  static func anchors(for chain: [Certificate]) -> [Certificate] {
    chain.last?.issuer == name ? root.map { [$0] } ?? [] : []
  }

  private static func sign(
    _ subject: DistinguishedName, _ subjectKey: RSAKey, serial: UInt8,
    _ extensions: [(name: String, value: String)]
  ) -> Certificate? {
    guard let key else { return nil }
    var body = CertificateBody(
      subject, subjectKey.publicKey, serial: [serial], from: Instant.epochUnixSeconds - 86_400,
      days: 7300)
    body.extensions = CertificateExtension.all(
      extensions, key: subjectKey.publicKey, issuer: key.publicKey)
    return body.signed(by: name, key)
  }
}
