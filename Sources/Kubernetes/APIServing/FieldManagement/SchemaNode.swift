import Resources
import Tree

/// The schema at one position in an object, which decides whether server-side apply treats the
/// value there as atomic, as separate fields, or as separate list elements.
struct SchemaNode {
  let shape: Shape
  var merging = Merging.atomic
  var isAtomic = false

  /// Structs that are set as a whole (`x-kubernetes-map-type: atomic` in the API's types).
  private static let atomicStructures = [
    "LabelSelector", "ObjectReference", "LocalObjectReference", "TypedLocalObjectReference",
    "OwnerReference", "ConfigMapKeySelector", "SecretKeySelector", "ObjectFieldSelector",
    "ResourceFieldSelector", "NodeSelector", "NodeSelectorTerm", "SecretReference", "RoleRef",
    "CrossVersionObjectReference",
  ]

  /// The root of a kind: its metadata and its own fields.
  static func root(of type: any KindType) -> SchemaNode {
    let structure = type.structure
    let metadata = FieldShape("metadata", Metadata.shape)
    return SchemaNode(shape: .inline(structure.name, [metadata] + structure.fields))
  }

  init(shape: Shape, merging: Merging = .atomic, isAtomic: Bool = false) {
    self.shape = shape
    self.merging = merging
    self.isAtomic = isAtomic
  }

  private init(_ field: FieldShape, in owner: String) {
    self.init(shape: field.shape, merging: field.merging)
    let isSelector = field.name == "nodeSelector" || field.name == "selector"
    if case .map = field.shape, isSelector { isAtomic = true }
    if let structure = field.shape.structure {
      isAtomic = SchemaNode.atomicStructures.contains(structure.name)
    }
  }

  /// The schema of a member. Nil if the value here is atomic or is not an object.
  func member(_ name: String) -> SchemaNode? {
    if isAtomic { return nil }
    switch shape {
    case .structure(let make):
      let structure = make()
      return structure[name].map { SchemaNode($0, in: structure.name) } ?? SchemaNode(shape: .any)
    case .map(let inner): return SchemaNode(shape: inner)
    case .any: return SchemaNode(shape: .any)
    default: return nil
    }
  }

  /// True if the name is a declared struct field rather than a map key. Setting fields below a
  /// struct field does not make the manager own the struct field itself.
  func isNamed(_ name: String) -> Bool {
    if case .structure(let make) = shape { return make()[name] != nil }
    return false
  }

  var hasMembers: Bool { !isAtomic && member("") != nil }

  /// The schema of a list's elements. Nil unless they are merged individually.
  var element: SchemaNode? {
    guard case .list(let inner) = shape, merging != .atomic, merging != .retainKeys else {
      return nil
    }
    let isAtomic = inner.structure.map { SchemaNode.atomicStructures.contains($0.name) } ?? false
    return SchemaNode(shape: inner, isAtomic: isAtomic)
  }

  /// The `FieldStep` that identifies an element of this list.
  func step(to element: Value) -> String {
    guard case .byKey(let keys, _) = merging else { return FieldStep.value(element) }
    var found = Fields()
    for key in keys {
      // `protocol` is the only list key that has a default.
      found[key] = element[key] ?? (key == "protocol" ? "TCP" : nil)
    }
    return FieldStep.key(found)
  }
}
