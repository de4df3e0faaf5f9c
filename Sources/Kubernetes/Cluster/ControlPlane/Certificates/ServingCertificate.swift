import Files
import TLS

/// The API server's certificate and key, read from its files and reloaded when they change.
enum ServingCertificate {
  /// `defaults` supplies the files that have not been written.
  static func load(
    on node: String?, from files: Disks, defaults: @autoclosure () -> ClusterCertificates
  ) -> SecureIdentity? {
    let path = "/etc/kubernetes/pki/apiserver"
    func written(_ end: String) -> String? {
      guard let node,
        case .node(let file)? = files[DiskName.host(node), path + end]
      else { return nil }
      return file.text
    }
    guard let own = written(".crt") else { return defaults().server }
    let key = written(".key") ?? defaults().key("apiserver")?.pem ?? ""
    return (try? KeyPair(certificate: own, key: key)).map { SecureIdentity($0) }
  }
}
