import Cluster
import Flags
import Tree

/// `kubectl apply view-last-applied`.
struct ViewLastApplied: Verb {
  let path = ["apply", "view-last-applied"]
  let flags =
    FlagSpec.files
    + [FlagSpec.labelSelector, FlagSpec.all, FlagSpec("output", "o", default: "yaml")]

  func run(_ flags: ParsedFlags, _ kubectl: inout KubectlSession) throws(Halt) -> Int32 {
    let format = flags.string("output")
    let (targets, problems) = try kubectl.fetched(flags.positional, flags)
    if let halt = Problem.halt(problems) { throw halt }
    for target in targets {
      // Real kubectl builds an error for an object without the annotation, but never returns it.
      guard let tree = target.record?.tree, let value = LastApplied.value(of: tree) else {
        return 0
      }
      guard ["yaml", "json"].contains(format) else {
        throw usageError(
          "Unexpected -o output mode: \(format), the flag 'output' must be one of yaml|json")
      }
      if format == "json" {
        kubectl.print(value.indentedJSON(by: 2))
      } else {
        kubectl.write(value.yaml())
      }
    }
    return 0
  }
}

/// `kubectl apply set-last-applied`.
struct SetLastApplied: Verb {
  let path = ["apply", "set-last-applied"]
  let flags =
    FlagSpec.files.filter { $0.name == "filename" } + FlagSpec.output
    + [FlagSpec.dryRun, FlagSpec("create-annotation", nil, .bool)]

  func run(_ flags: ParsedFlags, _ kubectl: inout KubectlSession) throws(Halt) -> Int32 {
    if !flags.hasFiles { throw kubectl.fail(TargetQuery.missing) }
    for object in try kubectl.manifests(flags) {
      let response = try kubectl.request(object.target.request(.get))
      if let status = response.failure { throw kubectl.fail(status) }
      guard let live = response.tree else { continue }
      if LastApplied.text(of: live) == nil, !flags.bool("create-annotation") {
        throw kubectl.fail(
          "no last-applied-configuration annotation found on resource: \(object.name), to create the annotation, run the command with --create-annotation"
        )
      }
      let text = object.tree.json() + "\n"
      if LastApplied.text(of: live) == text {
        kubectl.print("set-last-applied \(object.name): no changes required.")
        continue
      }
      var tree = live
      let patch: Value = ["metadata": ["annotations": [LastApplied.annotation: .string(text)]]]
      if flags.dryRun != .client {
        let apiRequest = try kubectl.patch(object.target, patch, .merge, flags)
        tree = try kubectl.requireSuccess(apiRequest).tree ?? live
      }
      try kubectl.report(tree, "configured", flags)
    }
    return 0
  }
}
