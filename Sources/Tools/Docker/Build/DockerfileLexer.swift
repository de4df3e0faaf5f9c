import Messages
import Patterns
import Resources
import Tree

/// Expands variables and removes quotes in an instruction's arguments (`frontend/dockerfile/shell`
/// of moby/buildkit).
struct DockerfileLexer {
  private static let depthLimit: Limit = .nesting(20)

  enum Mode {
    case argument
    /// Quotes are ordinary characters.
    case heredoc
    /// For the progress display: quotes and unset variables are left as written.
    case display
  }

  private typealias Scalars = Substring.UnicodeScalarView

  let variables: StringMap
  let escape: Unicode.Scalar
  var mode: Mode = .argument

  /// The most bytes that a word may expand to, which is Linux's limit on one argument or variable.
  private static let limit: Int = 128 << 10

  /// Splits at white space outside quotes. The words keep their quotes and escapes.
  static func split(_ text: String, escape: Unicode.Scalar) -> [String] {
    var words = [String]()
    var word = ""
    var quote: Unicode.Scalar?
    var rest = text.unicodeScalars[...]
    while let scalar = rest.popFirst() {
      if quote == nil, scalar.properties.isWhitespace {
        if !word.isEmpty { words.append(word) }
        word = ""
        continue
      }
      word.unicodeScalars.append(scalar)
      if scalar == escape, quote != "'" {
        if let next = rest.popFirst() { word.unicodeScalars.append(next) }
      } else if scalar == quote {
        quote = nil
      } else if quote == nil, scalar == "\"" || scalar == "'" {
        quote = scalar
      }
    }
    return word.isEmpty ? words : words + [word]
  }

  func expand(_ text: String) throws(DockerfileError) -> String {
    var rest = text[...].unicodeScalars
    do throws(DockerfileError) { return try read(&rest, until: nil, depth: 0) } catch {
      throw DockerfileError("failed to process \(quoted(text)): \(error.message)")
    }
  }

  /// Expands text up to and including the unquoted delimiter `end`, or to the end if that is nil.
  private func read(
    _ rest: inout Scalars, until end: Unicode.Scalar?, depth: Int
  ) throws(DockerfileError) -> String {
    guard depth < Self.depthLimit.count else { throw DockerfileError(Self.depthLimit.text.english) }
    var result = ""
    var expanded = 0
    var quote: Unicode.Scalar?
    while let scalar = rest.popFirst() {
      if quote == nil, scalar == end { return result }
      if mode != .heredoc, scalar == quote || quote == nil && (scalar == "\"" || scalar == "'") {
        quote = quote == nil ? scalar : nil
        if mode == .display { result.unicodeScalars.append(scalar) }
      } else if scalar == "$", quote != "'" {
        let value = try substitute(&rest, depth: depth)
        expanded += value.utf8.count
        guard expanded <= Self.limit else { throw DockerfileError("argument list too long") }
        result += value
      } else if scalar == escape,
        quote == nil || quote == "\"" && ["\"", "$", escape].contains(rest.first)
      {
        if let next = rest.popFirst() { result.unicodeScalars.append(next) }
      } else {
        result.unicodeScalars.append(scalar)
      }
    }
    if let quote {
      throw DockerfileError(
        "unexpected end of statement while looking for matching \(quote == "'" ? "single" : "double")-quote"
      )
    }
    guard end == nil else {
      throw DockerfileError("syntax error: missing \(end == "/" ? "'/' in ${}" : "'}'")")
    }
    return result
  }

  /// Expands the variable reference that follows a `$`.
  private func substitute(_ rest: inout Scalars, depth: Int) throws(DockerfileError) -> String {
    let start = rest
    let hasBraces = rest.first == "{"
    if hasBraces { rest.removeFirst() }
    let letters =
      rest.first.map { "@*#?-$!".unicodeScalars.contains($0) } == true
      ? rest.prefix(1)
      : rest.prefix { $0.properties.isAlphabetic || ("0"..."9").contains($0) || $0 == "_" }
    rest = rest.dropFirst(letters.count)
    let name = String(Substring(letters))
    if name.isEmpty {
      guard hasBraces else { return "$" }
      throw DockerfileError("syntax error: \(rest.isEmpty ? "missing '}'" : "bad substitution")")
    }
    let value = hasBraces ? try modified(name, &rest, depth: depth) : variables[name] ?? ""
    guard mode == .display, variables[name] == nil else { return value }
    return "$" + Substring(start[..<rest.startIndex])
  }

  /// Expands the rest of `${NAME…}`, including a modifier such as `:-`, `#` or `/`.
  private func modified(
    _ name: String, _ rest: inout Scalars, depth: Int
  ) throws(DockerfileError) -> String {
    let value = variables[name] ?? ""
    let hasColon = rest.first == ":"
    if hasColon { rest.removeFirst() }
    let isSet = hasColon ? !value.isEmpty : variables[name] != nil
    guard let modifier = rest.popFirst() else { throw DockerfileError("syntax error: missing '}'") }
    if modifier == "}", !hasColon { return value }
    guard (hasColon ? "-+?" : "-+?#%/").unicodeScalars.contains(modifier) else {
      throw DockerfileError(
        "unsupported modifier (\(hasColon ? ":" : "")\(modifier)) in substitution")
    }
    let isDoubled = "#%/".unicodeScalars.contains(modifier) && rest.first == modifier
    if isDoubled { rest.removeFirst() }
    let word = try read(&rest, until: modifier == "/" ? "/" : "}", depth: depth + 1)
    switch modifier {
    case "-": return isSet ? value : word
    case "+": return isSet ? word : ""
    case "?":
      if isSet { return value }
      let state = variables[name] == nil ? "unset" : "empty"
      throw DockerfileError("\(name): \(word.isEmpty ? "is not allowed to be \(state)" : word)")
    case "/":
      let new = try read(&rest, until: "}", depth: depth + 1)
      return try Self.replacing(Glob(word), in: value, with: new, all: isDoubled)
    default: return try Self.trimming(Glob(word), from: value, atEnd: modifier == "%", isDoubled)
    }
  }

  /// Implements `${NAME#PATTERN}` and, with `atEnd`, `${NAME%PATTERN}`.
  private static func trimming(
    _ pattern: Glob, from value: String, atEnd: Bool, _ isGreedy: Bool
  ) throws(DockerfileError) -> String {
    let scalars = Array(value.unicodeScalars)
    var effort = Effort()
    for step in 0...scalars.count {
      let length = isGreedy ? scalars.count - step : step
      if try matches(pattern, atEnd ? scalars.suffix(length) : scalars.prefix(length), &effort) {
        return String(
          String.UnicodeScalarView(atEnd ? scalars.dropLast(length) : scalars.dropFirst(length)))
      }
    }
    return value
  }

  /// Implements `${NAME/PATTERN/NEW}`, which replaces the longest match at the first position, or
  /// at `all` positions.
  private static func replacing(
    _ pattern: Glob, in value: String, with new: String, all: Bool
  ) throws(DockerfileError) -> String {
    var rest = Array(value.unicodeScalars)[...]
    var result = ""
    var effort = Effort()
    while let first = rest.first {
      var length = rest.count
      while length > 0, try !matches(pattern, rest.prefix(length), &effort) { length -= 1 }
      result += length > 0 ? new : String(first)
      effort.spend(bytes: length > 0 ? new.utf8.count : 0)
      rest = rest.dropFirst(max(1, length))
      if length > 0, !all { break }
    }
    return result + String(String.UnicodeScalarView(rest))
  }

  private static func matches(
    _ pattern: Glob, _ text: ArraySlice<Unicode.Scalar>, _ effort: inout Effort
  ) throws(DockerfileError) -> Bool {
    effort.spend(1)
    let isMatch: Bool = pattern.matches(text, &effort)
    guard !effort.isSpent else {
      throw DockerfileError(Limit(effort.limit, "steps", "步").text.english)
    }
    return isMatch
  }
}
