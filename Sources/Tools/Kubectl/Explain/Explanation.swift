import Messages
import Resources
import Tree
import Typography

/// The output of `explain` for a kind or one of its fields.
struct Explanation {
  private let kind: String
  private let apiVersion: String
  private let isBuiltIn: Bool
  private let language: Language
  private let isRecursive: Bool
  private let root: Structure

  init(_ type: any KindType, _ language: Language, isRecursive: Bool) {
    kind = type.resource.kind
    apiVersion = type.resource.apiVersion
    isBuiltIn = Catalog.index(type.resource.groupResource) != nil
    self.language = language
    self.isRecursive = isRecursive
    root =
      (type.resource.group == GatewayFields.group
      ? GatewayFields.described(type.structure) : type.structure).withCommonFields
  }

  /// Copies `other` for the same kind in another served version or group.
  init(_ structure: Structure, in apiVersion: String, _ other: Explanation) {
    kind = other.kind
    self.apiVersion = apiVersion
    isBuiltIn = other.isBuiltIn
    language = other.language
    isRecursive = other.isRecursive
    root = structure.withCommonFields
  }

  /// The header of a page.
  var title: String {
    let parts = apiVersion.split(separator: "/")
    return (parts.count < 2 ? "" : "GROUP:      \(parts[0])\n")
      + "KIND:       \(kind)\nVERSION:    \(parts.last ?? "")\n\n"
  }

  /// Returns the page for a field path, or nil if there is no such field.
  func text(_ path: [String]) -> String? {
    var text = title
    guard !path.isEmpty else { return text + body(root, [root.text]) + "\n" }
    var structure: Structure? = root
    var field: ExplainedField?
    for name in path {
      guard let owner = structure, let next = owner.fields.first(where: { $0.name == name })
      else { return nil }
      field = ExplainedField(next, of: owner, isBuiltIn: isBuiltIn)
      structure = next.shape.innermostStructure
    }
    guard let field else { return nil }
    text += "FIELD: \(field.name) <\(field.type)>\n"
    if !field.values.isEmpty {
      text += "ENUM:\n" + field.values.map { "    \(shown($0))\n" }.joined()
    }
    text += "\n"
    if field.values.isEmpty { text += "\n" }
    let texts = [field.text] + (structure.map { [$0.text] } ?? [])
    return text + body(structure, texts) + "\n"
  }

  private func body(_ structure: Structure?, _ texts: [Text]) -> String {
    var paragraphs: [String] = []
    for text in texts.map({ $0[language] }) where !text.isEmpty && !paragraphs.contains(text) {
      paragraphs.append(text)
    }
    var result = "DESCRIPTION:\n"
    if paragraphs.isEmpty { paragraphs = ["<empty>"] }
    for paragraph in paragraphs {
      result += wrapped(paragraph)
    }
    result += "\n"
    guard let structure, !structure.fields.isEmpty else { return result }
    return result + "FIELDS:\n" + fields(structure, 1, [structure.name])
  }

  /// Lists a structure's fields. `seen` holds the enclosing types, to stop recursion in cyclic
  /// types.
  private func fields(_ structure: Structure, _ level: Int, _ seen: [String]) -> String {
    let sorted = structure.fields.sorted { $0.name.precedes($1.name) }
    let indent = String(repeating: " ", count: level * 2)
    var text = ""
    for declared in sorted {
      let field = ExplainedField(declared, of: structure, isBuiltIn: isBuiltIn)
      text += "\(indent)\(field.name)\t<\(field.type)>"
      if structure.requires(declared, in: apiVersion) { text += " -required-" }
      text += "\n"
      if !field.values.isEmpty {
        let names = field.values.prefix(4).map(shown).joined(separator: ", ")
        text += "\(indent)enum: \(names)\(field.values.count > 4 ? ", ...." : "")\n"
      }
      if isRecursive {
        // The objects of a custom schema share one name, and cannot contain themselves.
        if let inner = declared.shape.innermostStructure, !isBuiltIn || !seen.contains(inner.name) {
          text += fields(inner, level + 1, seen + [inner.name])
        }
      } else {
        let about = field.text[language]
        text += wrapped(about.isEmpty ? "<no description>" : about) + "\n"
      }
    }
    return text
  }

  private func wrapped(_ text: String) -> String {
    text.wrapped(width: 80, indent: "    ").map { $0 + "\n" }.joined()
  }

  private func shown(_ value: String) -> String { value.isEmpty ? "\"\"" : value }
}

extension Structure {
  /// A kind's fields with `apiVersion`, `kind` and `metadata`.
  package var withCommonFields: Structure {
    var common: [FieldShape] = [
      FieldShape(
        "apiVersion", .string,
        Text(
          "The API group and version of the object, such as v1 or apps/v1.",
          "对象的 API 组和版本，例如 v1、apps/v1。")),
      FieldShape(
        "kind", .string,
        Text("The type of the object, in CamelCase. Immutable.", "对象的类型，采用驼峰写法。创建后不可修改。")),
      FieldShape(
        "metadata", .structure { Metadata.schema.structure },
        Text("The standard object metadata.", "对象的标准元数据。")),
    ]
    common.removeAll { self[$0.name] != nil }
    return Structure(name, text, common + fields)
  }
}
