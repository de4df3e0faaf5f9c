import Files
import TLS

/// The API server's certificate and key, read from its files and reloaded when they change.
enum ServingCertificate {
  /// Loads the certificate from a node's disk. `defaults` supplies the files that were never
  /// changed.
  static func load(
    on node: String?, from files: Disks, defaults: @autoclosure () -> ClusterCertificates
  ) -> SecureIdentity? {
    let path = "/etc/kubernetes/pki/apiserver"
    func written(_ suffix: String) -> String? {
      guard let node,
        case .node(let file)? = files[DiskName.host(node), path + suffix]
      else { return nil }
      return file.text
    }
    guard let certificate = written(".crt") else { return defaults().server }
    let key = written(".key") ?? defaults().key("apiserver")?.pem ?? ""
    return (try? KeyPair(certificate: certificate, key: key)).map { SecureIdentity($0) }
  }
}
