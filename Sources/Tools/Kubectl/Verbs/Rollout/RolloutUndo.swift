import Cluster
import Flags
import Tree

/// `kubectl rollout undo`.
struct RolloutUndo: Verb {
  let path = ["rollout", "undo"]
  let flags =
    FlagSpec.files + FlagSpec.output
    + [FlagSpec.dryRun, FlagSpec.labelSelector, FlagSpec("to-revision", nil, .int)]

  func run(_ flags: ParsedFlags, _ kubectl: inout KubectlSession) throws(Halt) -> Int32 {
    if flags.positional.isEmpty, !flags.hasFiles {
      throw kubectl.fail("required resource not specified")
    }
    _ = try kubectl.dryRun(flags)
    let (targets, problems) = try kubectl.fetched(flags.positional, flags, listsAll: true)
    for target in targets { try undo(target, flags, &kubectl) }
    if let halt = Problem.halt(problems) { throw halt }
    return 0
  }

  private func undo(
    _ target: Target, _ flags: ParsedFlags, _ kubectl: inout KubectlSession
  ) throws(Halt) {
    if kubectl.release.has(.undoWarning),
      target.record?.metadata.annotations[LastApplied.annotation] != nil
    {
      kubectl.warn(
        "Warning: resource \(target.objectName) was previously managed with 'kubectl apply'. Rolling back will not update the \(LastApplied.annotation) annotation, which may cause unexpected behavior on future 'kubectl apply' operations. Consider using 'kubectl apply' with your previous configuration file instead."
      )
    }
    let requested = Int64(flags.int("to-revision"))
    if requested < 0 {
      throw kubectl.fail("unable to find specified revision \(requested) in history")
    }
    guard let revisions = try RolloutRevisions(target, &kubectl) else {
      throw kubectl.fail(
        "no rollbacker has been implemented for \(goQuoted(target.resource.kindInGroup))")
    }
    let isDeployment = target.resource.groupResource == "deployments.apps"
    let live = revisions.workload
    guard let revision = requested == 0 ? previous(revisions) : revisions[requested] else {
      if revisions.all.isEmpty || requested == 0 {
        throw kubectl.fail(
          "no rollout history found for \(target.resource.singular) \(goQuoted(target.name))")
      }
      throw kubectl.fail("unable to find specified revision \(requested) in history")
    }
    if isDeployment, live["spec"]?["paused"] == true {
      throw kubectl.fail(
        "you cannot rollback a paused deployment; resume it first with 'kubectl rollout resume' and try again"
      )
    }
    var template = revision.template
    if flags.dryRun == .client {
      return kubectl.print(
        "\(target.qualifiedName) \(PodTemplateText.text(template, kubectl.release)) (dry run)")
    }
    template.set("metadata", "labels", "pod-template-hash", to: nil)
    if template == live["spec"]?["template"] {
      return kubectl.print(
        "\(target.qualifiedName) skipped rollback (current template already matches revision \(revision.number))\(flags.dryRun.suffix)"
      )
    }
    var changes: [Value] = [
      ["op": "replace", "path": "/spec/template", "value": template]
    ]
    if isDeployment {
      changes.append([
        "op": "replace", "path": "/metadata/annotations",
        "value": .object(annotations(live, revision.tree)),
      ])
    }
    let apiRequest = try kubectl.patch(target, .array(changes), .json, flags)
    let response = try kubectl.request(apiRequest)
    if let status = response.failure {
      throw kubectl.fail("failed restoring revision \(requested): \(status.message)")
    }
    try kubectl.report(response.tree ?? live, "rolled back", flags)
  }

  /// The revision before the newest.
  private func previous(_ revisions: RolloutRevisions) -> RolloutRevisions.Revision? {
    revisions.all.count < 2 ? nil : revisions.all[revisions.all.count - 2]
  }

  private static let preservedAnnotations = [
    LastApplied.annotation, RolloutRevisions.annotation,
    "deployment.kubernetes.io/revision-history", "deployment.kubernetes.io/desired-replicas",
    "deployment.kubernetes.io/max-replicas", "deprecated.deployment.rollback.to",
  ]

  /// Returns the Deployment's annotations after a rollback. It keeps `preservedAnnotations` and
  /// takes the rest from the ReplicaSet.
  private func annotations(_ live: Value, _ replicaSet: Value) -> Fields {
    var found = Fields()
    for (key, value) in live["metadata"]?["annotations"]?.object ?? Fields()
    where Self.preservedAnnotations.contains(key) {
      found[key] = value
    }
    for (key, value) in replicaSet["metadata"]?["annotations"]?.object ?? Fields()
    where !Self.preservedAnnotations.contains(key) {
      found[key] = value
    }
    return found
  }
}
