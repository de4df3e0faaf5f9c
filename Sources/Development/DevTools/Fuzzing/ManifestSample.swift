import Manifest
import Resources
import Tree

/// A valid object from `Data/samples.yaml`, with every field that its schema allows.
struct ManifestSample: Sendable {
  struct Field: Sendable {
    let path: [Extremes.Step]
    let shape: Shape
    /// The sample's own value.
    let value: Value?
    /// True if the sample has the struct or map that holds the field, so that setting it needs no other field.
    let hasParent: Bool
  }

  static let all: [ManifestSample] = {
    guard let manifest = try? Manifest(yamlFile: EmbeddedFiles["samples.yaml"]),
      let items = manifest.documents.first?.value["items"]?.array
    else { preconditionFailure("samples.yaml has no items") }
    return items.map { ManifestSample($0) }
  }()

  let tree: Value
  let type: any KindType
  private(set) var fields: [Field] = []

  /// The object's name as a kubectl argument, such as `deployments/web`.
  var name: String { type.resource.plural + "/" + (tree["metadata"]?["name"]?.string ?? "") }

  private init(_ tree: Value) {
    guard let type = Catalog.builtIn.first(where: { $0.resource.kind == tree["kind"]?.string })
    else { preconditionFailure("samples.yaml has an unknown kind") }
    self.tree = tree
    self.type = type
    precondition(isValid(tree), "samples.yaml has an invalid object")
    collect(.structure { type.structure }, at: [], tree, hasParent: true)
    if let annotations = tree["metadata"]?["annotations"] {
      collect(
        .map(.string), at: [.key("metadata"), .key("annotations")], annotations, hasParent: true)
    }
  }

  /// True if a variant passes the validation of its kind. Admission can still refuse it.
  func isValid(_ variant: Value) -> Bool {
    guard let record = try? type.decode(variant) else { return false }
    var errors = FieldErrors()
    type.validate(type.preparedForCreate(type.withDefaults(record)), &errors)
    // Only newer releases check a StatefulSet's template, so its kind does not.
    if record is Object<StatefulSet>,
      let pod = try? Typed<Pod>().decode(variant["spec"]?["template"] ?? .emptyObject)
    {
      Typed<Pod>().validate(Typed<Pod>().withDefaults(pod), &errors)
    }
    return errors.isEmpty
  }

  private mutating func collect(
    _ shape: Shape, at path: [Extremes.Step], _ value: Value?, hasParent: Bool
  ) {
    // Limit the depth of absent fields, because schemas can be recursive.
    guard value != nil || path.count < 11 else { return }
    let leaf = Field(path: path, shape: shape, value: value, hasParent: hasParent)
    let present: [String] = value?.object?.names ?? []
    switch shape {
    case .structure(let make):
      let structure: Structure = make()
      let listed: [String] = structure.fields.map(\.name)
      // `structure.fields` omits the fields of newer releases, which can only be looked up by name.
      for name in listed + present.filter({ !listed.contains($0) }) {
        guard let field = structure[name] else { continue }
        collect(field.shape, at: path + [.key(name)], value?[name], hasParent: value != nil)
      }
    case .map(let inner):
      for name in present.isEmpty ? ["memory"] : present {
        collect(inner, at: path + [.key(name)], value?[name], hasParent: hasParent)
      }
    case .list(let inner):
      fields.append(leaf)
      for index in 0..<max(1, value?.array?.count ?? 0) {
        collect(inner, at: path + [.index(index)], value?[index], hasParent: hasParent)
      }
    default: fields.append(leaf)
    }
  }
}
