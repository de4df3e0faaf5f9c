import Simulation
import TLS
import Tree

/// A certificate authority, such as those that kubeadm creates, which signs server and client
/// certificates.
package struct CertificateAuthority: Sendable {
  /// The cluster's root CA, which is the same in all worlds.
  package static let cluster = RSAKey(bits: 2048, seed: Array("kubernetes".utf8)).map {
    CertificateAuthority(name: DistinguishedName([("CN", "kubernetes")]), key: $0)
  }
  package static let clusterCertificate = cluster?.certificate(
    serial: [0x4B], known: knownSignature)
  /// The precomputed signature of `clusterCertificate`. Every world needs it, and signing would
  /// take a quarter of the startup time.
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

  /// The CA's self-signed certificate, valid for ten years from the day before simulated time
  /// starts. `known` is a precomputed Base64 signature to use if it is valid.
  package func certificate(serial: [UInt8], known: String = "") -> Certificate? {
    var body = CertificateBody(
      name, key.publicKey, serial: serial, from: Instant.epochUnixSeconds - 86_400, days: 3650)
    body.extensions = extensions(
      [("keyUsage", "critical,digitalSignature,keyEncipherment,keyCertSign")], of: key.publicKey)
    body.extensions += CertificateExtension.authority(key.publicKey)
    return body.signed(by: name, key, known: known)
  }

  /// Issues a certificate that is valid from five minutes before `now`, in Unix time, until
  /// `seconds` after it.
  ///
  /// - Parameters:
  ///   - purpose: `clientAuth`, `serverAuth`, or both with a comma between them.
  ///   - hosts: a server's names, in the syntax of `subjectAltName`.
  ///   - known: a precomputed Base64 signature to use if it is valid.
  package func sign(
    _ subject: DistinguishedName, _ publicKey: PublicKey, purpose: String, hosts: String = "",
    from now: Int64, seconds: Int64, serial: [UInt8], known: String = ""
  ) -> Certificate? {
    var body = CertificateBody(subject, publicKey, serial: serial, from: now - 300, days: 0)
    body.notAfter = now +| seconds
    var requested: [(name: String, value: String)] = [
      ("keyUsage", "critical,digitalSignature,keyEncipherment"), ("extendedKeyUsage", purpose),
      ("basicConstraints", "critical,CA:FALSE"), ("authorityKeyIdentifier", "keyid"),
    ]
    if !hosts.isEmpty { requested.append(("subjectAltName", hosts)) }
    body.extensions = extensions(requested, of: publicKey)
    return body.signed(by: name, key, known: known)
  }

  private func extensions(
    _ requested: [(name: String, value: String)], of publicKey: PublicKey
  ) -> [CertificateExtension] {
    CertificateExtension.all(requested, key: publicKey, issuer: key.publicKey)
  }
}
