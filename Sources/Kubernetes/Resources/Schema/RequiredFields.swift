import Messages

/// The required fields of each API struct, by its Go type name, from the OpenAPI document of
/// Kubernetes 1.32.
///
/// A row whose name begins with an API version applies to only that version, and overrides
/// everything else there.
private enum RequiredFields {
  static let all: [String: [String]] = RowFile("required-fields.txt", text: EmbeddedFiles.text)
    .read(into: [:]) { found, row in
      let cells: [String] = try row.cells().map(\.text)
      guard found[cells[0]] == nil else { throw row.problem("repeated struct") }
      found[cells[0]] = Array(cells.dropFirst())
    }
}

extension Structure {
  /// True when `explain` marks a field `-required-`.
  public func requires(_ field: FieldShape, in apiVersion: String) -> Bool {
    if let versioned = RequiredFields.all[apiVersion + "." + name] {
      return versioned.contains(field.name)
    }
    return field.required || RequiredFields.all[name]?.contains(field.name) == true
  }
}
