import Tree

/// The first field in which two pod templates differ.
struct TemplateDifference {
  let path: String
  let old: Value
  let new: Value

  /// Finds the first differing leaf, visiting keys in sorted order and ignoring
  /// `pod-template-hash`.
  ///
  /// - Parameter ignoresExtras: true to skip fields that only `old` has, such as those that
  ///   admission adds to a pod.
  static func first(_ old: Value, _ new: Value, at path: String = "", ignoresExtras: Bool = false)
    -> TemplateDifference?
  {
    if old == new || ignoresExtras && new.isNull { return nil }
    var parts: [(path: String, old: Value?, new: Value?)] = []
    if old.object != nil || new.object != nil {
      let names = Set<String>((old.object?.names ?? []) + (new.object?.names ?? [])).subtracting([
        "pod-template-hash"
      ])
      parts = names.sorted().map { (path.isEmpty ? $0 : path + "." + $0, old[$0], new[$0]) }
    } else if old.array != nil || new.array != nil {
      let left: [Value] = old.array ?? []
      let right: [Value] = new.array ?? []
      parts = (0..<max(left.count, right.count)).map {
        ("\(path)[\($0)]", left.dropFirst($0).first, right.dropFirst($0).first)
      }
    } else {
      return TemplateDifference(path: path, old: old, new: new)
    }
    for part in parts {
      if let found = first(
        part.old ?? .null, part.new ?? .null, at: part.path, ignoresExtras: ignoresExtras)
      {
        return found
      }
    }
    return nil
  }

  var oldText: String { Self.text(old) }
  var newText: String { Self.text(new) }

  /// A short description, such as `image: nginx:1.26 -> nginx:1.27`.
  var text: String {
    let field: Substring = path.trimmingPrefix("metadata.").trimmingPrefix("spec.").trimmingPrefix(
      "containers[0].")
    return "\(field): " + (old.isNull ? "" : oldText + " -> ") + newText
  }

  private static func text(_ value: Value) -> String {
    value.isNull ? "-" : String((value.string ?? value.yaml()).prefix { !$0.isNewline }.prefix(60))
  }
}
