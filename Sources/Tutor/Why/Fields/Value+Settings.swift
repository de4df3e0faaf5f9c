import Cluster
import Resources
import Tree

extension Value {
  var isScalar: Bool { object == nil && array == nil && !isNull }

  /// The value on one line, without quotes.
  var plainText: String {
    if let object {
      return "{" + object.map { "\($0.key): \($0.value.plainText)" }.joined(separator: ", ") + "}"
    }
    if let array { return "[" + array.map(\.plainText).joined(separator: ", ") + "]" }
    return string ?? json()
  }

  /// The scalar fields that a user can set: labels, annotations, and everything outside
  /// `apiVersion`, `kind`, `metadata` and `status`.
  var settings: [FieldPath.Field] {
    var tree: Value = self
    for name in ["apiVersion", "kind", "status", "metadata"] { tree[name] = nil }
    for name in ["labels", "annotations"] {
      tree.set("metadata", name, to: self[["metadata", name]])
    }
    tree.set("metadata", "annotations", "kubectl.kubernetes.io/last-applied-configuration", to: nil)
    return FieldPath.fields(of: tree).filter(\.value.isScalar)
  }

  /// A manifest in the form that is stored: a Secret's `stringData` becomes `data`.
  var withEncodedData: Value {
    var tree: Value = self
    tree["stringData"] = nil
    for (key, value) in self["stringData"]?.object ?? Fields() {
      tree.set("data", key, to: .string(Base64.encoded(Array(value.plainText.utf8))))
    }
    return tree
  }

  /// True if two manifests have the same kind and name.
  func definesSameName(as other: Value) -> Bool {
    self["kind"] == other["kind"] && self[["metadata", "name"]] == other[["metadata", "name"]]
  }
}

extension FieldPath {
  /// The shortest end of the path that identifies the field to a reader, such as `image` or
  /// `limits.cpu`. For an environment variable's value, it is the variable's name.
  var label: String {
    if names.suffix(2) == ["env", "value"], case .item(_, _, let name)? = steps.dropLast().last {
      return name.plainText
    }
    let plain: [String] = ["spec", "metadata", "containers", "initContainers", "ports", "rules"]
    let needsParent: Bool = !plain.contains(names.dropLast().last ?? "spec")
    return names.suffix(needsParent ? 2 : 1).joined(separator: ".")
  }

  /// Returns a label such as `image: nginx`. The value is omitted if it is long or in a Secret.
  func label(with value: Value?, in resource: Resource) -> String {
    guard let text = value?.plainText, resource !== Secret.resource, text.count <= 72,
      !text.contains(where: \.isNewline)
    else { return label }
    // The label of a variable's value has the variable's name.
    let variable: String = names.contains("env") && names.last == "value" ? label : ""
    return label + ": " + (text.isEmpty ? "\"\"" : text.concealed(asValueOf: variable))
  }

  /// True if `stored` is how the API server stores the manifest value `written`: zero values are
  /// omitted, and quantities are compared by amount.
  func stores(_ written: Value?, as stored: Value?) -> Bool {
    guard let written, written != stored else { return written == stored }
    guard let stored else { return [.bool(false), .int(0), .string("")].contains(written) }
    let amounts: Set<String> = ["resources", "limits", "hard", "capacity", "sizeLimit", "target"]
    guard names.contains(where: amounts.contains), let left = try? Quantity(decoding: written),
      let right = try? Quantity(decoding: stored)
    else { return false }
    return !(left < right) && !(right < left)
  }
}
