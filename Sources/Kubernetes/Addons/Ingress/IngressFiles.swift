import Files
import Resources
import Servers
import Store
import TLS
import Tree

/// A file layer for the ingress-nginx container. It generates nginx.conf, certificates and password
/// files from the cluster's objects on demand.
package struct IngressFiles: FileLayer {
  static let folder = "/etc/ingress-controller/ssl"
  static let fakeCertificatePath = folder + "/default-fake-certificate.pem"
  static let authFolder: String = "/etc/ingress-controller/auth"
  private static let configuration = "/etc/nginx/nginx.conf"

  let source: IngressStore

  package init(source: IngressStore) { self.source = source }

  package subscript(path: String) -> FileEntry? {
    if path.hasPrefix(Self.authFolder + "/") {
      let owner = source.servedIngresses.map { IngressAnnotations(ingress: $0) }
        .first { $0.authFile == path }
      return owner.flatMap(source.passwords).map { .node(FileNode(.text($0))) }
    }
    if path == Self.configuration { return .node(FileNode { source.configuration() }) }
    if path == Self.fakeCertificatePath { return .node(FileNode { FakeCertificate.text }) }
    guard path.hasPrefix(Self.folder) else { return nil }
    let secret: Object<Secret>? = secrets().first { Self.path(ofCertificate: $0.key) == path }
    return secret.map { .node(FileNode(.text($0.keyPairText))) }
  }

  package func names(in folder: String) -> [String] {
    if folder == "/etc/nginx" { return ["nginx.conf"] }
    if folder == "/etc/ingress-controller" { return ["auth", "ssl"] }
    if folder == Self.authFolder {
      return source.servedIngresses.map { IngressAnnotations(ingress: $0) }
        .filter { $0.authSecret != nil }.map { FilePath.split($0.authFile).name }
    }
    if folder == Self.folder {
      return ([Self.fakeCertificatePath] + secrets().map { Self.path(ofCertificate: $0.key) })
        .map { String($0.dropFirst(folder.count + 1)) }
    }
    return (Self.folder + "/").hasPrefix(folder + "/")
      ? [String(Self.folder.dropFirst(folder.count + 1).prefix { $0 != "/" })] : []
  }

  private func secrets() -> [Object<Secret>] {
    source.store.tables[Catalog.secrets].sorted()
      .compactMap { $0 as? Object<Secret> }.filter { $0.body.data["tls.crt"] != nil }
  }

  static func path(ofCertificate key: ObjectKey) -> String {
    "\(folder)/\(key.namespace)-\(key.name).pem"
  }
}
