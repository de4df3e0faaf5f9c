import Messages

/// The syntax tree of a regular expression (POSIX.1-2017, chapter 9, with GNU extensions).
package indirect enum Expression: Sendable {
  case empty
  case set(CharacterClass)
  case start, end
  case edge(WordEdge)
  case sequence([Expression])
  case alternation([Expression])
  case group(Int, Expression)
  /// A repetition. A nil `max` is unbounded, and a lazy repetition matches as little as possible.
  case repeated(Expression, min: Int, max: Int?, isLazy: Bool = false)
  /// A lookahead: an expression that must follow, or must not, and is not consumed.
  case lookahead(Expression, isNegated: Bool)

  /// A word boundary assertion: `\b`, `\B`, `\<` or `\>`.
  package enum WordEdge: Hashable, Sendable { case any, none, start, end }

  /// The error for an invalid pattern, worded as in the GNU tools.
  package struct Failure: Error {
    package let message: String
    /// True for a valid pattern with a back-reference, which is not simulated.
    package var hasBackReference: Bool = false
    /// Set for a valid pattern that is too large.
    package var limit: Limit?

    static func exceeded(_ limit: Limit) -> Failure {
      Failure(message: limit.text.english, limit: limit)
    }
  }

  /// POSIX basic or extended syntax, which find the longest match, or Perl syntax, which finds the
  /// first match in backtracking order.
  package enum Syntax: Hashable, Sendable { case basic, extended, perl }
}

/// A recursive-descent parser for regular expressions.
struct ExpressionReader {
  private static let depthLimit: Limit = .nesting(100)
  /// glibc's `RE_DUP_MAX`.
  private static let mostRepeats: Int = 32_767

  let text: [Unicode.Scalar]
  let syntax: Expression.Syntax
  private let isExtended: Bool
  var foldsCase: Bool
  var position = 0
  private var depth = 0
  private(set) var groups = 0
  /// The groups that have names.
  private(set) var names: [(name: String, group: Int)] = []

  init(_ text: String, _ syntax: Expression.Syntax, foldsCase: Bool) {
    self.text = Array(text.unicodeScalars)
    self.syntax = syntax
    isExtended = syntax != .basic
    self.foldsCase = foldsCase
  }

  mutating func expression() throws(Expression.Failure) -> Expression {
    let result = try alternatives()
    if position < text.count { throw unmatched(")") }
    return result
  }

  func unmatched(_ sign: String) -> Expression.Failure {
    if syntax == .perl {
      let what = sign == "(" ? "missing" : "unmatched"
      return Expression.Failure(message: "\(what) closing parenthesis")
    }
    return Expression.Failure(message: "Unmatched \(sign)\(isExtended ? "" : " or \\\(sign)")")
  }

  /// True if an operator is at the current position. Operators are bare in extended syntax, and
  /// follow a backslash in basic syntax.
  private func isAt(_ sign: Unicode.Scalar, distance: Int = 0) -> Bool {
    let index = position + distance
    if isExtended { return index < text.count && text[index] == sign }
    return index + 1 < text.count && text[index] == "\\" && text[index + 1] == sign
  }

  mutating func consume(_ sign: Unicode.Scalar) -> Bool {
    guard isAt(sign) else { return false }
    position += isExtended ? 1 : 2
    return true
  }

  mutating func alternatives() throws(Expression.Failure) -> Expression {
    depth += 1
    defer { depth -= 1 }
    guard depth <= Self.depthLimit.count else { throw .exceeded(Self.depthLimit) }
    var branches = [try branch()]
    while consume("|") { branches.append(try branch()) }
    return branches.count == 1 ? branches[0] : .alternation(branches)
  }

  private mutating func branch() throws(Expression.Failure) -> Expression {
    var items: [Expression] = []
    while position < text.count, !isAt("|"), !(isAt(")") && depth > 1) {
      let isFirst = items.isEmpty
      guard var item = try atom(isFirst: isFirst) else { continue }
      if case .start = item, !isExtended {
        items.append(item)
        continue
      }
      while let (low, high) = try quantifier() {
        let isLazy = syntax == .perl && consume("?")
        // A possessive quantifier is treated as greedy.
        if syntax == .perl, !isLazy { _ = consume("+") }
        item = .repeated(item, min: low, max: high, isLazy: isLazy)
      }
      items.append(item)
    }
    if items.isEmpty { return .empty }
    return items.count == 1 ? items[0] : .sequence(items)
  }

  /// Parses `*`, `+`, `?` or `{m,n}` into a minimum and an optional maximum.
  private mutating func quantifier() throws(Expression.Failure) -> (Int, Int?)? {
    guard position < text.count else { return nil }
    if text[position] == "*" {
      position += 1
      return (0, nil)
    }
    if consume("+") { return (1, nil) }
    if consume("?") { return (0, 1) }
    guard isAt("{") else { return nil }
    let start = position
    position += isExtended ? 1 : 2
    let low = number()
    var high = low
    if position < text.count, text[position] == "," {
      position += 1
      high = number()
    } else if low == nil {
      return try rejectQuantifier(start)
    }
    guard consume("}") else { return try rejectQuantifier(start) }
    if max(low ?? 0, high ?? 0) > Self.mostRepeats {
      throw Expression.Failure(message: "Regular expression too big")
    }
    if let low, let high, low > high {
      throw Expression.Failure(message: "Invalid content of \\{\\}")
    }
    return (low ?? 0, high)
  }

  private mutating func rejectQuantifier(_ start: Int) throws(Expression.Failure) -> (Int, Int?)? {
    guard isExtended else { throw Expression.Failure(message: "Unmatched \\{") }
    // In extended syntax, a brace that does not start a valid quantifier is a literal.
    position = start
    return nil
  }

  private mutating func number() -> Int? {
    var result: Int?
    while position < text.count, ("0"..."9").contains(text[position]) {
      result = min(Self.mostRepeats + 1, (result ?? 0) * 10 + Int(text[position].value - 48))
      position += 1
    }
    return result
  }

  private mutating func atom(isFirst: Bool) throws(Expression.Failure) -> Expression? {
    let scalar = text[position]
    if consume("(") {
      var name: String?
      if syntax == .perl, consume("?") {
        switch try extensionOfGroup() {
        case .name(let groupName): name = groupName
        case .whole(let expression): return expression
        }
      }
      groups += 1
      if let name { names.append((name, groups)) }
      let number = groups
      let inner = try alternatives()
      guard consume(")") else { throw unmatched("(") }
      return .group(number, inner)
    }
    if isAt(")"), !isExtended { throw unmatched(")") }
    position += 1
    switch scalar {
    case ".": return .set(CharacterClass(["\n"..."\n"], negated: true))
    case "[" where syntax == .perl: return .set(try perlClass())
    case "[":
      guard let (set, end) = CharacterClass.parse(text, at: position, negation: "^") else {
        throw Expression.Failure(message: "Unmatched [, [^, [:, [., or [=")
      }
      position = end
      return .set(foldsCase ? set.foldingCase() : set)
    case "^" where isExtended || isFirst: return .start
    case "$" where isExtended || position == text.count || isAt(")") || isAt("|"): return .end
    case "*" where isFirst: return isExtended ? nil : literal("*")
    case "+" where isExtended && isFirst, "?" where isExtended && isFirst: return nil
    case "\\": return try escaped()
    default: return literal(scalar)
    }
  }

  func literal(_ scalar: Unicode.Scalar) -> Expression {
    let set = CharacterClass([scalar...scalar])
    guard foldsCase else { return .set(set) }
    if scalar.isASCII { return .set(set.foldingCase()) }
    var folded = set
    for other in [scalar.properties.lowercaseMapping, scalar.properties.uppercaseMapping] {
      if other.unicodeScalars.count == 1, let only = other.unicodeScalars.first { folded.add(only) }
    }
    return .set(folded)
  }

  private mutating func escaped() throws(Expression.Failure) -> Expression {
    guard position < text.count else { throw Expression.Failure(message: "Trailing backslash") }
    let scalar = text[position]
    position += 1
    if syntax == .perl, let item = perlEscape(scalar) { return item }
    switch scalar {
    case "w": return .set(.word)
    case "W": return .set(CharacterClass(CharacterClass.word.ranges, negated: true))
    case "s": return .set(.space)
    case "S": return .set(CharacterClass(CharacterClass.space.ranges, negated: true))
    case "b": return .edge(.any)
    case "B": return .edge(.none)
    case "<": return .edge(.start)
    case ">": return .edge(.end)
    case "n": return literal("\n")
    case "t": return literal("\t")
    case "1"..."9":
      throw Expression.Failure(
        message: "back-references are not supported here", hasBackReference: true)
    case "{" where !isExtended:
      throw Expression.Failure(message: "Invalid preceding regular expression")
    default: return literal(scalar)
    }
  }
}
