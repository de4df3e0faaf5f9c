import Cluster
import Flags
import Patterns
import Tree

/// `kubectl set env`.
struct SetEnv: Verb {
  let path = ["set", "env"]
  let flags =
    FlagSpec.setting.filter { $0.name != "record" }
    + [
      FlagSpec("containers", "c", default: "*"), FlagSpec("env", "e", .stringArray),
      FlagSpec("from"), FlagSpec("prefix"), FlagSpec("keys", nil, .stringList),
      FlagSpec.overwriteByDefault, FlagSpec("list", nil, .bool), FlagSpec("resolve", nil, .bool),
    ]

  func run(_ flags: ParsedFlags, _ kubectl: inout KubectlSession) throws(Halt) -> Int32 {
    let arguments = try PairArguments(
      flags.positional + flags.list("env").filter { $0 != "-" }, "environment", kubectl)
    if arguments.objects.isEmpty, !flags.hasFiles {
      throw kubectl.fail(
        "one or more resources must be specified as <resource> <name> or <resource>/<name>")
    }
    if !flags.list("keys").isEmpty, flags.string("from").isEmpty {
      throw kubectl.fail(
        "when specifying --keys, a configmap or secret must be provided with --from")
    }
    if flags.bool("list"), flags.isSet("output") {
      throw kubectl.fail("--list and --output may not be specified together")
    }
    let copied = try variables(flags, &kubectl) + piped(flags, kubectl)
    var (targets, problems) = try kubectl.setTargets(arguments.objects, flags)
    if flags.bool("list") {
      for target in targets {
        guard let tree = target.record?.tree ?? target.tree else { continue }
        switch change(tree, target, arguments, copied, flags) {
        case .changed(let changed, _): try list(changed, target, flags, &kubectl)
        case .failed(let found): problems += found
        }
      }
    } else {
      for target in targets { warn(target, flags, &kubectl) }
      problems += try kubectl.alter(
        targets, flags, operation: "env updated",
        refusal: "failed to patch env update to pod template: "
      ) { tree, target in change(tree, target, arguments, copied, flags) }
    }
    if let halt = Problem.halt(problems) { throw halt }
    return 0
  }

  /// The variables that `-e -` reads from standard input.
  private func piped(_ flags: ParsedFlags, _ kubectl: KubectlSession) -> [Value] {
    guard flags.list("env").contains("-") else { return [] }
    return kubectl.input.text.replacingInvalidBytes.scannedLines.compactMap { line in
      let parts = line.prefix { $0 != "#" }.split(
        separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
      return parts.count == 2
        ? ["name": .string(String(parts[0])), "value": .string(String(parts[1]))] : nil
    }
  }

  private func matchesContainer(_ name: String, _ flags: ParsedFlags) -> Bool {
    Glob(starsOnly: flags.string("containers")).matches(Array(name.unicodeScalars))
  }

  private func change(
    _ tree: Value, _ target: Target, _ arguments: PairArguments, _ copied: [Value],
    _ flags: ParsedFlags
  ) -> Alteration {
    guard let spec = PodSpecLocation.spec(target.resource) else {
      return PodSpecLocation.refusal(target, flags)
    }
    var clashes: [Problem] = []
    var desired = tree
    _ = desired.changeContainers(spec, where: { matchesContainer($0, flags) }) { container in
      var variables = container["env"]?.array ?? []
      let new =
        copied + arguments.assigned.map { ["name": .string($0.key), "value": .string($0.value)] }
      for variable in new {
        if let index = variables.firstIndex(where: { $0["name"] == variable["name"] }) {
          if !flags.bool("overwrite"), variables[index] != variable {
            let name = variable["name"]?.string ?? ""
            clashes.append(
              .message(
                "\(target.objectName) '\(name)' already has a value (\(variables[index]["value"]?.string ?? "")), and --overwrite is false"
              ))
          }
          variables[index] = variable
        } else {
          variables.append(variable)
        }
      }
      variables.removeAll { arguments.removed.contains($0["name"]?.string ?? "") }
      container["env"] = variables.isEmpty ? nil : .array(variables)
    }
    return clashes.isEmpty ? .changed(desired) : .failed(clashes)
  }

  /// Returns the variables that `--from` imports from a ConfigMap or Secret.
  private func variables(
    _ flags: ParsedFlags, _ kubectl: inout KubectlSession
  ) throws(Halt) -> [Value] {
    let source = flags.string("from")
    if source.isEmpty { return [] }
    let parts = source.split(separator: "/").map(String.init)
    if parts.count == 1 { _ = try kubectl.kind(named: parts[0]) }
    guard parts.count == 2 else {
      throw kubectl.fail("there is no need to specify a resource type as a separate argument")
    }
    let kind = try kubectl.kind(named: parts[0])
    let resource = kubectl.resource(kind)
    let reference: String
    switch resource.groupResource {
    case "configmaps": reference = "configMapKeyRef"
    case "secrets": reference = "secretKeyRef"
    default: throw kubectl.fail("unsupported resource specified in --from")
    }
    let get = Request(.get, kind, namespace: kubectl.namespace, name: parts[1])
    let data = try kubectl.requireSuccess(get).tree?["data"]?.object ?? Fields()
    let requestedKeys = flags.list("keys")
    let keys = data.names.filter { requestedKeys.isEmpty || requestedKeys.contains($0) }
    var found: [Value] = []
    for key in keys {
      let name = String(
        key.uppercased().map { $0.isASCII && ($0.isLetter || $0.isNumber) ? $0 : "_" })
      if name != key { kubectl.warn("Warning: key \(key) transferred to \(name)") }
      found.append([
        "name": .string(flags.string("prefix") + name),
        "valueFrom": [reference: ["key": .string(key), "name": .string(parts[1])]],
      ])
    }
    return found
  }

  private func warn(_ target: Target, _ flags: ParsedFlags, _ kubectl: inout KubectlSession) {
    guard let spec = PodSpecLocation.spec(target.resource),
      let tree = target.record?.tree ?? target.tree
    else { return }
    let names = ["initContainers", "containers"].flatMap { tree[spec + [$0]]?.array ?? [] }
      .map { $0["name"]?.string ?? "" }
    if names.contains(where: { matchesContainer($0, flags) }) { return }
    kubectl.warn(
      "Warning: \(target.resource.kind)/\(target.name) does not have any containers matching \(goQuoted(flags.string("containers")))"
    )
  }

  /// Returns `NAME=VALUE` for a downward API variable that can be resolved from the object alone.
  private func downward(
    _ variable: Value, _ container: Value, _ tree: Value, _ kubectl: inout KubectlSession
  ) -> String? {
    let name = variable.text("name")
    if let reference = variable.at("valueFrom", "resourceFieldRef") {
      let path = reference.text("resource").split(separator: ".", maxSplits: 1).map(String.init)
      let amount: Quantity =
        container[["resources"] + path].flatMap { try? Quantity(tree: $0) } ?? .zero
      return "\(name)=\(amount.units(of: path.last ?? "", divisor: reference["divisor"]))"
    }
    guard let path = variable.at("valueFrom", "fieldRef", "fieldPath")?.string else { return nil }
    let parts = path.split { ".['".contains($0) }
    guard parts.first == "metadata", parts.count > 1 else {
      kubectl.warn("error retrieving reference for \(name): unsupported fieldPath: \(path)")
      return nil
    }
    let key = path.split(separator: "'").dropFirst().prefix(1).map(String.init)
    return "\(name)=\(tree[["metadata", String(parts[1])] + key]?.string ?? "")"
  }

  /// Returns `NAME=VALUE` for a ConfigMap or Secret key reference, or nil if it cannot be resolved.
  private func resolved(
    _ variable: Value, _ target: Target, _ kubectl: inout KubectlSession
  ) throws(Halt) -> String? {
    let name = variable["name"]?.string ?? ""
    for (reference, plural) in [("configMapKeyRef", "configmaps"), ("secretKeyRef", "secrets")] {
      guard let keySelector = variable["valueFrom"]?[reference],
        let kind = kubectl.lookUpKind(plural)
      else { continue }
      let get = Request(
        .get, kind, namespace: target.namespace, name: keySelector["name"]?.string ?? "")
      let data = try kubectl.requireSuccess(get).tree?["data"]?[keySelector["key"]?.string ?? ""]?
        .string
      let plain =
        plural == "secrets"
        ? data.flatMap { Base64.decoded($0) }.map { $0.text } : data
      return plain.map { "\(name)=\($0)" }
    }
    return nil
  }

  private func list(
    _ tree: Value, _ target: Target, _ flags: ParsedFlags, _ kubectl: inout KubectlSession
  )
    throws(Halt)
  {
    guard let spec = PodSpecLocation.spec(target.resource) else { return }
    for part in ["containers", "initContainers"] {
      for container in tree[spec + [part]]?.array ?? [] {
        let name = container["name"]?.string ?? ""
        if !matchesContainer(name, flags) { continue }
        kubectl.print("# \(target.resource.kind) \(target.name), container \(name)")
        for variable in container["env"]?.array ?? [] {
          let resolves = flags.bool("resolve") && variable["valueFrom"] != nil
          let found =
            resolves
            ? try resolved(variable, target, &kubectl)
              ?? downward(variable, container, tree, &kubectl) : nil
          kubectl.print(found ?? EnvironmentText.line(variable))
        }
      }
    }
  }
}

/// One variable of a container as `set env --list` shows it.
enum EnvironmentText {
  static func line(_ variable: Value) -> String {
    let name = variable["name"]?.string ?? ""
    guard let source = variable["valueFrom"] else {
      return "\(name)=\(variable["value"]?.string ?? "")"
    }
    if let key = source["configMapKeyRef"] {
      return
        "# \(name) from configmap \(key["name"]?.string ?? ""), key \(key["key"]?.string ?? "")"
    }
    if let key = source["secretKeyRef"] {
      return "# \(name) from secret \(key["name"]?.string ?? ""), key \(key["key"]?.string ?? "")"
    }
    if let field = source["fieldRef"] {
      return "# \(name) from field path \(field["fieldPath"]?.string ?? "")"
    }
    let resource = source["resourceFieldRef"]
    let container = resource?["containerName"]?.string.map { $0 + "/" } ?? ""
    return "# \(name) from resource field \(container)\(resource?["resource"]?.string ?? "")"
  }
}

extension FlagSpec {
  static let overwriteByDefault = FlagSpec("overwrite", nil, .bool, default: "true")
}
