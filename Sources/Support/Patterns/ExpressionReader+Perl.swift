/// Perl's extensions to POSIX regular expressions.
extension ExpressionReader {
  enum GroupExtension {
    case name(String)
    /// A complete expression; nil for inline options, which only affect what follows.
    case whole(Expression?)
  }

  /// Reads the group extension after `(?`.
  mutating func extensionOfGroup() throws(Expression.Failure) -> GroupExtension {
    func next() -> Unicode.Scalar? { position < text.count ? text[position] : nil }
    if next() == "P" { position += 1 }
    guard let sign = next() else { throw unmatched("(") }
    position += 1
    switch sign {
    case "<", "'":
      var name = ""
      while let scalar = next(), scalar != (sign == "<" ? ">" : "'") {
        name.unicodeScalars.append(scalar)
        position += 1
      }
      position += 1
      return .name(name)
    case "=", "!":
      let inner = try group()
      return .whole(.lookahead(inner, isNegated: sign == "!"))
    case ":": return .whole(try group())
    default:
      // Inline options. Only `i` has an effect.
      position -= 1
      var isOn = true
      while let option = next(), option != ")", option != ":" {
        if option == "-" { isOn = false }
        if option == "i" { foldsCase = isOn }
        position += 1
      }
      guard let end = next() else { throw unmatched("(") }
      position += 1
      return .whole(end == ":" ? try group() : nil)
    }
  }

  /// Parses the rest of a non-capturing group.
  private mutating func group() throws(Expression.Failure) -> Expression {
    let inner = try alternatives()
    guard consume(")") else { throw unmatched("(") }
    return inner
  }

  private static let digit = CharacterClass(["0"..."9"])

  /// The Perl meaning of an escaped character; nil if it has the POSIX meaning.
  mutating func perlEscape(_ scalar: Unicode.Scalar) -> Expression? {
    switch scalar {
    case "d": return .set(Self.digit)
    case "D": return .set(CharacterClass(Self.digit.ranges, negated: true))
    case "A": return .start
    case "z", "Z": return .end
    case "r": return literal("\r")
    case "f": return literal("\u{C}")
    case "<", ">": return literal(scalar)
    default: return nil
    }
  }

  /// Parses a bracket expression in Perl syntax, which allows backslash escapes.
  mutating func perlClass() throws(Expression.Failure) -> CharacterClass {
    var set = CharacterClass()
    if position < text.count, text[position] == "^" {
      set.isNegated = true
      position += 1
    }
    var isFirst = true
    while position < text.count, text[position] != "]" || isFirst {
      isFirst = false
      guard let low = classItem(&set) else { continue }
      guard position + 1 < text.count, text[position] == "-", text[position + 1] != "]" else {
        set.add(low)
        continue
      }
      position += 1
      guard let high = classItem(&set) else { continue }
      if low <= high { set.add(low...high) }
    }
    guard position < text.count else {
      throw Expression.Failure(message: "missing terminating ] for character class")
    }
    position += 1
    return foldsCase ? set.foldingCase() : set
  }

  /// Returns the next character. For a class such as `\d` or `[:alpha:]`, adds it to `set` and
  /// returns nil.
  private mutating func classItem(_ set: inout CharacterClass) -> Unicode.Scalar? {
    let scalar = text[position]
    position += 1
    if scalar == "[", position < text.count, text[position] == ":" {
      var end = position + 1
      while end < text.count, text[end] != ":" { end += 1 }
      let name = String(String.UnicodeScalarView(text[(position + 1)..<end]))
      if end + 1 < text.count, text[end + 1] == "]", let ranges = CharacterClass.named(name) {
        for range in ranges { set.add(range) }
        position = end + 2
        return nil
      }
    }
    guard scalar == "\\", position < text.count else { return scalar }
    let escaped = text[position]
    position += 1
    switch escaped {
    case "n": return "\n"
    case "t": return "\t"
    case "r": return "\r"
    case "d": for range in Self.digit.ranges { set.add(range) }
    case "w": for range in CharacterClass.word.ranges { set.add(range) }
    case "s": for range in CharacterClass.space.ranges { set.add(range) }
    default: return escaped
    }
    return nil
  }
}
