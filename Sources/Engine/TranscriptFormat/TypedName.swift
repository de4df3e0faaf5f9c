import Tree

/// A generated name in an input, such as a pod's. The other fields identify the object in a replay
/// on an engine that generates different names.
package struct TypedName: Hashable, Sendable {
  package let name: String
  /// Empty if no object had the name.
  package var kind: String = ""
  package var namespace: String = ""
  /// The object's index among the objects whose names have the same `NameShape`, oldest first.
  package var index: Int = 0

  package init(name: String) { self.name = name }

  var tree: Value {
    [
      "name": .string(name), "kind": .string(kind), "namespace": .string(namespace),
      "index": .int(Int64(index)),
    ]
  }

  init(_ tree: Value) {
    name = tree["name"]?.string ?? ""
    kind = tree["kind"]?.string ?? ""
    namespace = tree["namespace"]?.string ?? ""
    index = Int(max(0, tree["index"]?.int ?? 0))
  }
}
