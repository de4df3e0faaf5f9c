import Cluster
import Flags
import Tree

/// `kubectl rollout history`.
struct RolloutHistory: Verb {
  let path = ["rollout", "history"]
  let flags =
    FlagSpec.files + FlagSpec.output
    + [FlagSpec.labelSelector, FlagSpec("revision", nil, .int)]

  func run(_ flags: ParsedFlags, _ kubectl: inout KubectlSession) throws(Halt) -> Int32 {
    if flags.positional.isEmpty, !flags.hasFiles {
      throw kubectl.fail("required resource not specified")
    }
    let requested = Int64(flags.int("revision"))
    if requested < 0 { throw kubectl.fail("revision must be a positive integer: \(requested)") }
    let (targets, problems) = try kubectl.fetched(flags.positional, flags, listsAll: true)
    for target in targets { try show(target, requested, flags, &kubectl) }
    if let halt = Problem.halt(problems) { throw halt }
    return 0
  }

  private func show(
    _ target: Target, _ requested: Int64, _ flags: ParsedFlags, _ kubectl: inout KubectlSession
  ) throws(Halt) {
    guard let revisions = try RolloutRevisions(target, &kubectl) else {
      throw kubectl.fail(
        "no history viewer has been implemented for \(goQuoted(target.resource.kindInGroup))")
    }
    let format = try kubectl.outputFormat(flags)
    // A `requested` of 0 means that `--revision` is not set.
    let shown: [RolloutRevisions.Revision] = revisions.all.filter {
      requested == 0 || $0.number == requested
    }
    if !format.isStandard, !shown.isEmpty {
      for revision in shown { try kubectl.printTyped(revision.tree, format, flags) }
      return
    }
    if requested == 0 {
      return kubectl.print("\(target.qualifiedName) \n\(table(revisions))")
    }
    guard let revision = revisions[requested] else {
      throw kubectl.fail("unable to find the specified revision")
    }
    var template = revision.template
    if !revision.changeCause.isEmpty {
      template.set(
        "metadata", "annotations", RolloutRevisions.causeAnnotation,
        to: .string(revision.changeCause))
    }
    kubectl.print(
      "\(target.qualifiedName) with revision #\(requested)\n\(PodTemplateText.text(template, kubectl.release))"
    )
  }

  private func table(_ revisions: RolloutRevisions) -> String {
    if revisions.all.isEmpty { return "No rollout history found." }
    var text = "REVISION  CHANGE-CAUSE\n"
    for revision in revisions.all {
      let number = String(revision.number)
      let cause = revision.changeCause.isEmpty ? "<none>" : revision.changeCause
      text += number + String(repeating: " ", count: max(0, 10 - number.count)) + cause + "\n"
    }
    return text
  }
}
