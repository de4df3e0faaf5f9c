import Resources
import TLS
import Tree

extension CertificateRequest {
  /// The request in an object's spec; nil where it is none.
  package init?(_ object: Object<CertificateSigningRequest>) {
    guard let bytes = Base64.decoded(object.spec.request) else { return nil }
    self.init(pem: String(decoding: bytes, as: UTF8.self))
  }
}
