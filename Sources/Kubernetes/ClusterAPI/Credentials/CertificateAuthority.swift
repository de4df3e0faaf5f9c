import Simulation
import TLS
import Tree

/// An authority that kubeadm makes with a cluster: it signs the certificates of servers, of components and of people.
package struct CertificateAuthority: Sendable {
  /// The authority of the cluster itself, which is the same in all worlds.
  package static let cluster = RSAKey(bits: 2048, seed: Array("kubernetes".utf8)).map {
    CertificateAuthority(name: DistinguishedName([("CN", "kubernetes")]), key: $0)
  }
  package static let clusterCertificate = cluster?.certificate(
    serial: [0x4B], known: knownSignature)
  /// Every world begins with this certificate, and to sign it took a quarter of the time until the prompt.
  package static let knownSignature =
    "et370csiwqBOl4P3kVVGzr0ZA9q0rByegWRnoKZ+pD8/a8PHQP3geHXuQknfd+dUXpvD54TAyQCjSOkgdg36efRAvUSDPGSTPNKnsj2hsSNd"
    + "NBZpgeH7/s6VwWwgp18v3afzRcTtFdo/IQllQH5auS4HX61TcbphczDOo2agQPNoe4BsmN/mkIkZ+4VIhL8c7rSH6/JFcn82yQebaPb2EFdZ"
    + "iyyea94lW/yz0sxC55pFUVgBgQnHIzGzjVyFx8R8g4m3RjnRV0bwnrJE5quO7v/2HYGlnfVJfZrce5A4JNZmCCzMfgf7mSHfWPqjMR785xIc"
    + "xQqFrfviVB60OFFnYA=="

  package let name: DistinguishedName
  package let key: RSAKey

  package init(name: DistinguishedName, key: RSAKey) {
    self.name = name
    self.key = key
  }

  /// Its own certificate, valid for ten years from the beginning of all worlds.
  package func certificate(serial: [UInt8], known: String = "") -> Certificate? {
    var body = CertificateBody(
      name, key.open, serial: serial, from: Instant.epochUnixSeconds - 86_400, days: 3650)
    body.extensions = extensions(
      [("keyUsage", "critical,digitalSignature,keyEncipherment,keyCertSign")], of: key.open)
    body.extensions += CertificateExtension.authority(key.open)
    return body.signed(by: name, key, known: known)
  }

  /// A certificate for whoever asks, valid for so many seconds from a moment on.
  ///
  /// - Parameters:
  ///   - purpose: `clientAuth`, `serverAuth` or both, with a comma.
  ///   - hosts: the names that a server answers to, as `subjectAltName` lists them.
  package func sign(
    _ subject: DistinguishedName, _ open: PublicKey, purpose: String, hosts: String = "",
    from now: Int64, seconds: Int64, serial: [UInt8]
  ) -> Certificate? {
    var body = CertificateBody(subject, open, serial: serial, from: now - 300, days: 0)
    body.notAfter = now +| seconds
    var wanted: [(name: String, value: String)] = [
      ("keyUsage", "critical,digitalSignature,keyEncipherment"), ("extendedKeyUsage", purpose),
      ("basicConstraints", "critical,CA:FALSE"), ("authorityKeyIdentifier", "keyid"),
    ]
    if !hosts.isEmpty { wanted.append(("subjectAltName", hosts)) }
    body.extensions = extensions(wanted, of: open)
    return body.signed(by: name, key)
  }

  private func extensions(
    _ wanted: [(name: String, value: String)], of open: PublicKey
  ) -> [CertificateExtension] {
    CertificateExtension.all(wanted, key: open, issuer: key.open)
  }
}
