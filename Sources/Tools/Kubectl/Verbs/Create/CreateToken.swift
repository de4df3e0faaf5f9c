import Cluster
import Flags
import Resources
import Tree

/// `kubectl create token`, which requests a ServiceAccount token.
struct CreateToken: Verb {
  let path = ["create", "token"]
  let flags =
    FlagSpec.output + [
      FlagSpec("duration", nil, .duration), FlagSpec("audience", nil, .stringArray),
      FlagSpec("bound-object-kind"), FlagSpec("bound-object-name"), FlagSpec("bound-object-uid"),
    ]

  func run(_ flags: ParsedFlags, _ kubectl: inout KubectlSession) throws(Halt) -> Int32 {
    let names = flags.positional
    guard names.count == 1 else {
      throw usageError("exactly one NAME is required, got \(names.count)")
    }
    try check(flags, kubectl)
    var spec: Value = ["audiences": .null, "boundObjectRef": .null, "expirationSeconds": .null]
    let seconds = flags.duration("duration").nanoseconds / 1_000_000_000
    if seconds > 0 { spec["expirationSeconds"] = .int(seconds) }
    let audiences = flags.list("audience")
    if !audiences.isEmpty { spec["audiences"] = .strings(audiences) }
    if !flags.string("bound-object-kind").isEmpty {
      spec["boundObjectRef"] = [
        "kind": .string(flags.string("bound-object-kind")), "apiVersion": "v1",
        "name": .string(flags.string("bound-object-name")),
        "uid": .string(flags.string("bound-object-uid")),
      ]
    }
    var apiRequest = Request(
      .create, Catalog.serviceAccounts, namespace: kubectl.namespace, name: names[0])
    apiRequest.subresource = "token"
    apiRequest.body = .tree([
      "kind": "TokenRequest", "apiVersion": "authentication.k8s.io/v1",
      "metadata": ["creationTimestamp": .null], "spec": spec,
    ])
    let response = try kubectl.request(apiRequest)
    if let status = response.failure {
      throw kubectl.fail("failed to create token: \(status.errorText)")
    }
    let tree = response.tree ?? .null
    if flags.string("output").isEmpty, flags.string("template").isEmpty {
      kubectl.print(tree.text("status", "token"))
    } else {
      try kubectl.printObject(tree, try kubectl.outputFormat(flags), flags)
    }
    return 0
  }

  private func check(_ flags: ParsedFlags, _ kubectl: KubectlSession) throws(Halt) {
    let duration = flags.duration("duration").nanoseconds
    if duration < 0 { throw kubectl.fail("--duration must be greater than or equal to 0") }
    if duration % 1_000_000_000 != 0 {
      throw kubectl.fail("--duration cannot be expressed in units less than seconds")
    }
    if flags.list("audience").contains("") {
      throw kubectl.fail("--audience must not be an empty string")
    }
    let kind = flags.string("bound-object-kind")
    for name in ["name", "uid"]
    where kind.isEmpty && !flags.string("bound-object-" + name).isEmpty {
      throw kubectl.fail(
        "--bound-object-\(name) can only be set if --bound-object-kind is provided")
    }
    if kind.isEmpty { return }
    guard ["Node", "Pod", "Secret"].contains(kind) else {
      throw kubectl.fail("supported --bound-object-kind values are Node, Pod, Secret")
    }
    if flags.string("bound-object-name").isEmpty {
      throw kubectl.fail("--bound-object-name is required if --bound-object-kind is provided")
    }
  }
}
