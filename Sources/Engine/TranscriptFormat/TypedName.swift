import Tree

/// A generated name in an input, with what identifies its object on an engine that generates other names.
package struct TypedName: Hashable, Sendable {
  package let name: String
  /// Empty if no object had the name.
  package var kind: String = ""
  package var namespace: String = ""
  /// The object's position among those whose names have the same shape, the oldest first.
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
