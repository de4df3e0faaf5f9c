import Manifest
import Messages
import Tree

extension EmbeddedFiles {
  /// Parses a YAML file in `Data`. The tests read every file, so an error here is a build defect.
  static func document(_ path: String) -> Value {
    do { return try StrictYAML.document(text(path) ?? "").value } catch {
      preconditionFailure("\(path): \(error)")
    }
  }
}

extension Text {
  /// Reads a list that starts with the English and the Chinese text. Anything else is `.none`.
  init(row: Value?) {
    let texts: [String] = row?.array?.compactMap(\.string) ?? []
    self = texts.count < 2 ? .none : Text(texts[0], texts[1])
  }
}
