import Messages

/// The fields that a struct of the API cannot do without, by the name of its Go type; after the OpenAPI document of 1.32.
///
/// A row that begins with an API version holds for that version alone, and has the last word there.
private enum RequiredFields {
  static let all: [String: [String]] = RowFile("required-fields.txt", text: EmbeddedFiles.text)
    .read(into: [:]) { found, row in
      let words: [String] = try row.cells().map(\.text)
      guard found[words[0]] == nil else { throw row.problem("repeated struct") }
      found[words[0]] = Array(words.dropFirst())
    }
}

extension Structure {
  /// True when `explain` marks a field `-required-`.
  public func requires(_ field: FieldShape, in apiVersion: String) -> Bool {
    if let own = RequiredFields.all[apiVersion + "." + name] { return own.contains(field.name) }
    return field.required || RequiredFields.all[name]?.contains(field.name) == true
  }
}
