import Cluster
import Flags
import Tree

/// The annotation in which `--record` stores the command line (`genericclioptions.Recorder`).
enum ChangeCause {
  static let annotation = "kubernetes.io/change-cause"

  /// Returns the object with the annotation added if `--record` is set.
  static func recorded(_ tree: Value, _ flags: ParsedFlags, _ verb: any Verb) -> Value {
    guard flags.isKnown("record"), flags.bool("record") else { return tree }
    var tree = tree
    tree.set("metadata", "annotations", annotation, to: .string(line(flags, verb)))
    return tree
  }

  /// Rebuilds the command line from the command, its arguments and the flags that were set.
  private static func line(_ flags: ParsedFlags, _ verb: any Verb) -> String {
    let flagArguments = flags.order.map { "--\($0)=\(flags.string($0))" }
    return ([verb.title] + flags.positional + flagArguments).joined(separator: " ")
  }
}

extension KubectlSession {
  /// Adds the change-cause annotation in a separate patch, for a write that could not include it.
  mutating func record(_ tree: Value, _ target: Target, _ flags: ParsedFlags) throws(Halt) {
    let recorded = ChangeCause.recorded(tree, flags, verb)
    if recorded == tree { return }
    let change = MergePatch.difference(from: tree, to: recorded)
    _ = try requireSuccess(try patch(target, change, .merge, flags))
  }
}
