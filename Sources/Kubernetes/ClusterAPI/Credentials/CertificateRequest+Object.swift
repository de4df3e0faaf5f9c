import Resources
import TLS
import Tree

extension CertificateRequest {
  /// Parses `spec.request`. Fails unless that is a Base64-encoded PEM certificate request.
  package init?(_ object: Object<CertificateSigningRequest>) {
    guard let bytes = Base64.decoded(object.spec.request) else { return nil }
    self.init(pem: String(decoding: bytes, as: UTF8.self))
  }
}
