import Cluster
import Flags
import Simulation
import Tree

extension KubectlSession {
  /// Returns the ` from NAME namespace` suffix that newer releases print after `deleted`.
  func deletionSuffix(of target: Target) -> String {
    release.has(.deletedFromNamespace) && target.resource.isNamespaced
      ? " from \(target.namespace) namespace" : ""
  }
}

/// `kubectl delete`.
struct Delete: Verb {
  let path = ["delete"]
  let flags =
    FlagSpec.files + DeletionOptions.flags
    + [
      FlagSpec.labelSelector, FlagSpec.fieldSelector, FlagSpec.all, FlagSpec.allNamespaces,
      FlagSpec.dryRun, FlagSpec("output", "o"), FlagSpec.raw, FlagSpec("interactive", "i", .bool),
      FlagSpec("ignore-not-found", nil, .bool),
    ]

  func run(_ flags: ParsedFlags, _ kubectl: inout KubectlSession) throws(Halt) -> Int32 {
    if flags.isSet("raw") { return try RawPath.send("DELETE", flags, &kubectl) }
    let options = try DeletionOptions(flags, kubectl)
    if options.isForced, options.gracePeriod ?? 0 > 0 {
      throw kubectl.fail("--force and --grace-period greater than 0 cannot be specified together")
    }
    let dryRun = try kubectl.dryRun(flags)
    let isName = flags.string("output") == "name"
    if !isName, !flags.string("output").isEmpty {
      throw kubectl.fail(
        "unexpected -o output mode: \(flags.string("output")). We only support '-o name'")
    }
    if flags.bool("all"), !flags.string("field-selector").isEmpty {
      throw kubectl.fail("cannot set --all and --field-selector at the same time")
    }
    var ignoresNotFound = flags.bool("ignore-not-found")
    if flags.bool("all"), !flags.isSet("ignore-not-found") { ignoresNotFound = true }
    if !flags.string("selector").isEmpty || !flags.string("field-selector").isEmpty {
      ignoresNotFound = ignoresNotFound || !flags.isSet("ignore-not-found")
    }
    options.warn(flags, &kubectl)
    let targets = try kubectl.targets(flags.positional, flags)
    if targets.isEmpty {
      kubectl.print("No resources found")
      return 0
    }
    if kubectl.isNamespaceSet, targets.contains(where: { !$0.resource.isNamespaced }) {
      kubectl.warn(
        "Warning: deleting cluster-scoped resources, not scoped to the provided namespace")
    }
    if flags.bool("interactive"), try !isConfirmed(targets, &kubectl) { return 0 }
    let deletions = try targets.map { target throws(Halt) -> Deletion in
      var uid = target.record?.uid ?? ""
      // A client-side dry run does not even check that a named object exists.
      if dryRun != .client {
        let response = try kubectl.request(
          options.request(target, isDryRun: dryRun == .server))
        if let status = response.failure { return .refused(status) }
        uid = response.record?.uid ?? uid
      }
      report(target, options, dryRun, isName: isName, &kubectl)
      return .begun(uid: uid)
    }
    var problems: [Problem] = []
    var terminating: [(target: Target, uid: String)] = []
    for (target, deletion) in zip(targets, deletions) {
      switch deletion {
      case .begun(let uid): terminating.append((target, uid))
      case .refused(let status):
        if status.code != 404 || !ignoresNotFound { problems.append(problem(status, target)) }
      }
    }
    if options.waits, dryRun == .none { try wait(terminating, options, &kubectl) }
    if let halt = Problem.halt(problems) { throw halt }
    return 0
  }

  /// The outcome of one object's deletion.
  private enum Deletion: Sendable {
    case begun(uid: String)
    case refused(Status)
  }

  /// Prompts for confirmation. Only the first letter of the answer counts.
  private func isConfirmed(
    _ targets: [Target], _ kubectl: inout KubectlSession
  ) throws(Halt) -> Bool {
    kubectl.print("You are about to delete the following \(targets.count) resource(s):")
    for target in targets { kubectl.print(target.qualifiedName) }
    let question =
      "Do you want to continue? (y/\(kubectl.release.has(.deletePromptDefault) ? "N" : "n")): "
    // On a terminal, the question is shown as the line editor's prompt.
    let usesPrompt = kubectl.input.isEmpty && kubectl.system.context.isTerminal
    if !usesPrompt { kubectl.write(question) }
    var answer = kubectl.input.text
    if answer.isEmpty {
      answer = try kubectl.system.readLine(prompt: usesPrompt ? question : "") ?? ""
    }
    if ["y", "Y"].contains(answer.first) { return true }
    kubectl.print("deletion is cancelled")
    return false
  }

  private func problem(_ status: Status, _ target: Target) -> Problem {
    let problem = Problem.status(status)
    return target.source.isEmpty ? problem : problem.addingSource("deleting", target.source)
  }

  private func report(
    _ target: Target, _ options: DeletionOptions, _ dryRun: DryRun, isName: Bool,
    _ kubectl: inout KubectlSession
  ) {
    if isName { return kubectl.print(target.qualifiedName) }
    let operation = options.gracePeriod == 0 ? "force deleted" : "deleted"
    kubectl.print(
      "\(target.quotedName) \(operation)\(kubectl.deletionSuffix(of: target))\(dryRun.suffix)")
  }

  private func wait(
    _ terminating: [(target: Target, uid: String)], _ options: DeletionOptions,
    _ kubectl: inout KubectlSession
  ) throws(Halt) {
    let deadline = kubectl.deadline(options.timeout)
    for deletion in terminating {
      guard try kubectl.waitUntilGone(deletion.target, uid: deletion.uid, until: deadline) else {
        kubectl.system.explain(blockedBy: deletion.target.subject)
        throw kubectl.fail("timed out waiting for the condition on \(deletion.target.objectName)")
      }
    }
  }
}
