import Resources

/// A field as `explain` shows it: its schema's words, and those of `FieldTables` where that has none.
struct ExplainedField {
  let name: String
  let type: String
  let text: Text
  let values: [String]

  init(_ field: FieldShape, of owner: Structure, isBuiltIn: Bool) {
    // Metadata is the same in every kind.
    let isListed = isBuiltIn || owner.name == "ManagedFieldsEntry"
    let key = isListed ? owner.name + "." + field.name : ""
    name = field.name
    type = FieldTables.typeName(of: key) ?? field.shape.explainType
    text = field.text.english.isEmpty ? FieldTables.text(of: key) : field.text
    values = field.values.isEmpty ? FieldTables.values(of: key) : field.values
  }
}
