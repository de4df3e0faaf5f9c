import Files
import Hashing
import Simulation
import TLS
import Tree

extension World {
  /// The API server's certificate and key, read from its files and reloaded when they change.
  var serverIdentity: SecureIdentity? {
    let path = "/etc/kubernetes/pki/apiserver"
    func written(_ end: String) -> String? {
      guard let node = controlPlaneNode,
        case .node(let file)? = files[Self.hostDisk(node), path + end]
      else { return nil }
      return file.text
    }
    guard let own = written(".crt") else { return serverCertificates.server }
    let key = written(".key") ?? serverCertificates.key("apiserver")?.pem ?? ""
    return (try? KeyPair(certificate: own, key: key)).map { SecureIdentity($0) }
  }
}

extension System {
  /// The text of one of a control plane's certificate files, made anew; nil where the machine has no such file.
  package mutating func renewedCertificate(inFile path: String) -> String? {
    guard case .host(let name) = context.place, var certificates = world.certificates(of: name)
    else { return nil }
    let world = world
    certificates.since = now().unixSeconds
    let text = signed {
      let server = "https://\(world.kubelets[name]?.address ?? ""):6443"
      guard
        case .node(let file)? = CertificateFiles(certificates: certificates, server: server)[path]
      else { return "" }
      return file.text ?? ""
    }
    return text.isEmpty ? nil : text
  }

  /// The fingerprint by which somebody who joins knows the cluster (`--discovery-token-ca-cert-hash`).
  package var authorityFingerprint: String? {
    CertificateAuthority.cluster.map { authority in
      SHA256.bytes(of: authority.key.open.encoded).map { hexadecimal(UInt64($0), digits: 2) }
        .joined()
    }
  }
}
