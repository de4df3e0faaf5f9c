import Cluster
import Files
import Simulation
import Tree

/// Reads `.env` and `env_file` files as compose-go's dotenv package does.
///
/// A `.env` on the real disk may hold unrelated secrets, so it is a `DeferredFile`: `scan()` reads
/// it without recording it, and `use()` records just one statement in the transcript. Each variable
/// therefore keeps the statements that its value depends on, to be recorded when it is looked up.
/// `untracked` variables can be looked up without recording anything.
struct DotEnv {
  private let path: String
  /// Variables from outside the file, which win when the file refers to a name.
  private let outer: ComposeVariables
  /// The file on the real disk; nil if the whole text is already in the transcript.
  private let file: DeferredFile?
  private var rest: ArraySlice<Unicode.Scalar>
  private var line: Int = 1
  private var interpolation: ComposeInterpolation

  /// Adds the variables of a file to `variables`.
  static func read(
    _ content: FileNode.Content, path: String, into variables: inout ComposeVariables,
    outer: ComposeVariables, _ system: inout System
  ) throws(Halt) {
    let file: DeferredFile? = if case .deferred(let file) = content { file } else { nil }
    let text: String = file?.scan() ?? FileNode(content).text ?? ""
    try system.spend(bytes: text.utf8.count)
    variables.files[path] = content
    let scalars: [Unicode.Scalar] = Array(text.unicodeScalars)
    var reader = DotEnv(
      path: path, outer: outer, file: file,
      rest: scalars.dropFirst(scalars.first == "\u{FEFF}" ? 1 : 0),
      interpolation: ComposeInterpolation(variables.merging(outer).untracked))
    defer { for warning in reader.interpolation.warnings { system.printComposeWarning(warning) } }
    while reader.skipToStatement() { try reader.statement(into: &variables, &system) }
  }

  /// Reads one statement. One that causes a warning or an error is recorded in the transcript,
  /// because a replay must print the same message.
  private mutating func statement(into variables: inout ComposeVariables, _ system: inout System)
    throws(Halt)
  {
    let firstLine: Range<Int> = rest.prefix { $0 != "\n" }.indices
    let referenceCount: Int = interpolation.references.count
    let warningCount: Int = interpolation.warnings.count
    let number: Int = line
    var nameEnd: Int = rest.startIndex
    var inherited: [String] = []
    /// This statement up to offset `end`, and the statements of the variables that it refers to.
    func sources(upTo end: Int) -> Set<ComposeVariables.Statement> {
      var all: Set<ComposeVariables.Statement> = []
      if let file {
        all = [ComposeVariables.Statement(file: file, range: firstLine.lowerBound..<end)]
      }
      for name in inherited + interpolation.references[referenceCount...].map(\.name) {
        all.formUnion((outer.untracked[name] == nil ? variables : outer).statements[name] ?? [])
      }
      return all
    }
    let key: (name: String, hasValue: Bool)
    let text: String?
    do throws(Halt) {
      key = try name()
      nameEnd = rest.startIndex
      if !key.hasValue { inherited = [key.name] }
      text = key.hasValue ? try value() : interpolation.variables[key.name]
    } catch {
      for source in sources(upTo: max(rest.startIndex, firstLine.upperBound)) { source.use() }
      throw error
    }
    let used: Set<ComposeVariables.Statement> = sources(upTo: rest.startIndex)
    if file == nil || interpolation.warnings.count > warningCount {
      for source in used { source.use() }
    }
    guard let text else { return }
    try system.spend(bytes: text.utf8.count + 64 * used.count)
    guard !key.name.isEmpty else { return }
    variables.set(key.name, to: text, from: used)
    variables.assignments.append(
      DockerSources.Assignment(
        key.name, text, path: path, line: number, nameRange: firstLine.lowerBound..<nameEnd))
    if outer.untracked[key.name] == nil { interpolation.variables.set(key.name, to: text) }
  }

  /// Skips white space and comments. Returns false at the end of the file.
  private mutating func skipToStatement() -> Bool {
    while let first = rest.first, first == "#" || first.properties.isWhitespace {
      if first == "\n" { line += 1 }
      rest = first == "#" ? rest.drop { $0 != "\n" } : rest.dropFirst()
    }
    return !rest.isEmpty
  }

  private mutating func name() throws(Halt) -> (name: String, hasValue: Bool) {
    if rest.starts(with: "export".unicodeScalars), rest.dropFirst(6).first.map(Self.isBlank) == true
    {
      rest = rest.dropFirst(6).drop(while: Self.isBlank)
    }
    let key = rest.prefix { $0 != "=" && $0 != ":" && $0 != "\n" }
    let unexpected = key.first {
      !Self.isBlank($0) && !"_.-[]".unicodeScalars.contains($0) && !$0.properties.isAlphabetic
        && $0.properties.numericType == nil
    }
    if let unexpected {
      let character = goQuoted(String(unexpected).replacingInvalidBytes)
      let statement = goQuoted(Self.text(rest.prefix { $0 != "\n" }))
      throw failure("line \(line): unexpected character \(character) in variable name \(statement)")
    }
    let name = Self.text(key).trimmed
    guard !name.contains(" ") else { throw failure("line \(line): key cannot contain a space") }
    rest = rest[key.endIndex...]
    guard rest.first == "=" || rest.first == ":" else { return (name, false) }
    rest = rest.dropFirst().drop(while: Self.isBlank)
    return (name, true)
  }

  private mutating func value() throws(Halt) -> String {
    let firstLine = rest.prefix { $0 != "\n" }
    guard let quote = rest.first, quote == "\"" || quote == "'" else {
      let comment = firstLine.indices.dropFirst().first {
        firstLine[$0] == "#" && firstLine[$0 - 1] == " "
      }
      rest = rest[(comment ?? firstLine.endIndex)...]
      return try expand(Self.text(firstLine[..<(comment ?? firstLine.endIndex)]).trimmed)
    }
    rest.removeFirst()
    var value = ""
    while let scalar = rest.popFirst() {
      if scalar == quote { return quote == "'" ? value : try expand(value) }
      if scalar == "\n" { line += 1 }
      guard scalar == "\\", let escaped = rest.popFirst() else {
        value.unicodeScalars.append(scalar)
        continue
      }
      if escaped == quote {
        value.unicodeScalars.append(quote)
      } else {
        value += (quote == "\"" ? Self.escapes[escaped] : nil) ?? "\\" + String(escaped)
      }
    }
    rest = firstLine
    throw failure("line \(line): unterminated quoted value \(Self.text(firstLine))")
  }

  private static let escapes: [Unicode.Scalar: String] = [
    "a": "\u{07}", "b": "\u{08}", "f": "\u{0C}", "n": "\n", "r": "\r", "t": "\t", "v": "\u{0B}",
    "\\": "\\", "$": "$$",
  ]

  private mutating func expand(_ text: String) throws(Halt) -> String {
    do throws(ComposeInterpolation.Problem) { return try interpolation.expand(text) } catch {
      switch error {
      case .invalid: throw failure("Invalid template: \(goQuoted(text))")
      case .missing(let problem): throw failure(problem)
      case .tooLarge(let limit): throw .exceeded(limit, by: path)
      }
    }
  }

  private func failure(_ problem: String) -> Halt { .failure("failed to read \(path): \(problem)") }

  private static func isBlank(_ scalar: Unicode.Scalar) -> Bool {
    "\t\u{0B}\u{0C}\r \u{85}\u{A0}".unicodeScalars.contains(scalar)
  }

  private static func text(_ scalars: ArraySlice<Unicode.Scalar>) -> String {
    String(String.UnicodeScalarView(scalars))
  }
}
