import Manifest
import Messages
import Tree

/// A parsed YAML file of a course, with the line number of each value.
package final class DataFile: Sendable {
  package let path: String
  /// The path as error messages show it.
  package let location: String
  let requiresBothLanguages: Bool
  package let log: ProblemLog?
  /// The course that it belongs to.
  package let files: LessonFiles?
  /// The lines with ambiguous YAML keys or values, which were reported to the log.
  let ambiguousLines: Set<Int>
  private let document: ManifestDocument

  package convenience init(_ path: String, in files: LessonFiles) throws(LessonProblem) {
    try self.init(path, text: files.text(path), in: files)
  }

  package init(
    _ path: String, text: String, in files: LessonFiles? = nil, allowsDates: Bool = false
  )
    throws(LessonProblem)
  {
    self.path = path
    let location = files?.location(of: path) ?? path
    self.location = location
    requiresBothLanguages = files?.isStrict ?? false
    log = files?.log
    self.files = files
    let ambiguities: [StrictYAMLError]
    do throws(StrictYAMLError) {
      let parsed = try StrictYAML.parse(text, allowsDates: allowsDates)
      ambiguities = parsed.ambiguities
      if files?.log == nil, let first = ambiguities.first { throw first }
      document = try StrictYAML.single(parsed.documents)
    } catch {
      throw LessonProblem(
        location, error.line, error.problem + Self.advice(for: text, at: error.line ?? 0))
    }
    ambiguousLines = Set(ambiguities.compactMap(\.line))
    for error in ambiguities { log?.add(LessonProblem(location, error.line, error.problem)) }
  }

  /// Suggests a fix for a syntax error at a line, as a suffix for the message; empty if none is
  /// likely.
  private static func advice(for text: String, at line: Int) -> String {
    let rows: ArraySlice<Substring> = text.split(separator: "\n", omittingEmptySubsequences: false)
      .prefix(line)
    guard let row = rows.last else { return "" }
    if row.contains(": `") || row.contains("- `") {
      return "; put quotes around a text that starts with a backtick"
    }
    // A line is probably misindented if no earlier line or list item starts in its column, unless
    // the previous line opens a block.
    let margins: [Int] = rows.dropLast().flatMap {
      [$0.prefix { $0 == " " }.count, $0.prefix(while: " -".contains).count]
    }
    let margin: Int = row.prefix { $0 == " " }.count
    let isStray: Bool = margin > 0 && !margins.contains(margin) && rows.dropLast().last?.last != ":"
    return isStray ? "; check this line's indentation" : ""
  }

  package var root: Entry { Entry(value: document.value, path: "", file: self) }
  package func line(of path: String) -> Int? { document.position(of: path)?.line }
}

/// A value in a YAML file, with its path. Its accessors convert the value to the expected type, and
/// report a problem at the value's line if that fails.
package struct Entry: Sendable {
  package let value: Value
  /// The field path, in the style of Kubernetes API errors: `steps[2].answer`.
  package let path: String
  package let file: DataFile

  package init(value: Value, path: String, file: DataFile) {
    self.value = value
    self.path = path
    self.file = file
  }

  package var line: Int? { file.line(of: path) }

  package func problem(_ message: String) -> LessonProblem {
    var problem = LessonProblem(
      file.location, line, (path.isEmpty ? "" : path + ": ") + message, field: path)
    problem.isFollowUp = file.log?.explains(self) ?? false
    return problem
  }

  // MARK: Members

  /// Checks that this is a mapping and has no fields other than these.
  @discardableResult
  package func only(_ names: String...) throws(LessonProblem) -> Entry { try only(names) }

  @discardableResult
  package func only(_ names: [String]) throws(LessonProblem) -> Entry {
    guard value.object != nil else { return try reportMismatch("a mapping", else: self) }
    for name in value.object?.names ?? [] where !names.contains(name) {
      let field: Entry = member(name, .null)
      try field.report(
        field.problem("unknown field; expected one of \(names.joined(separator: ", "))"),
        leavesGap: true)
    }
    return self
  }

  /// The members of a mapping, including those that are null.
  package var members: [(name: String, entry: Entry)] {
    (value.object ?? Fields()).map { ($0.key, member($0.key, $0.value)) }
  }

  /// The items of a list; none for any other value.
  package var items: [Entry] {
    (value.array ?? []).enumerated().map {
      Entry(value: $0.element, path: "\(path)[\($0.offset)]", file: file)
    }
  }

  package var children: [Entry] { items + members.map(\.entry) }

  private func member(_ name: String, _ value: Value) -> Entry {
    Entry(value: value, path: path.isEmpty ? name : path + "." + name, file: file)
  }

  package subscript(name: String) -> Entry? {
    guard let found = value[name], !found.isNull else { return nil }
    return member(name, found)
  }

  /// Returns a field. If it is missing and problems go to a log, returns a null placeholder.
  package func required(_ name: String) throws(LessonProblem) -> Entry {
    if let found = self[name] { return found }
    var failure: LessonProblem = problem("missing required field \(name)")
    if value.object == nil { failure = mismatch("a mapping") } else { failure.isFollowUp = false }
    let placeholder: Entry = member(name, .null)
    try placeholder.report(failure, leavesGap: true)
    return placeholder
  }

  // MARK: Types

  private func mismatch(_ type: String) -> LessonProblem {
    let found: String =
      switch value {
      case .null: "nothing"
      case .bool: "a boolean"
      case .int: "an integer"
      case .decimal: "a decimal number"
      case .string: "a string"
      case .array: "a list"
      case .object: "a mapping"
      }
    // YAML reads unquoted prose that contains ": " as a mapping with one key.
    let isSplit: Bool = members.count == 1 && members[0].name.contains(" ")
    var problem: LessonProblem = problem(
      "expected \(type), found \(found)"
        + (isSplit ? "; put quotes around a text that contains \": \"" : ""))
    if value.string == nil, children.isEmpty, isAmbiguous { problem.isFollowUp = true }
    return problem
  }

  /// Reports that the value has the wrong type. Returns the placeholder if problems go to a log.
  private func reportMismatch<Result>(_ type: String, else placeholder: Result)
    throws(LessonProblem)
    -> Result
  {
    try report(mismatch(type), leavesGap: type == "a list")
    return placeholder
  }

  package func list() throws(LessonProblem) -> [Entry] {
    guard value.array != nil else { return try reportMismatch("a list", else: []) }
    return items
  }

  package func string() throws(LessonProblem) -> String {
    guard let text = value.string else { return try reportMismatch("a string", else: "") }
    return text
  }

  /// Reads any scalar as a string: text, a number or a Boolean.
  package func word() throws(LessonProblem) -> String {
    switch value {
    case .string(let text), .decimal(let text): text
    case .int(let number): String(number)
    case .bool(let flag): flag ? "true" : "false"
    default: try reportMismatch("a string or a number", else: "")
    }
  }

  package func integer(in range: ClosedRange<Int>) throws(LessonProblem) -> Int {
    guard let number = value.int else {
      return try reportMismatch("an integer", else: range.lowerBound)
    }
    guard range.contains(Int(number)) else {
      try report("must be between \(range.lowerBound) and \(range.upperBound), found \(number)")
      return range.lowerBound
    }
    return Int(number)
  }

  package func flag() throws(LessonProblem) -> Bool {
    guard let flag = value.bool else { return try reportMismatch("true or false", else: false) }
    return flag
  }

  /// Reads an ID, which consists of lowercase letters, digits and hyphens.
  package func identifier() throws(LessonProblem) -> String {
    let text = try word()
    if text.isEmpty || !text.utf8.allSatisfy(\.isIdentifier) {
      try report("invalid ID \"\(text)\": use only lowercase letters, digits and hyphens")
    }
    return text.isEmpty ? path : text
  }

  package func choice<Choice: RawRepresentable & CaseIterable>(
    _ type: Choice.Type
  ) throws(LessonProblem) -> Choice where Choice.RawValue == String {
    let text = try string()
    guard let found = Choice(rawValue: text) else {
      let known = Choice.allCases.map(\.rawValue).joined(separator: ", ")
      throw problem("unsupported value \(text); expected one of \(known)")
    }
    return found
  }

  /// Reads `{en: …, zh-Hans: …}`. Unless the file requires both languages, one of them or a plain
  /// string is enough.
  package func bothLanguages() throws(LessonProblem) -> Text {
    if !file.requiresBothLanguages, value.object == nil { return try Text(word(), word()) }
    return try Text(translation(.english).string(), translation(.chinese).string())
  }

  /// The field of `{en: …, zh-Hans: …}` for a language. Falls back to another language, unless the
  /// file requires both.
  package func translation(_ language: Language) throws(LessonProblem) -> Entry {
    let tags: [String] =
      file.files?.isBuiltIn == true
      ? ["en", "zh-Hans"] : members.map(\.name).filter(\.isLanguageTag)
    try only(["en", "zh-Hans"] + tags.filter { Language(rawValue: $0) == nil })
    let preferredTag: String? = LessonFiles.tag(
      for: language, preferring: file.files?.languageTag, among: tags)
    guard !file.requiresBothLanguages,
      let found = ([preferredTag ?? "", "en", "zh-Hans"] + tags).lazy.compactMap({ self[$0] }).first
    else { return try required(language.rawValue) }
    return found
  }

  /// Reads a string or a list of strings.
  package func lines() throws(LessonProblem) -> [String] {
    if let text = value.string { return [text] }
    return try list().mapping { entry throws(LessonProblem) in try entry.string() }
  }

  /// Checks that the file's `format` version is not newer than this program supports.
  package func checkFormat(upTo newest: Int = 1) throws(LessonProblem) {
    let format = try required("format").integer(in: 1...1_000_000)
    guard format <= newest else {
      throw try required("format").problem("version \(format) requires a newer kubestep")
    }
  }
}

extension UInt8 {
  fileprivate var isIdentifier: Bool {
    (UInt8(ascii: "a")...UInt8(ascii: "z")).contains(self)
      || (UInt8(ascii: "0")...UInt8(ascii: "9")).contains(self) || self == UInt8(ascii: "-")
  }
}

extension Optional {
  /// `map` with a typed throw.
  package func mapping<Result, Failure: Error>(
    _ transform: (Wrapped) throws(Failure) -> Result
  ) throws(Failure) -> Result? {
    guard let self else { return nil }
    return try transform(self)
  }
}

extension Array {
  /// `map` with a typed throw.
  package func mapping<Result, Failure: Error>(
    _ transform: (Element) throws(Failure) -> Result
  ) throws(Failure) -> [Result] {
    var results: [Result] = []
    results.reserveCapacity(count)
    for element in self { results.append(try transform(element)) }
    return results
  }
}
