import Files
import Hashing
import Simulation
import TLS
import Tree

extension System {
  /// Returns a certificate file's text, reissued at the current time; nil if the machine has no
  /// such file.
  package mutating func renewedCertificate(inFile path: String) -> String? {
    guard case .host(let name) = context.place, var certificates = world.certificates(of: name)
    else { return nil }
    let world = world
    certificates.since = now().unixSeconds
    let text = signed {
      let server = "https://\(world.kubelets[name]?.address ?? ""):6443"
      let files = CertificateFiles(
        certificates: certificates, server: server, release: world.initialRelease)
      guard case .node(let file)? = files[path] else { return "" }
      return file.text ?? ""
    }
    return text.isEmpty ? nil : text
  }

  /// The hash of the cluster CA's public key (`--discovery-token-ca-cert-hash`).
  package var authorityFingerprint: String? {
    CertificateAuthority.cluster.map { authority in
      SHA256.bytes(of: authority.key.publicKey.encoded).map { hexadecimal(UInt64($0), digits: 2) }
        .joined()
    }
  }
}
