import ClusterAPI
import Resources
import Simulation
import Store
import TLS
import Tree

// The creation and approval of CertificateSigningRequests
// (`pkg/registry/certificates/certificates`).
extension APIServer {
  /// Records the authenticated user in the spec, overriding what the client sent. Rejects an invalid signing request.
  func withRequester(_ record: any Record, by user: User) throws(Status) -> any Record {
    guard let request = record as? Object<CertificateSigningRequest> else { return record }
    try Self.check(request)
    var body = request.body
    body.spec.username = user.name
    body.spec.groups = user.groups
    body.spec.rest["uid"] = user.details.flatMap { $0.uid.isEmpty ? nil : .string($0.uid) }
    body.spec.rest["extra"] = user.tree["extra"]
    body.status = CertificateSigningRequestStatus()
    return Object(request.metadata, body)
  }

  private static func check(_ object: Object<CertificateSigningRequest>) throws(Status) {
    let text = object.spec.request
    if text.isEmpty { return }
    let bytes: [UInt8]
    do throws(Base64.DecodingError) { bytes = try Base64.decoding(text) } catch {
      throw .badRequest(
        "CertificateSigningRequest in version \"v1\" cannot be handled as a CertificateSigningRequest: \(error)"
      )
    }
    var errors = FieldErrors()
    let shown = "[]byte{" + bytes.map { "0x" + String($0, radix: 16) }.joined(separator: ", ") + "}"
    let blocks = PEM.blocks(in: String(decoding: bytes, as: UTF8.self))
    let request = CertificateRequest(object)
    if blocks.first?.label != "CERTIFICATE REQUEST" {
      errors.invalid("spec.request", shown, "PEM block type must be CERTIFICATE REQUEST")
    } else if request == nil {
      errors.invalid("spec.request", shown, "asn1: structure error: malformed certificate request")
    } else if request?.isSignedByItself == false {
      errors.invalid("spec.request", shown, "crypto/rsa: verification error")
    }
    guard errors.isEmpty else {
      throw .invalid(CertificateSigningRequest.resource, object.name, errors)
    }
    let isMaster = request?.subject.parts.contains {
      $0.type == "O" && $0.value == "system:masters"
    }
    if isMaster == true, object.spec.signerName == "kubernetes.io/kube-apiserver-client" {
      throw .forbidden(
        CertificateSigningRequest.resource, object.name,
        "use of kubernetes.io/kube-apiserver-client signer with system:masters group is not allowed"
      )
    }
  }

  /// Applies a write to the `approval` subresource, which may change only the conditions, and may
  /// not remove a decision.
  func withApproval(
    _ new: any Record, old: any Record, by user: User, _ moment: Moment
  ) throws(Status) -> any Record {
    guard let new = new as? Object<CertificateSigningRequest>,
      let old = old as? Object<CertificateSigningRequest>
    else { return old }
    try checkSigner(old.spec.signerName, "approve", user, old.name)
    var conditions = new.status.conditions
    let now = Time(moment.now)
    for index in conditions.indices {
      if conditions[index].lastUpdateTime == nil { conditions[index].lastUpdateTime = now }
      if conditions[index].lastTransitionTime == nil { conditions[index].lastTransitionTime = now }
    }
    let types = conditions.map(\.type)
    var errors = FieldErrors()
    for type in ["Approved", "Denied", "Failed"]
    where !types.contains(type) && old.status.conditions.contains(where: { $0.type == type }) {
      errors.forbidden(
        "status.conditions", "updates may not remove a condition of type \(quoted(type))")
    }
    if types.contains("Approved"), let index = types.firstIndex(of: "Denied") {
      errors.invalid(
        "status.conditions[\(index)].type", string: "Denied",
        "Approved and Denied conditions are mutually exclusive")
    }
    guard errors.isEmpty else {
      throw .invalid(CertificateSigningRequest.resource, old.name, errors)
    }
    var body = old.body
    body.status.conditions = conditions
    return Object(new.metadata, body)
  }

  /// Checks that RBAC allows the verb on the `signers` resource, for this signer or for its whole
  /// domain.
  private func checkSigner(
    _ signer: String, _ verb: String, _ user: User, _ name: String
  ) throws(Status) {
    let domain = signer.prefix { $0 != "/" } + "/*"
    for signerName in [signer, String(domain)] {
      var attributes = AccessAttributes()
      attributes.verb = verb
      attributes.group = "certificates.k8s.io"
      attributes.resource = "signers"
      attributes.name = signerName
      if Authorizer(store).decide(user, attributes).isAllowed { return }
    }
    throw .forbidden(
      CertificateSigningRequest.resource, name,
      "user not permitted to \(verb) requests with signerName \(quoted(signer))")
  }
}
