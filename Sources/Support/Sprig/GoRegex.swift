import Patterns

/// Go's regexp package for the part of the RE2 syntax that `Regex` shares with it.
struct GoRegex {
  private let regex: Regex

  init(_ pattern: String) throws(Sprig.Failure) {
    let foldsCase: Bool = pattern.hasPrefix("(?i)")
    let body = String(pattern.dropFirst(foldsCase ? 4 : 0))
    let translated: String = try Self.translated(body.scalars)
    do {
      regex = try Regex(translated, .perl, foldsCase: foldsCase)
    } catch {
      throw .notSimulated("the regular expression `\(pattern)` (\(error.message))")
    }
  }

  /// Spells out `.`, which does not match a newline in Go, and rejects syntax that `Regex` reads differently.
  private static func translated(_ pattern: [Unicode.Scalar]) throws(Sprig.Failure) -> String {
    func invalid(_ problem: String, _ text: String) -> Sprig.Failure {
      .failed("error parsing regexp: \(problem): `\(text)`")
    }
    var rest: ArraySlice<Unicode.Scalar> = pattern[...]
    var result: String = ""
    var classStart: Int?
    var depth: Int = 0
    while let scalar: Unicode.Scalar = rest.popFirst() {
      var piece = String(scalar)
      if scalar == "\\" {
        guard let escaped: Unicode.Scalar = rest.popFirst() else {
          throw invalid("trailing backslash at end of expression", "")
        }
        piece.unicodeScalars.append(escaped)
        let known: String = classStart == nil ? "dDwWsSbBAznrtf" : "dwsnrt"
        if escaped.properties.isAlphabetic || escaped.isDigit, !known.scalars.contains(escaped) {
          throw .notSimulated("\(piece) in a regular expression")
        }
      } else if let start: Int = classStart {
        let first: Int = start + (pattern[start + 1] == "^" ? 2 : 1)
        if scalar == "[", rest.first == ":", let end: Int = rest.prefix(10).firstIndex(of: "]") {
          piece += String(scalars: rest[...end])
          rest = rest[(end + 1)...]
        } else if scalar == "]", rest.startIndex - 1 > first {
          classStart = nil
        }
      } else if scalar == "[" {
        classStart = rest.startIndex - 1
      } else if scalar == "." {
        piece = "[^\\n]"
      } else if scalar == ")" {
        depth -= 1
        if depth < 0 { throw invalid("unexpected )", String(scalars: pattern)) }
      } else if scalar == "(" {
        depth += 1
        let start: String = "(" + String(scalars: rest.prefix(3))
        if start.hasPrefix("(?=") || start.hasPrefix("(?!") {
          throw invalid("invalid or unsupported Perl syntax", String(start.prefix(3)))
        }
        if start.hasPrefix("(?"), !["(?:", "(?P<", "(?<"].contains(where: { start.hasPrefix($0) }) {
          throw .notSimulated("\(start) in a regular expression")
        }
      } else if result.isEmpty, "*+?".scalars.contains(scalar) {
        throw invalid("missing argument to repetition operator", piece)
      }
      result += piece
    }
    if let classStart {
      throw invalid("missing closing ]", String(scalars: pattern[classStart...]))
    }
    if depth > 0 { throw invalid("missing closing )", String(scalars: pattern)) }
    return result
  }

  /// The offsets of successive matches and their groups. A negative limit means no limit.
  func matches(
    in text: [Unicode.Scalar], limit: Int, _ context: inout Sprig.Context
  ) throws(Sprig.Failure) -> [[Int]] {
    var found: [[Int]] = []
    var position: Int = 0
    while position <= text.count, found.count != limit {
      var effort = Effort()
      let match: [Int]? = regex.match(text, from: position, &effort)
      if effort.isSpent {
        throw .notSimulated("a match that takes more than \(effort.limit) steps")
      }
      try context.spend(effort.steps)
      guard let match else { break }
      let isEmpty: Bool = match[0] == match[1]
      if !isEmpty || found.last?[1] != match[0] { found.append(match) }
      position = match[1] + (isEmpty ? 1 : 0)
    }
    return found
  }

  /// Replaces `$1`, `${name}` and `$$` in a template.
  func expanded(
    _ template: String, _ match: [Int], in text: [Unicode.Scalar], _ context: inout Sprig.Context
  ) throws(Sprig.Failure) -> String {
    var rest: ArraySlice<Unicode.Scalar> = template.scalars[...]
    var result: [Unicode.Scalar] = []
    while let scalar: Unicode.Scalar = rest.popFirst() {
      guard scalar == "$", rest.first != "$" else {
        if scalar == "$" { rest.removeFirst() }
        result.append(scalar)
        continue
      }
      let braces: Int = rest.first == "{" ? 1 : 0
      let name: ArraySlice<Unicode.Scalar> = rest.dropFirst(braces).prefix {
        $0 == "_" || $0.isDigit || $0.properties.isAlphabetic
      }
      guard !name.isEmpty, braces == 0 || rest[name.endIndex...].first == "}" else {
        result.append(scalar)
        continue
      }
      rest = rest[(name.endIndex + braces)...]
      let key = String(scalars: name)
      guard let group: Int = Int(key) ?? regex.names.first(where: { $0.name == key })?.group,
        group <= regex.groups, match[2 * group] >= 0, match[2 * group] <= match[2 * group + 1]
      else { continue }
      try context.spend(match[2 * group + 1] - match[2 * group])
      result += text[match[2 * group]..<match[2 * group + 1]]
    }
    return String(scalars: result)
  }
}
