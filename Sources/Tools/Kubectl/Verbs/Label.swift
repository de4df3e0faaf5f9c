import Cluster
import Flags
import Tree

/// `kubectl label`.
struct Label: MetadataVerb {
  let path = ["label"]
  let flags =
    FlagSpec.files + FlagSpec.writing
    + [
      FlagSpec.overwrite, FlagSpec.all, FlagSpec.allNamespaces, FlagSpec.labelSelector,
      FlagSpec.fieldSelector, FlagSpec.local, FlagSpec.record, FlagSpec.resourceVersion,
      FlagSpec("list", nil, .bool),
    ]

  var noun: String { "label" }

  func change(
    _ target: Target, _ arguments: PairArguments, isAlone: Bool, _ flags: ParsedFlags,
    _ kubectl: inout KubectlSession
  ) throws(Halt) -> Problem? {
    guard let live = target.record?.tree ?? target.tree else { return nil }
    let labels = live["metadata"]?["labels"]
    let skipsWrite = flags.dryRun == .client || flags.bool("local") || flags.bool("list")
    if !skipsWrite {
      for key in arguments.removed where labels?[key] == nil {
        kubectl.print("label \(goQuoted(key)) not found.")
      }
    }
    let overwrites = flags.bool("overwrite")
    if !overwrites {
      for (key, value) in arguments.assigned {
        if let old = labels?[key]?.string, old != value {
          return .message("'\(key)' already has a value (\(old)), and --overwrite is false")
        }
      }
    }
    var desired = ChangeCause.recorded(arguments.applied(to: live, "labels"), flags, self)
    if flags.isSet("resource-version") {
      desired.set("metadata", "resourceVersion", to: .string(flags.string("resource-version")))
    }
    let operation = outcome(live, desired, overwrites)
    if flags.bool("list") {
      list(desired, target, isAlone, &kubectl)
      return nil
    }
    var shown = desired
    if !skipsWrite {
      let change = MergePatch.difference(from: live, to: desired)
      let response = try kubectl.request(try kubectl.patch(target, change, .merge, flags))
      if let status = response.failure { return .status(status) }
      shown = response.tree ?? desired
    }
    try kubectl.report(shown, operation, flags)
    return nil
  }

  /// Returns the operation to print. Real kubectl detects a removal by comparing the lengths of the
  /// objects' JSON.
  private func outcome(_ old: Value, _ new: Value, _ overwrites: Bool) -> String {
    if old == new { return "not labeled" }
    let isShorter = new.json().utf8.count < old.json().utf8.count
    return !overwrites && isShorter ? "unlabeled" : "labeled"
  }
}
