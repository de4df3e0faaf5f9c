import Manifest
import Tree

/// Edits the top-level fields of an assignment file, and keeps its other lines and its comments.
struct AssignmentDraft {
  private(set) var text: String
  private(set) var value: Value

  init(_ text: String) {
    self.text = text.withUnixLineEndings
    value = Self.document(self.text)?.value ?? .emptyObject
  }

  /// Replaces, adds or, with nil, removes a field.
  mutating func set(_ name: String, _ new: Value?) {
    let old: Value? = value[name]
    let document: ManifestDocument? = Self.document(text)
    guard new != old else { return }
    var lines: [String] = text.split(separator: "\n", omittingEmptySubsequences: false)
      .map(String.init)
    if lines.last != "" { lines.append("") }
    // The field occupies the lines `first..<end`, not counting trailing comments and blank lines.
    let start = { (name: String) in (document?.position(of: name)?.line ?? 1) - 1 }
    let first: Int = old == nil ? lines.count - 1 : start(name)
    var end: Int = value.object?.names.map(start).filter { $0 > first }.min() ?? lines.count - 1
    while end > first + 1, lines[end - 1].trimmed.first ?? "#" == "#" { end -= 1 }
    var expected: Value = value
    expected[name] = new
    // Try rewrites from the most to the least faithful, and take the first that parses to the
    // expected value: append a list item, replace the field, or regenerate the whole file. The last
    // also handles anchors and JSON.
    var forms: [[String]] = []
    if let items = new?.array, let last = items.last, Array(items.dropLast()) == old?.array {
      let indent: Substring =
        lines[first..<end].first { $0.trimmed.hasPrefix("-") }?
        .prefix { $0 == " " } ?? ""
      forms.append(lines[..<end] + [indent + "- " + Self.flow(last)] + lines[end...])
    }
    let field: [String] = new.map { Self.lines(name, $0) } ?? []
    let notes: [String] = comments(in: first..<end, of: lines)
    let isInline: Bool = field.count == 1 && end == first + 1
    let block: [String] = isInline ? [(field + notes).joined(separator: "  ")] : notes + field
    forms.append(lines[..<first] + block + lines[end...])
    let form: [String] =
      forms.first { Self.document($0.joined(separator: "\n"))?.value == expected }
      ?? comments(in: lines.indices, of: lines)
      + (expected.object ?? Fields()).flatMap { Self.lines($0.key, $0.value) } + [""]
    text = form.joined(separator: "\n")
    value = expected
  }

  mutating func append(_ item: Value, to name: String) {
    set(name, .array((value[name]?.array ?? []) + [item]))
  }

  /// The comments in a range of lines. A `#` starts a comment if the document parses to the same
  /// value without the rest of its line.
  private func comments(in range: Range<Int>, of lines: [String]) -> [String] {
    range.compactMap { number in
      let line: String = lines[number]
      // Parse a one-line entry on its own, because a file can have hundreds of them.
      let entry: Value? =
        line.contains("#") && line.trimmed.hasPrefix("- {") ? Self.document(line)?.value : nil
      return line.indices.filter { line[$0] == "#" }.prefix(20).first { index in
        if let entry { return Self.document(String(line[..<index]))?.value == entry }
        var cut: [String] = lines
        cut[number] = String(line[..<index])
        return line.trimmed.hasPrefix("#")
          || Self.document(cut.joined(separator: "\n"))?.value == value
      }.map { String(line[$0...]) }
    }
  }

  private static func document(_ text: String) -> ManifestDocument? {
    try? StrictYAML.document(text, allowsDates: true)
  }

  private static func lines(_ name: String, _ value: Value) -> [String] {
    guard let items = value.array, !items.isEmpty else { return ["\(name): \(flow(value))"] }
    return [name + ":"] + items.map { "  - " + flow($0) }
  }

  /// A value in YAML flow style. Every string is quoted, so none can be read as syntax or as
  /// another type.
  private static func flow(_ value: Value) -> String {
    if let items = value.array { return "[" + items.map(flow).joined(separator: ", ") + "]" }
    guard let fields = value.object else { return value.json(escapingHTML: false) }
    let members: [String] = fields.map { "\($0.key): \(flow($0.value))" }
    let isLearner = { (member: String) in member.hasPrefix("learner:") }
    return "{"
      + (members.filter(isLearner) + members.filter { !isLearner($0) })
      .joined(separator: ", ") + "}"
  }
}
