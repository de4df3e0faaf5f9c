import Tree

// Newer API servers show values in validation errors as JSON of their internal types, which keep Go's field names.
extension GoNode {
  /// Structs that Go embeds: their fields appear in the outer object.
  private static let embedded: [String] = ["VolumeSource", "ObjectMeta"]

  /// The lines of `json.MarshalIndent`; without an indent they join to the output of `json.Marshal`.
  func jsonLines(indent: String) -> [String] {
    func block(_ open: String, _ members: [Member], _ close: String) -> [String] {
      if members.isEmpty { return [open + close] }
      var lines: [String] = [open]
      for (index, member) in members.enumerated() {
        var inner = member.value.jsonLines(indent: indent)
        if !member.key.isEmpty { inner[0] = member.key + (indent.isEmpty ? ":" : ": ") + inner[0] }
        if index < members.count - 1 { inner[inner.count - 1] += "," }
        lines += inner.map { indent + $0 }
      }
      return lines + [close]
    }
    switch self {
    case .scalar(let text, _): return [text == "<nil>" ? "null" : text]
    case .none: return ["null"]
    case .pointer(let inner, _): return inner.jsonLines(indent: indent)
    case .list(_, let items): return block("[", items.map { Member(key: "", value: $0) }, "]")
    case .map(_, let members): return block("{", members, "}")
    case .structure("resource.Quantity", let members, _):
      return members.first { $0.key == "s" }?.value.jsonLines(indent: indent) ?? ["\"0\""]
    case .structure("intstr.IntOrString", let members, _) where members.count == 3:
      return members[members[0].value.isZero ? 1 : 2].value.jsonLines(indent: indent)
    case .structure: return block("{", jsonMembers, "}")
    }
  }

  private var jsonMembers: [Member] {
    guard case .structure(let type, let members, _) = self else { return [] }
    // The types of meta/v1 have JSON tags with `omitempty`.
    let isTagged: Bool = type.hasPrefix("v1.")
    return members.flatMap { member -> [Member] in
      if Self.embedded.contains(member.key) { return member.value.jsonMembers }
      if isTagged, member.value.isZero { return [] }
      let name = isTagged ? member.key.prefix(1).lowercased() + member.key.dropFirst() : member.key
      return [Member(key: quoted(name), value: member.value)]
    }
  }

  /// Parses a value in Go's `%#v` syntax. Fails for any other text, and for a pointer's address.
  init?(goSyntax: String) {
    var rest: Substring = goSyntax[...]
    guard let node = Self.read(&rest, depth: 0), rest.isEmpty else { return nil }
    self = node
  }

  private static func read(_ rest: inout Substring, depth: Int) -> GoNode? {
    if rest.first == "\"" { return readString(&rest).map { .scalar($0, isZero: $0.count == 2) } }
    let type: Substring = rest.prefix { !"{},".contains($0) }
    rest = rest.dropFirst(type.count)
    guard rest.first == "{" else {
      if type.hasSuffix("(nil)") || type == "<nil>" { return GoNode.none(String(type)) }
      guard Int64(type) != nil || type == "true" || type == "false" else { return nil }
      return .scalar(String(type), isZero: type == "0" || type == "false")
    }
    guard !type.isEmpty, depth < 16 else { return nil }
    rest = rest.dropFirst()
    let isList: Bool = type.hasPrefix("[]")
    let isMap: Bool = type.hasPrefix("map[")
    var members: [Member] = []
    while rest.first != "}" {
      var key: String = ""
      if !isList {
        key = isMap ? readString(&rest) ?? "" : String(rest.prefix { $0.isLetter })
        if !isMap { rest = rest.dropFirst(key.count) }
        guard rest.popFirst() == ":" else { return nil }
      }
      guard let value = read(&rest, depth: depth + 1) else { return nil }
      members.append(Member(key: key, value: value))
      if rest.hasPrefix(", ") { rest = rest.dropFirst(2) }
    }
    rest = rest.dropFirst()
    if isList { return .list(String(type), members.map(\.value)) }
    return isMap ? .map(String(type), members) : .structure(String(type), members, isLeaf: false)
  }

  /// A string literal with its quotes.
  private static func readString(_ rest: inout Substring) -> String? {
    guard rest.popFirst() == "\"" else { return nil }
    var text: String = "\""
    while let next = rest.popFirst() {
      text.append(next)
      if next == "\"" { return text }
      if next == "\\", let escaped = rest.popFirst() { text.append(escaped) }
    }
    return nil
  }
}

extension GoDifference {
  /// A unified diff of the two versions as indented JSON (`apimachinery/pkg/util/diff`).
  static func unified(_ old: GoNode, _ new: GoNode) -> String {
    let before = old.jsonLines(indent: " ")
    let after = new.jsonLines(indent: " ")
    var removed: Set<Int> = []
    var inserted: Set<Int> = []
    for change in after.difference(from: before) {
      switch change {
      case .remove(let offset, _, _): removed.insert(offset)
      case .insert(let offset, _, _): inserted.insert(offset)
      }
    }
    var rows: [(mark: String, text: String, left: Int, right: Int)] = []
    var left: Int = 0
    var right: Int = 0
    while left < before.count || right < after.count {
      let mark: String =
        if removed.contains(left) {
          "-"
        } else if inserted.contains(right) {
          "+"
        } else {
          " "
        }
      rows.append((mark, mark == "+" ? after[right] : before[left], left + 1, right + 1))
      if mark != "+" { left += 1 }
      if mark != "-" { right += 1 }
    }
    // Each hunk has three lines of context on both sides, and hunks that touch are merged.
    var hunks: [Range<Int>] = []
    for index in rows.indices where rows[index].mark != " " {
      var start: Int = max(0, index - 3)
      if let last = hunks.last, last.upperBound >= start { start = hunks.removeLast().lowerBound }
      hunks.append(start..<min(rows.count, index + 4))
    }
    var text: String = ""
    for hunk in hunks {
      let first = rows[hunk.lowerBound]
      let shown = rows[hunk]
      let oldCount: Int = shown.count { $0.mark != "+" }
      let newCount: Int = shown.count { $0.mark != "-" }
      text += "@@ -\(first.left),\(oldCount) +\(first.right),\(newCount) @@\n"
      for row in shown { text += row.mark + row.text + "\n" }
    }
    return text
  }
}

extension FieldErrors {
  /// Formats a struct for an error message, as JSON or in Go's syntax depending on the release.
  func shown(_ value: Value, _ shape: Shape) -> String {
    showsJSON ? GoNode(value, shape).jsonLines(indent: "").joined() : GoValue.text(value, shape)
  }

  /// The difference between two versions of a struct as this API server shows it.
  func difference<A: Modeled>(_ name: String, _ old: A, _ new: A) -> String {
    showsJSON
      ? GoDifference.unified(GoNode(old.tree, A.shape), GoNode(new.tree, A.shape))
      : GoDifference.text(name, old, new)
  }
}
