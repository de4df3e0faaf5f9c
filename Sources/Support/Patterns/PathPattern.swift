import Messages

/// A glob for slash-separated paths, in which `*`, `?` and `[…]` stay within one name.
package struct PathPattern: Sendable {
  package static let limit = Limit(2_000, "characters in a file pattern", "个字符（文件模式）")

  /// Each alternative has one glob per path component. Nil matches any number of components, or at
  /// least one if it comes last.
  private let alternatives: [[Glob?]]
  /// The cost of matching, for each character of the path.
  package let size: Int

  /// A pattern of `.dockerignore` or COPY: `**` at the start of a name spans folders, and extra slashes are ignored.
  package init(docker text: String) {
    self.init([Self.tokens(text)], spansFolders: true, ignoresExtraSlashes: true)
  }

  /// A pattern of Go's `filepath.Match`, as in `.helmignore`. Nil if it has an unclosed bracket or is too long.
  package init?(filepath text: String) {
    guard let tokens: [String] = Self.checkedTokens(text) else { return nil }
    self.init([tokens], spansFolders: false, ignoresExtraSlashes: false)
  }

  /// A pattern of `.Files.Glob`, which adds `{a,b}` and a `**` that matches any text. Also nil for nested braces.
  package init?(extended text: String) {
    guard let tokens: [String] = Self.checkedTokens(text),
      let alternatives: [[String]] = Self.expanded(tokens[...])
    else { return nil }
    self.init(alternatives, spansFolders: true, ignoresExtraSlashes: false)
  }

  private init(_ alternatives: [[String]], spansFolders: Bool, ignoresExtraSlashes: Bool) {
    size = alternatives.joined().count
    self.alternatives = alternatives.map { tokens in
      tokens.split(omittingEmptySubsequences: ignoresExtraSlashes) { $0 == "/" || $0 == "\\/" }
        .flatMap { name -> [Glob?] in
          let glob = Glob(escaped: name.joined())
          guard spansFolders, name.first == "**" else { return [glob] }
          return name.count == 1 ? [nil] : [nil, glob]
        }
    }
  }

  /// Splits a pattern into escapes, bracket expressions, `**` and single characters.
  private static func tokens(_ text: String) -> [String] {
    var rest: ArraySlice<Unicode.Scalar> = Array(text.unicodeScalars)[...]
    var tokens: [String] = []
    while let first: Unicode.Scalar = rest.first {
      var length: Int = first == "\\" || rest.starts(with: ["*", "*"]) ? 2 : 1
      if first == "[", let end: Int = rest.firstIndex(of: "]") { length += end - rest.startIndex }
      tokens.append(String(String.UnicodeScalarView(rest.prefix(length))))
      rest = rest.dropFirst(length)
    }
    return tokens
  }

  private static func checkedTokens(_ text: String) -> [String]? {
    guard text.unicodeScalars.count <= limit.count else { return nil }
    let all: [String] = tokens(text)
    return all.contains("[") ? nil : all
  }

  /// Expands braces, and rewrites each `**` so that it is a whole name.
  private static func expanded(_ tokens: ArraySlice<String>) -> [[String]]? {
    var rest: ArraySlice<String> = tokens
    var result: [[String]] = [[]]
    while let token: String = rest.popFirst() {
      var choices: [[String]] = token == "**" ? [["*"], ["*", "/", "**", "/", "*"]] : [[token]]
      if token == "{" {
        guard let end: Int = rest.firstIndex(of: "}") else { return nil }
        choices = []
        for part in rest[..<end].split(separator: ",", omittingEmptySubsequences: false) {
          guard let inner: [[String]] = expanded(part) else { return nil }
          choices += inner
        }
        rest = rest[(end + 1)...]
      }
      guard result.count * choices.count <= limit.count else { return nil }
      result = result.flatMap { start in choices.map { start + $0 } }
      guard result.reduce(0, { $0 + $1.count }) <= limit.count else { return nil }
    }
    return result
  }

  package func matches(_ path: String) -> Bool { match(path).isWhole }

  /// Matches a path. `isWhole` is true if the path itself matches, `isWithin` if the path or one of
  /// its ancestors does, and `continuesBelow` if a descendant could.
  package func match(_ path: String) -> (isWhole: Bool, isWithin: Bool, continuesBelow: Bool) {
    let names: [[Unicode.Scalar]] = path.unicodeScalars.split(separator: "/").map(Array.init)
    var result = (isWhole: false, isWithin: false, continuesBelow: false)
    for globs in alternatives {
      // reached[i] is true if the names so far match the first i globs.
      var reached: [Bool] = [true] + globs.map { _ in false }
      for name in names {
        var next = [Bool](repeating: false, count: reached.count)
        for (index, glob) in globs.enumerated() where reached[index] {
          if let glob {
            if glob.matches(name) { next[index + 1] = true }
          } else {
            next[index] = true
            next[index + 1] = true
            reached[index + 1] = true
          }
        }
        reached = next
        if reached[globs.count] { result.isWithin = true }
      }
      if reached[globs.count] { result.isWhole = true }
      if reached.dropLast().contains(true) { result.continuesBelow = true }
    }
    return result
  }
}
