import Cluster
import Flags
import Tree

/// `kubectl apply`.
struct Apply: Verb {
  let path = ["apply"]
  let flags =
    FlagSpec.files + FlagSpec.output
    + [
      FlagSpec.dryRun, FlagSpec.validate, FlagSpec.record, FlagSpec.labelSelector, FlagSpec.all,
      FlagSpec("field-manager", default: ""), FlagSpec("server-side", nil, .bool),
      FlagSpec("force-conflicts", nil, .bool), FlagSpec("overwrite", nil, .bool, default: "true"),
      FlagSpec("prune", nil, .bool), FlagSpec("prune-allowlist", nil, .stringArray),
      FlagSpec("force", nil, .bool), FlagSpec("grace-period", nil, .int, default: "-1"),
      FlagSpec("cascade", default: "background", noOptionDefault: "background"),
      FlagSpec("timeout", nil, .duration), FlagSpec("wait", nil, .bool),
      FlagSpec("openapi-patch", nil, .bool, default: "true"), FlagSpec.subresource,
    ]

  func run(_ flags: ParsedFlags, _ kubectl: inout KubectlSession) throws(Halt) -> Int32 {
    if !flags.hasFiles {
      if !flags.positional.isEmpty {
        throw usageError("Unexpected args: [\(flags.positional.joined(separator: " "))]")
      }
      throw kubectl.fail("must specify one of -f and -k")
    }
    if !flags.positional.isEmpty {
      throw usageError("Unexpected args: [\(flags.positional.joined(separator: " "))]")
    }
    try check(flags, &kubectl)
    if !flags.isSet("field-manager") {
      kubectl.manager = flags.bool("server-side") ? "kubectl" : "kubectl-client-side-apply"
    }
    var (objects, problems) = try kubectl.readManifests(flags)
    objects = try kubectl.selected(objects, flags)
    if objects.isEmpty, problems.isEmpty { throw kubectl.fail("no objects passed to apply") }
    var applied: [Value] = []
    let isAlone = objects.count == 1
    let outcomes = try objects.map { object throws(Halt) -> Outcome in
      var object = object
      object.tree = ChangeCause.recorded(object.tree, flags, self)
      let outcome =
        flags.bool("server-side")
        ? try applyByServer(object, flags, &kubectl) : try applyByClient(object, flags, &kubectl)
      if case .done(let tree, let operation) = outcome,
        try kubectl.outputFormat(flags).isStandard || isAlone
      {
        try kubectl.report(tree, operation, flags)
      }
      return outcome
    }
    for outcome in outcomes {
      switch outcome {
      case .done(let tree, _): applied.append(tree)
      case .failed(let problem): problems.append(problem)
      }
    }
    let format = try kubectl.outputFormat(flags)
    if !format.isStandard, objects.count > 1 { try kubectl.printObjects(applied, format, flags) }
    if let halt = Problem.halt(problems) { throw halt }
    if flags.bool("prune") { try Pruning(applied, flags).run(flags, &kubectl) }
    return 0
  }

  private func check(_ flags: ParsedFlags, _ kubectl: inout KubectlSession) throws(Halt) {
    let dryRun = try kubectl.dryRun(flags)
    _ = try kubectl.fieldValidation(flags)
    if flags.isSet("filename"), flags.isSet("kustomize") {
      throw kubectl.fail("only one of -f or -k can be specified")
    }
    let isServerSide = flags.bool("server-side")
    if flags.bool("force-conflicts"), !isServerSide {
      throw kubectl.fail("--force-conflicts only works with --server-side")
    }
    if flags.isSet("subresource"), !isServerSide {
      throw kubectl.fail("--subresource can only be specified for --server-side")
    }
    if dryRun == .client, isServerSide {
      throw kubectl.fail(
        "--dry-run=client doesn't work with --server-side (did you mean --dry-run=server instead?)")
    }
    if flags.bool("force"), isServerSide {
      throw kubectl.fail("--force cannot be used with --server-side")
    }
    if flags.bool("force"), dryRun == .server {
      throw kubectl.fail("--dry-run=server cannot be used with --force")
    }
    if flags.bool("all"), !flags.string("selector").isEmpty {
      throw kubectl.fail("cannot set --all and --selector at the same time")
    }
    if flags.bool("prune"), !flags.bool("all"), flags.string("selector").isEmpty {
      throw kubectl.fail(
        "all resources selected for prune without explicitly passing --all. To prune all resources, pass the --all flag. If you did not mean to prune all resources, specify a label selector"
      )
    }
  }

  /// The result of applying one object.
  enum Outcome: Sendable {
    /// The resulting object, and the operation to print, such as `configured`.
    case done(Value, String)
    case failed(Problem)
  }
}

extension ManifestObject {
  /// Identifies the object in error messages (`resource.Info.String`).
  var information: String {
    let group = "\(resource.group)/\(resource.version)"
    return """
      Resource: "\(group), Resource=\(resource.plural)", GroupVersionKind: "\(group), Kind=\(resource.kind)"
      Name: \(goQuoted(name)), Namespace: \(goQuoted(namespace))
      """
  }

  var target: Target {
    var target = Target(kind, resource, namespace, name)
    target.source = source
    return target
  }
}
