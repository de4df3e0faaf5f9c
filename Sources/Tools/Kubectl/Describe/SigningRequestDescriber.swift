import Cluster
import TLS
import Tree

struct SigningRequestDescriber: KindDescriber {
  let kinds = ["CertificateSigningRequest.certificates.k8s.io"]

  func describe(
    _ tree: Value, _ page: inout Description, _ kubectl: inout KubectlSession
  ) throws(Halt) {
    page.field("Name", tree.name)
    page.labelsAndAnnotations(tree)
    page.field("CreationTimestamp", Age.date(tree.text("metadata", "creationTimestamp")))
    page.field("Requesting User", tree.text("spec", "username"))
    page.optional("Signer", tree.text("spec", "signerName"))
    if let seconds = tree["spec"]?["expirationSeconds"]?.int {
      page.field("Requested Duration", HumanDuration.text(seconds: Int(seconds)))
    }
    let types = tree.items("status", "conditions").map { $0.text("type") }
    var status = ["Denied", "Approved"].first { types.contains($0) } ?? "Pending"
    if types.contains("Failed") { status += ",Failed" }
    if !tree.text("status", "certificate").isEmpty { status += ",Issued" }
    page.field("Status", status)
    let text = String(decoding: Base64.decoded(tree.text("spec", "request")) ?? [], as: UTF8.self)
    guard let subject = CertificateRequest(pem: text)?.subject else { return }
    page.line("Subject:")
    page.line("\tCommon Name:\t" + (subject.commonName ?? ""))
    page.line("\tSerial Number:\t")
    for (type, title) in [
      ("O", "Organization"), ("OU", "Organizational Unit"), ("C", "Country"), ("L", "Locality"),
      ("ST", "Province"),
    ] {
      let values = subject.parts.filter { $0.type == type }.map(\.value)
      if !values.isEmpty { page.line("\t\(title):\t" + values.joined(separator: "\n\t\t")) }
    }
  }
}
