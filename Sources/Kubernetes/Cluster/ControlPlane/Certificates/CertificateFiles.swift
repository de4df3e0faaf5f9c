import Files
import Simulation
import TLS
import Tree

/// The certificate and kubeconfig files of a control plane node, generated when they are read.
struct CertificateFiles: FileLayer {
  let certificates: ClusterCertificates
  /// The API server's URL, such as `https://192.168.56.10:6443`.
  let server: String
  /// The release of the kubeadm that wrote them.
  let release: Release

  private static let home = "/etc/kubernetes"
  private static let folder = home + "/pki"
  /// The key pair that signs ServiceAccount tokens.
  private static let signer = ["sa.key", "sa.pub"]

  private static let names: [String] =
    signer.map { folder + "/" + $0 }
    + ClusterCertificates.items.flatMap { item in
      item.isKubeconfig
        ? [home + "/" + item.name] : [".crt", ".key"].map { folder + "/" + item.name + $0 }
    }

  func names(in folder: String) -> [String] {
    Self.names.filter { $0.hasPrefix(folder + "/") }
      .map { String($0.dropFirst(folder.utf8.count + 1).prefix { $0 != "/" }) }
  }

  subscript(path: String) -> FileEntry? {
    guard Self.names.contains(path) else { return nil }
    let isPublic = path.hasSuffix(".crt") || path.hasSuffix(".pub")
    let file = FileNode(mode: isPublic ? 0o644 : 0o600, changed: Instant.epochUnixSeconds) {
      text(path) ?? ""
    }
    return .node(file)
  }

  private func text(_ path: String) -> String? {
    if path.hasSuffix(".conf") { return kubeconfig(String(path.dropFirst(Self.home.count + 1))) }
    let file = path.dropFirst(Self.folder.count + 1)
    let name = String(file.dropLast(4))
    switch file.suffix(4) {
    case ".crt": return certificates.certificate(name)?.pem
    case ".pub": return certificates.key(name)?.publicKey.pem
    default: return certificates.key(name)?.traditionalPEM
    }
  }

  private func kubeconfig(_ name: String) -> String? {
    guard let clientCertificate = certificates.certificate(name), let key = certificates.key(name),
      let authority = certificates.certificate("ca")
    else { return nil }
    let user = clientCertificate.subject.commonName ?? ""
    // The scheduler and the controller manager use the API server on their own node.
    let shared: String? = name.hasSuffix("admin.conf") ? certificates.endpoint.host : nil
    let server: String = shared.map { "https://\($0):6443" } ?? server
    func data(_ text: String) -> String { Base64.encoded(text.utf8) }
    return """
      apiVersion: v1
      clusters:
      - cluster:
          certificate-authority-data: \(data(authority.pem))
          server: \(server)
        name: kubernetes
      contexts:
      - context:
          cluster: kubernetes
          user: \(user)
        name: \(user)@kubernetes
      current-context: \(user)@kubernetes
      kind: Config\(release.has(.noEmptyPreferences) ? "" : "\npreferences: {}")
      users:
      - name: \(user)
        user:
          client-certificate-data: \(data(clientCertificate.pem))
          client-key-data: \(data(key.traditionalPEM))

      """
  }
}
