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
    "qGtBAQyUt2rNQRIZKtMzr5jumVZg74qb2yf6TuPJv3atZKADkfVNMuTrfPcb7aQ9doOVAn19MJPlWtmfRNzQSV/5RT3WBz2cPj0W1+X6HPsZ"
    + "z2fxPpqtDMThENYnU6LXzjvGf49DY8cmEr+0GifDKFxvO14cOpFl01MZUfQV8xbTg3Rpmd5cJ0yDDx37HzlpRTWBzfR3Gb1eA3lARtBjckSA"
    + "ajY/AVAJbAbgGDGK8BnJ+AP79wiZM21ZH3KdL/cm2wrdOgXLA1xO+Nxck2zN4mcR1hdKig1+uIhBTdleZ7iLpEV6Ny7aniu/iGMvno+hZEGe"
    + "JNh8uKKI8EQY7FF7eQ=="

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
    from now: Int64, seconds: Int64, serial: [UInt8], known: String = ""
  ) -> Certificate? {
    var body = CertificateBody(subject, open, serial: serial, from: now - 300, days: 0)
    body.notAfter = now +| seconds
    var wanted: [(name: String, value: String)] = [
      ("keyUsage", "critical,digitalSignature,keyEncipherment"), ("extendedKeyUsage", purpose),
      ("basicConstraints", "critical,CA:FALSE"), ("authorityKeyIdentifier", "keyid"),
    ]
    if !hosts.isEmpty { wanted.append(("subjectAltName", hosts)) }
    body.extensions = extensions(wanted, of: open)
    return body.signed(by: name, key, known: known)
  }

  private func extensions(
    _ wanted: [(name: String, value: String)], of open: PublicKey
  ) -> [CertificateExtension] {
    CertificateExtension.all(wanted, key: open, issuer: key.open)
  }
}
