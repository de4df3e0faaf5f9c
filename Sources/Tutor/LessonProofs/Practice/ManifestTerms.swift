import Judging
import Manifest
import Tree

/// The kinds and field names that command lines spell out in manifests and patches. It reads
/// here-documents and single-quoted arguments, but not edits with tools such as sed.
///
/// `kubestep check` uses it to verify that an exam's solution needs only fields that are taught.
struct ManifestTerms {
  /// The fields whose keys are chosen by the user, and so are not field names.
  private static let maps: Set<String> = [
    "labels", "annotations", "matchLabels", "nodeSelector", "selector", "data", "stringData",
    "parameters", "properties", "pairs", "commonLabels",
  ]

  private(set) var names: Set<String> = []

  init(in lines: [String]) {
    for line in lines {
      let rows: [Substring] = line.split(separator: "\n")
      if rows.first?.contains("<<") == true {
        add(documents: rows.dropFirst().dropLast().joined(separator: "\n"), isPatch: false)
        continue
      }
      let pieces: [Substring] = line.split(separator: "'", omittingEmptySubsequences: false)
      let isPatch: Bool = line.contains(" patch ") || line.contains("--overrides")
      // After splitting at single quotes, the odd pieces are the quoted ones.
      for index in stride(from: 1, to: pieces.count, by: 2) {
        let text = String(pieces[index])
        add(documents: isPatch ? text : text.replacing("\\n", with: "\n"), isPatch: isPatch)
      }
    }
  }

  private mutating func add(documents text: String, isPatch: Bool) {
    for document in ((try? ComposeYAML.documents(in: text)) ?? []) {
      let group: Substring = document.text("apiVersion").prefix { $0 != "/" }
      // A custom resource is described by its own definition.
      guard isPatch || document["kind"] != nil, !group.contains(".") || group.hasSuffix(".k8s.io")
      else { continue }
      if let kind = document["kind"]?.string { names.insert(kind) }
      for part in document.array ?? [document] {
        // An operation of a JSON patch names its fields in a path.
        let path: [Substring] = part["op"] == nil ? [] : part.text("path").split(separator: "/")
        let value: Value = part["op"] == nil ? part : part["value"] ?? .null
        // Nest the value under its path, so that it reads like a merge patch.
        add(path.reversed().reduce(value) { .object(Fields([(String($1), $0)])) }, under: "")
      }
    }
  }

  private mutating func add(_ value: Value, under parent: String) {
    for item in value.array ?? [] { add(item, under: parent) }
    guard let fields = value.object else { return }
    for (name, child) in zip(fields.names, fields.values) {
      let isField: Bool =
        name.first?.isLetter == true && name.allSatisfy { $0.isLetter || $0.isNumber }
      if isField, !Self.maps.contains(parent) || ["matchLabels", "matchExpressions"].contains(name)
      {
        names.insert(name)
      }
      add(child, under: name)
    }
  }
}
