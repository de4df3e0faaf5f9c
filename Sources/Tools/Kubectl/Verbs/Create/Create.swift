import Cluster
import Flags
import Resources
import Tree

/// `kubectl create -f`.
struct Create: Verb {
  let path = ["create"]
  let flags =
    FlagSpec.files + FlagSpec.writing
    + [
      FlagSpec.saveConfig, FlagSpec.validate, FlagSpec.record, FlagSpec.labelSelector,
      FlagSpec("edit", nil, .bool), FlagSpec.raw, FlagSpec.windowsLineEndings,
    ]

  func run(_ flags: ParsedFlags, _ kubectl: inout KubectlSession) throws(Halt) -> Int32 {
    if flags.isSet("raw") { return try RawPath.send("POST", flags, &kubectl) }
    if !flags.positional.isEmpty {
      throw usageError("Unexpected args: [\(flags.positional.joined(separator: " "))]")
    }
    if !flags.hasFiles {
      throw kubectl.fail("must specify one of -f and -k")
    }
    let dryRun = try kubectl.dryRun(flags)
    var (objects, problems) = try kubectl.readManifests(flags)
    objects = try kubectl.selected(objects, flags)
    if objects.isEmpty, problems.isEmpty { throw kubectl.fail("no objects passed to create") }
    if flags.bool("edit") {
      if let halt = Problem.halt(problems) { throw halt }
      for object in objects {
        var editing = try Editing(.beforeCreation, flags, kubectl)
        var target = object.target
        target.tree = object.tree
        _ = try editing.run([target], &kubectl)
      }
      return 0
    }
    problems += try objects.map { object throws(Halt) -> Problem? in
      var tree = ChangeCause.recorded(object.tree, flags, self)
      if flags.bool("save-config") { tree = LastApplied.annotated(tree) }
      if dryRun != .client {
        let response = try kubectl.request(
          try kubectl.write(.create, object.kind, object.namespace, "", tree, flags))
        if let status = response.failure {
          return Problem.status(status).addingSource("creating", object.source)
        }
        tree = response.tree ?? tree
      }
      try kubectl.report(tree, "created", flags)
      return nil
    }.compactMap { $0 }
    if let halt = Problem.halt(problems) { throw halt }
    return 0
  }
}

extension KubectlSession {
  /// Returns the manifest objects that match `-l`.
  func selected(
    _ objects: [ManifestObject], _ flags: ParsedFlags
  ) throws(Halt) -> [ManifestObject] {
    let text = flags.string("selector")
    if text.isEmpty { return objects }
    let selector: Selector
    do throws(SelectorError) { selector = try Selector(parsing: text) } catch {
      throw fail(error.description)
    }
    return objects.filter { object in
      let labels = object.tree["metadata"]?["labels"]?.object ?? Fields()
      return selector.matches(StringMap(labels.map { ($0.key, $0.value.string ?? "") }))
    }
  }
}
