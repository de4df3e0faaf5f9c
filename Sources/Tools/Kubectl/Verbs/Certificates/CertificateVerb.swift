import Cluster
import Flags
import Tree

/// `kubectl certificate approve` and `deny`, which decide CertificateSigningRequests
/// (`kubectl/pkg/cmd/certificates`).
struct CertificateVerb: Verb {
  let approves: Bool
  var path: [String] { ["certificate", approves ? "approve" : "deny"] }
  let flags =
    FlagSpec.files + FlagSpec.output + [FlagSpec("force", nil, .bool)]

  func run(_ flags: ParsedFlags, _ kubectl: inout KubectlSession) throws(Halt) -> Int32 {
    if flags.positional.isEmpty, !flags.hasFiles {
      throw kubectl.fail("one or more CSRs must be specified as <name> or -f <filename>")
    }
    let kind = try kubectl.kind(named: "certificatesigningrequests")
    let resource = kubectl.resource(kind)
    var targets = flags.positional.map { Target(kind, resource, "", $0) }
    if flags.hasFiles { targets += try kubectl.targets([], flags) }
    let problems = try targets.map { target throws(Halt) in
      try decide(on: target, flags, &kubectl)
    }.compactMap { $0 }
    if let halt = Problem.halt(problems) { throw halt }
    return 0
  }

  private func decide(
    on target: Target, _ flags: ParsedFlags, _ kubectl: inout KubectlSession
  ) throws(Halt) -> Problem? {
    let found = try kubectl.request(target.request(.get))
    if let status = found.failure { return .status(status) }
    guard var tree = found.tree else { return nil }
    let type = approves ? "Approved" : "Denied"
    let conditions = tree.items("status", "conditions")
    let opposite = approves ? "Denied" : "Approved"
    if conditions.contains(where: { $0.text("type") == opposite }) {
      return .message("certificate signing request \(goQuoted(target.name)) is already \(opposite)")
    }
    let isDecided = conditions.contains { $0.text("type") == type }
    if !isDecided || flags.bool("force") {
      let action = approves ? "approve" : "deny"
      let condition: Value = [
        "type": .string(type), "status": "True",
        "reason": .string(approves ? "KubectlApprove" : "KubectlDeny"),
        "message": .string(
          "This CSR was \(approves ? "approved" : "denied") by kubectl certificate \(action)."),
      ]
      let others = conditions.filter { $0.text("type") != type }
      tree.set("status", "conditions", to: .array(others + [condition]))
      var apiRequest = target.request(.update)
      apiRequest.subresource = "approval"
      apiRequest.body = .tree(tree)
      let response = try kubectl.request(apiRequest)
      if let status = response.failure { return .status(status) }
      tree = response.tree ?? tree
    }
    try kubectl.report(tree, approves ? "approved" : "denied", flags)
    return nil
  }
}
