import Cluster
import Messages
import Resources
import Tree

// Validation against the schema, with the messages of compose-go's schema/schema.go.
extension ComposeShape {
  struct Violation {
    let path: [String]
    let problem: String
    /// Compose reports the violation that is deepest in the file.
    let depth: Int
    var reason: Reason?

    init(_ path: [String], _ problem: String, isAboutKey: Bool = false, reason: Reason? = nil) {
      self.reason = reason
      self.path = path
      self.problem = problem
      depth = path.count + (isAboutKey ? 1 : 0)
    }

    var message: String { path.joined(separator: ".") + " " + problem }
  }

  func violation(in value: Value, at path: [String] = []) -> Violation? {
    guard acceptsType(of: value) else {
      let field = path.joined(separator: ".")
      let found = value.json().prefix(40)
      let reason = Reason(
        .command, .invalid(.field(field), value: String(found)),
        Text(
          "\(field) must be of type \(expectedType), but YAML reads it as \(found)",
          "\(field) 的类型必须是 \(expectedType)，但 YAML 把它读成了 \(found)"),
        fix: Text(
          "Check the indentation, and the space in `- item` and `key: value`",
          "检查缩进，以及 `- item` 和 `key: value` 中的空格"))
      return Violation(path, "must be a \(expectedType)", reason: reason)
    }
    switch self {
    case .either, .notation:
      let found = alternatives.map { $0.violation(in: value, at: path) }
      return found.contains { $0 == nil } ? nil : Self.deepest(found)
    case .scalar: return value.string.flatMap { Self.patternViolation($0, at: path) }
    case .choice(let words):
      if words.contains(value.scalarText) { return nil }
      return Violation(
        path, "value must be \(words.count > 1 ? "one of " : "")\(Self.quoted(words))")
    case .list(let item, let isUnique):
      let items = value.asList
      var found = items.indices.map { item.violation(in: items[$0], at: path + [String($0)]) }
      var positions: [Value: Int] = [:]
      for (index, entry) in items.enumerated() where isUnique {
        guard let first = positions.updateValue(index, forKey: entry) else { continue }
        found.append(Violation(path, "items at \(first) and \(index) are equal"))
      }
      return Self.deepest(found)
    case .map(let member, let hasIdentifiers):
      let members = value.object ?? Fields()
      let unknown = hasIdentifiers ? members.names.filter { !Self.isIdentifier($0) } : []
      let found = members.map { member.violation(in: $0.value, at: path + [$0.key]) }
      return Self.deepest(found + [Self.unknownKeys(unknown, at: path)])
    case .record(let fields):
      var found: [Violation?] = []
      var unknown: [String] = []
      if let missing = fields.first(where: { $0.isRequired && value[$0.name] == nil }) {
        found.append(Violation(path, "missing property '\(missing.name)'"))
      }
      for (name, member) in value.object ?? Fields() where !name.hasPrefix("x-") {
        if let field = fields.first(where: { $0.name == name }) {
          found.append(field.shape.violation(in: member, at: path + [name]))
        } else {
          unknown.append(name)
        }
      }
      var violation: Violation? = Self.unknownKeys(unknown, at: path)
      if let key = unknown.first {
        let field: String = (path + [key]).joined(separator: ".")
        violation?.reason = Reason(
          .command, .invalid(.field(field)),
          Text("Compose has no key \(field)", "Compose 没有 \(field) 这个键"),
          fix: Text("Correct its spelling or its indentation", "改正它的拼写或缩进")
        ).suggesting(Spelling.nearest(to: key, among: fields.map(\.name)))
      }
      return Self.deepest(found + [violation])
    }
  }

  /// The type to name in an error. Compose names only the first alternative, unless its JSON Schema
  /// lists them as a single type.
  private var expectedType: String {
    let isOneType = alternatives.count == 2 && (types.last == "null" || types.first == "boolean")
    let names = (isOneType ? types : alternatives[0].types).sortedByBytes()
    let last = names[names.count - 1]
    return names.count == 1 ? last : names.dropLast().joined(separator: ", ") + " or " + last
  }

  private static func patternViolation(_ text: String, at path: [String]) -> Violation? {
    guard path.count == 3, path[0] == "services" else { return nil }
    let pattern: String
    switch path[2] {
    case "container_name":
      let isValid = zip(text, text.dropFirst()).contains {
        ($0.isLetter || $0.isNumber) && isIdentifier(String([$0, $1]))
      }
      if isValid { return nil }
      pattern = "[a-zA-Z0-9][a-zA-Z0-9_.-]+"
    case "pull_policy":
      let words = "always|never|build|if_not_present|missing|refresh|daily|weekly"
      if words.split(separator: "|").contains(text[...]) || text.hasPrefix("every_") { return nil }
      pattern = "^(\(words)|every_([0-9]+[wdhms])+)$"
    default: return nil
    }
    return Violation(path, "'\(text)' does not match pattern '\(pattern)'")
  }

  private static func isIdentifier(_ text: String) -> Bool {
    !text.isEmpty
      && text.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || "._-".contains($0)) }
  }

  private static func unknownKeys(_ names: [String], at path: [String]) -> Violation? {
    names.isEmpty
      ? nil
      : Violation(path, "additional properties \(quoted(names)) not allowed", isAboutKey: true)
  }

  private static func quoted(_ words: [String]) -> String {
    words.map { "'\($0)'" }.joined(separator: ", ")
  }

  private static func deepest(_ violations: [Violation?]) -> Violation? {
    violations.compactMap { $0 }.max { $0.depth < $1.depth }
  }
}
