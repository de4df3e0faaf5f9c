import Resources
import Tree

/// The annotation in which `apply` stores the last applied configuration.
package enum LastApplied {
  package static let annotation = "kubectl.kubernetes.io/last-applied-configuration"

  /// Returns the object without the annotation.
  package static func withoutAnnotation(_ tree: Value) -> Value {
    var bare = tree
    var annotations = tree["metadata"]?["annotations"]?.object ?? Fields()
    annotations[annotation] = nil
    bare.set("metadata", "annotations", to: .object(annotations))
    return bare
  }

  /// Returns the object with its own JSON in the annotation (`util.GetModifiedConfiguration`).
  package static func annotated(_ tree: Value) -> Value {
    var bare = withoutAnnotation(tree)
    bare.set("metadata", "annotations", annotation, to: .string(bare.json() + "\n"))
    return bare
  }

  /// Like `annotated`, but with fields in Go struct order, for an object generated from flags.
  package static func saved(_ tree: Value, _ kind: (any KindType)?) -> Value {
    var result = tree
    let text = DeclaredOrder.json(tree, kind)
    result.set("metadata", "annotations", annotation, to: .string(text + "\n"))
    return result
  }

  /// The last-applied configuration as text; nil when `apply` was never used.
  package static func text(of tree: Value) -> String? {
    tree["metadata"]?["annotations"]?[annotation]?.string
  }

  package static func value(of tree: Value) -> Value? {
    text(of: tree).flatMap { try? Value(json: $0) }
  }
}
