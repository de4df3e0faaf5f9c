import Messages
import Resources

/// A field as `explain` shows it: the description in its schema or `FieldTables`, and its default.
struct ExplainedField {
  let name: String
  let type: String
  let text: Text
  let values: [String]

  init(_ field: FieldShape, of owner: Structure, isBuiltIn: Bool) {
    // Metadata is the same in every kind.
    let isListed =
      isBuiltIn || ["ObjectMeta", "OwnerReference", "ManagedFieldsEntry"].contains(owner.name)
    let key = isListed ? owner.name + "." + field.name : ""
    name = field.name
    type = FieldTables.typeName(of: key) ?? field.shape.explainType
    let about: Text = field.text.english.isEmpty ? FieldTables.text(of: key) : field.text
    if isBuiltIn, let value = field.defaultText {
      text = Text("\(about.english) Defaults to \(value).", "\(about.chinese)默认为 \(value)。")
    } else {
      text = about
    }
    values = field.values.isEmpty ? FieldTables.values(of: key) : field.values
  }
}
