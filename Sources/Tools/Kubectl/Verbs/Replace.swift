import Cluster
import Flags
import Tree

/// `kubectl replace`.
struct Replace: Verb {
  let path = ["replace"]
  let flags =
    FlagSpec.files + FlagSpec.writing + DeletionOptions.flags.filter { $0.name != "now" }
    + [FlagSpec.saveConfig, FlagSpec.validate, FlagSpec.raw, FlagSpec.subresource]

  func run(_ flags: ParsedFlags, _ kubectl: inout KubectlSession) throws(Halt) -> Int32 {
    if flags.isSet("raw") { return try RawPath.send("PUT", flags, &kubectl) }
    if !flags.hasFiles {
      throw kubectl.fail("must specify one of -f and -k")
    }
    if flags.int("grace-period") >= 0, !flags.bool("force") {
      throw kubectl.fail("--grace-period must have --force specified")
    }
    if flags.duration("timeout").nanoseconds != 0, !flags.bool("force") {
      throw kubectl.fail("--timeout must have --force specified")
    }
    let dryRun = try kubectl.dryRun(flags)
    let read = try kubectl.readManifests(flags)
    var problems = read.problems
    if read.objects.isEmpty, problems.isEmpty {
      throw kubectl.fail("no objects passed to replace")
    }
    if flags.bool("force") {
      if dryRun != .none { throw kubectl.fail("--dry-run can not be used when --force is set") }
      problems += try recreate(read.objects, flags, &kubectl)
    } else {
      problems += try read.objects.map { object throws(Halt) in
        try replace(object, flags, &kubectl)
      }.compactMap { $0 }
    }
    if let halt = Problem.halt(problems) { throw halt }
    return 0
  }

  private func replace(
    _ object: ManifestObject, _ flags: ParsedFlags, _ kubectl: inout KubectlSession
  ) throws(Halt) -> Problem? {
    var tree = object.tree
    let isAnnotated = LastApplied.text(of: tree) != nil
    if flags.bool("save-config") || isAnnotated { tree = LastApplied.annotated(tree) }
    if flags.dryRun == .client {
      try kubectl.report(tree, "replaced", flags)
      return nil
    }
    var apiRequest = try kubectl.write(
      .update, object.kind, object.namespace, object.name, tree, flags)
    apiRequest.subresource = flags.string("subresource")
    let response = try kubectl.request(apiRequest)
    if let status = response.failure {
      return Problem.status(status).addingSource("replacing", object.source)
    }
    try kubectl.report(response.tree ?? tree, "replaced", flags)
    return nil
  }

  /// Implements `--force`: deletes all the objects, waits until they are gone, and creates them
  /// again.
  private func recreate(
    _ objects: [ManifestObject], _ flags: ParsedFlags, _ kubectl: inout KubectlSession
  ) throws(Halt) -> [Problem] {
    var options = try DeletionOptions(flags, kubectl)
    if flags.int("grace-period") < 0 { options.gracePeriod = nil }
    if flags.int("grace-period") == 0 { options.gracePeriod = 1 }
    var terminating: [(target: Target, uid: String)] = []
    for object in objects {
      let response = try kubectl.request(options.request(object.target))
      if let status = response.failure {
        if status.code == 404 { continue }
        throw Problem.status(status).addingSource("deleting", object.source).halt
      }
      kubectl.print(
        flags.string("output") == "name"
          ? object.target.qualifiedName
          : "\(object.target.quotedName) deleted\(kubectl.deletionSuffix(of: object.target))")
      terminating.append((object.target, response.record?.uid ?? ""))
    }
    let deadline = kubectl.deadline(options.timeout)
    for (target, uid) in terminating {
      if !(try kubectl.waitUntilGone(target, uid: uid, until: deadline)) {
        throw kubectl.fail("timed out waiting for the condition")
      }
    }
    var problems: [Problem] = []
    for object in objects {
      var tree = object.tree
      if flags.bool("save-config") { tree = LastApplied.annotated(tree) }
      let apiRequest = try kubectl.write(.create, object.kind, object.namespace, "", tree, flags)
      let response = try kubectl.request(apiRequest)
      if let status = response.failure {
        problems.append(.status(status))
        continue
      }
      try kubectl.report(response.tree ?? tree, "replaced", flags)
    }
    return problems
  }
}
