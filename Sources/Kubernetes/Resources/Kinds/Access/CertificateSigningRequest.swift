import Messages
import Simulation
import Tree

/// A request for an X.509 certificate, which must be approved before it is signed.
public struct CertificateSigningRequest: SpecStatusKind {
  public var spec = CertificateSigningRequestSpec()
  public var status = CertificateSigningRequestStatus()
  public var rest = Fields()
  public init() {}

  public static let resource = Resource(
    "certificates.k8s.io", "v1", "CertificateSigningRequest", plural: "certificatesigningrequests",
    short: ["csr"], namespaced: false, status: true)
  public static let schema = Schema<CertificateSigningRequest>(
    "CertificateSigningRequest",
    Text(
      "A request for an X.509 certificate. It must be approved before a signer issues the certificate.",
      "X.509 证书的签名请求（CSR）。获得批准后，签名者才会签发证书。")
  ) {
    $0.field("spec", \.spec, always: true, required: true)
    $0.field("status", \.status, always: true)
  }
  public static let selectableFields = ["spec.signerName"]
  public func selectableField(_ path: String) -> String? {
    path == "spec.signerName" ? spec.signerName : nil
  }
  public static let columns: [Column<CertificateSigningRequest>] = [
    .name, .age,
    Column("SignerName") { request, _ in request.spec.signerName.orNone },
    Column("Requestor") { request, _ in request.spec.username },
    Column("RequestedDuration") { request, _ in
      request.spec.expirationSeconds.map { HumanDuration.text(seconds: Int($0)) } ?? "<none>"
    },
    Column("Condition") { request, _ in request.status.text },
  ]

  public func validate(_ metadata: Metadata, _ errors: inout FieldErrors) {
    if spec.usages.isEmpty { errors.required("spec.usages") }
    if spec.signerName.isEmpty { errors.required("spec.signerName") }
    if spec.request.isEmpty {
      errors.invalid("spec.request", "[]byte(nil)", "PEM block type must be CERTIFICATE REQUEST")
    }
    if let seconds = spec.expirationSeconds, seconds < 600 {
      errors.invalid(
        "spec.expirationSeconds", Int64(seconds),
        "may not specify a duration less than 600 seconds (10 minutes)")
    }
  }
}

/// The request to a signer.
public struct CertificateSigningRequestSpec: Modeled {
  public var request = ""
  public var signerName = ""
  public var expirationSeconds: Int32?
  public var usages: [String] = []
  public var username = ""
  public var groups: [String] = []
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<CertificateSigningRequestSpec>("CertificateSigningRequestSpec")
  {
    $0.field("request", \.request, always: true, required: true)
    $0.field("signerName", \.signerName, always: true, required: true)
    $0.field("expirationSeconds", \.expirationSeconds)
    $0.field("usages", \.usages)
    $0.field("username", \.username)
    $0.kept("uid", .string)
    $0.field("groups", \.groups)
    $0.kept("extra", .map(.list(.string)))
  }
}

/// Approval, denial and the certificate.
public struct CertificateSigningRequestStatus: Modeled {
  public var conditions: [WorkloadCondition] = []
  public var certificate = ""
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<CertificateSigningRequestStatus>(
    "CertificateSigningRequestStatus"
  ) {
    $0.field(
      "conditions", \.conditions,
      as: .list(WorkloadCondition.shape).named("CertificateSigningRequestCondition"),
      merging: .byKey(["type"]))
    $0.field("certificate", \.certificate)
  }

  /// The CONDITION column.
  fileprivate var text: String {
    let types = conditions.map(\.type)
    guard !types.isEmpty else { return "Pending" }
    var text = ""
    if types.contains("Denied") {
      text = "Denied"
    } else if types.contains("Approved") {
      text = "Approved"
    }
    if types.contains("Failed") { text += ",Failed" }
    if !certificate.isEmpty { text += ",Issued" }
    return text
  }
}
