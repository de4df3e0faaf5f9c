import Cluster
import Flags
import Messages
import Tree

/// `kubectl auth whoami`.
struct WhoAmIVerb: Verb {
  let path = ["auth", "whoami"]
  let flags = FlagSpec.output

  func run(_ flags: ParsedFlags, _ kubectl: inout KubectlSession) throws(Halt) -> Int32 {
    let format = try kubectl.outputFormat(flags)
    guard let kind = kubectl.lookUpKind("selfsubjectreviews.authentication.k8s.io") else {
      throw kubectl.fail(
        "the selfsubjectreviews API is not enabled in the cluster\nenable APISelfSubjectReview feature gate and authentication.k8s.io/v1alpha1, authentication.k8s.io/v1beta1 or authentication.k8s.io/v1 API"
      )
    }
    var apiRequest = Request(.create, kind)
    apiRequest.body = .tree(["apiVersion": "authentication.k8s.io/v1", "kind": "SelfSubjectReview"])
    let tree = try kubectl.requireSuccess(apiRequest).tree ?? .null
    guard format.isStandard else {
      try kubectl.printObject(tree, format, flags)
      return 0
    }
    let user = tree.at("status", "userInfo") ?? .null
    func list(_ values: [String]) -> String { "[\(values.joined(separator: " "))]" }
    var rows = [["ATTRIBUTE", "VALUE"], ["Username", user.text("username")]]
    if !user.text("uid").isEmpty { rows.append(["UID", user.text("uid")]) }
    if user.has("groups") { rows.append(["Groups", list(user.texts("groups"))]) }
    for (name, values) in user.members("extra") {
      rows.append(["Extra: " + name, list(values.array?.compactMap(\.string) ?? [])])
    }
    kubectl.write(TableWriter.text(rows))
    return 0
  }
}

/// `kubectl auth can-i`, which asks the API server whether an action is authorized.
struct CanIVerb: Verb {
  let path = ["auth", "can-i"]
  let flags = [
    FlagSpec.allNamespaces, FlagSpec("list", nil, .bool), FlagSpec.noHeaders, FlagSpec.quiet,
    FlagSpec.subresource,
  ]

  func run(_ flags: ParsedFlags, _ kubectl: inout KubectlSession) throws(Halt) -> Int32 {
    if flags.bool("list") { return try list(flags, &kubectl) }
    guard flags.positional.count == 2 else {
      throw kubectl.fail(
        "you must specify two arguments: verb resource or verb resource/resourceName.\nSee 'kubectl auth can-i -h' for help and examples."
      )
    }
    let review = try review(flags, &kubectl)
    guard let kind = kubectl.lookUpKind("selfsubjectaccessreviews.authorization.k8s.io") else {
      throw kubectl.fail("the server has no SelfSubjectAccessReview")
    }
    var apiRequest = Request(.create, kind)
    apiRequest.body = .tree(review)
    let response = try kubectl.requireSuccess(apiRequest)
    let result =
      response.record?.tree ?? { if case .tree(let tree) = response.body { tree } else { .null } }()
    let isAllowed = result.bool("status", "allowed")
    let reason = result.text("status", "reason")
    if isAllowed, !reason.isEmpty {
      let sentence = Text(
        "The API server's reason for yes is: " + reason, "API 服务器给出的允许理由是：" + reason)
      kubectl.system.explain(Reason(.command, .applies(.command), sentence, severity: .remark))
    }
    if !flags.bool("quiet") {
      var text = isAllowed ? "yes" : "no"
      if !isAllowed, !reason.isEmpty { text += " - \(reason)" }
      kubectl.print(text)
    }
    return isAllowed ? 0 : 1
  }

  /// Prints every action that the user may perform in the namespace, for `--list`.
  private func list(_ flags: ParsedFlags, _ kubectl: inout KubectlSession) throws(Halt) -> Int32 {
    if !flags.positional.isEmpty {
      throw kubectl.fail("list option must be specified with no arguments")
    }
    guard let kind = kubectl.lookUpKind("selfsubjectrulesreviews.authorization.k8s.io") else {
      throw kubectl.fail("the server has no SelfSubjectRulesReview")
    }
    var apiRequest = Request(.create, kind)
    apiRequest.body = .tree([
      "apiVersion": "authorization.k8s.io/v1", "kind": "SelfSubjectRulesReview",
      "spec": ["namespace": .string(kubectl.namespace)],
    ])
    guard let status = try kubectl.requireSuccess(apiRequest).tree?["status"] else { return 0 }
    let rules = status.items("resourceRules") + status.items("nonResourceRules")
    let headers = ["Resources", "Non-Resource URLs", "Resource Names", "Verbs"]
    let lines = PolicyLine.lines(of: rules).map(\.cells)
    kubectl.write(TableWriter.text((flags.bool("no-headers") ? [] : [headers]) + lines))
    return 0
  }

  private static let knownVerbs = [
    "get", "list", "watch", "create", "update", "patch", "delete", "deletecollection", "use",
    "bind", "impersonate", "*", "approve", "sign", "escalate", "attest",
  ]

  /// Builds the SelfSubjectAccessReview, and warns about an unknown verb or resource.
  private func review(
    _ flags: ParsedFlags, _ kubectl: inout KubectlSession
  ) throws(Halt) -> Value {
    let verb = flags.positional[0]
    let object = flags.positional[1]
    var spec: Value = .emptyObject
    if object.hasPrefix("/") {
      spec = ["nonResourceAttributes": ["path": .string(object), "verb": .string(verb)]]
    } else {
      if !Self.knownVerbs.contains(verb) {
        kubectl.warn("Warning: verb '\(verb)' is not a known verb\n")
      }
      let parts = object.split(separator: "/", maxSplits: 1).map(String.init)
      var attributes: Value = ["verb": .string(verb)]
      let resourceName = parts.first ?? ""
      if resourceName == "*" {
        attributes["resource"] = "*"
        attributes["group"] = "*"
      } else if let kind = kubectl.lookUpKind(resourceName) {
        let resource = kubectl.resource(kind)
        attributes["resource"] = .string(resource.plural)
        if !resource.group.isEmpty { attributes["group"] = .string(resource.group) }
        if !resource.isNamespaced {
          kubectl.warn(
            "Warning: resource '\(resource.plural)' is not namespace scoped"
              + (resource.group.isEmpty ? "" : " in group '\(resource.group)'") + "\n")
        }
      } else {
        attributes["resource"] = .string(resourceName)
        // Discovery does not list the targets of impersonation.
        if !["users", "groups"].contains(resourceName.lowercased()) {
          let names: [Substring] = resourceName.lowercased().split(separator: ".", maxSplits: 1)
          let group: String = names.count > 1 ? " in group '\(names[1])'" : ""
          kubectl.warn(
            "Warning: the server doesn't have a resource type '\(names.first ?? "")'\(group)\n")
        }
      }
      if parts.count == 2 { attributes["name"] = .string(parts[1]) }
      if flags.isSet("subresource") {
        attributes["subresource"] = .string(flags.string("subresource"))
      }
      if !flags.bool("all-namespaces") { attributes["namespace"] = .string(kubectl.namespace) }
      spec = ["resourceAttributes": attributes]
    }
    return [
      "apiVersion": "authorization.k8s.io/v1", "kind": "SelfSubjectAccessReview", "spec": spec,
    ]
  }
}
