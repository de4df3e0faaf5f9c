import Cluster
import Flags
import Tree

/// `kubectl annotate`.
struct Annotate: MetadataVerb {
  let path = ["annotate"]
  let flags =
    FlagSpec.files + FlagSpec.writing
    + [
      FlagSpec.overwrite, FlagSpec.all, FlagSpec.allNamespaces, FlagSpec.labelSelector,
      FlagSpec.fieldSelector, FlagSpec.local, FlagSpec.record, FlagSpec.resourceVersion,
      FlagSpec("list", nil, .bool),
    ]

  var noun: String { "annotation" }

  func change(
    _ target: Target, _ arguments: PairArguments, isAlone: Bool, _ flags: ParsedFlags,
    _ kubectl: inout KubectlSession
  ) throws(Halt) -> Problem? {
    guard let live = target.record?.tree ?? target.tree else { return nil }
    if flags.bool("list") {
      list(live, target, isAlone, &kubectl)
      return nil
    }
    let annotations = live["metadata"]?["annotations"]
    if !flags.bool("overwrite") {
      let clashes = arguments.assigned.compactMap { key, value -> String? in
        guard let old = annotations?[key]?.string, old != value else { return nil }
        return "'\(key)' already has a value (\(old))"
      }
      if !clashes.isEmpty {
        return .message(
          "--overwrite is false but found the following declared annotation(s): \(clashes.joined(separator: "; "))"
        )
      }
    }
    var desired = ChangeCause.recorded(arguments.applied(to: live, "annotations"), flags, self)
    if flags.isSet("resource-version") {
      desired.set("metadata", "resourceVersion", to: .string(flags.string("resource-version")))
    }
    if flags.dryRun != .client, !flags.bool("local") {
      let change = MergePatch.difference(from: live, to: desired)
      let response = try kubectl.request(try kubectl.patch(target, change, .merge, flags))
      if let status = response.failure { return .status(status) }
      desired = response.tree ?? desired
    }
    try kubectl.report(desired, "annotated", flags)
    return nil
  }
}
