import Tree

/// One instruction of a Dockerfile, before variables are expanded.
struct DockerfileInstruction: Hashable {
  struct Heredoc: Hashable {
    let name: String
    /// False if the delimiter is quoted.
    let expands: Bool
    /// True for `<<-`.
    let stripsTabs: Bool
    /// The lines as they are written, with their line endings.
    var raw: String = ""

    /// Nil for a word that does not start a here-document.
    init?(_ word: String) {
      let operand = word.drop(while: \.isNumber)
      guard operand.hasPrefix("<<") else { return nil }
      stripsTabs = operand.hasPrefix("<<-")
      let delimiter = operand.dropFirst(stripsTabs ? 3 : 2)
      name = delimiter.filter { !"\"'\\".contains($0) }
      expands = !delimiter.contains { "\"'".contains($0) }
      if name.isEmpty || name.contains("<") { return nil }
    }

    var content: String {
      guard stripsTabs else { return raw }
      let lines = raw.utf8Lines.map { $0.drop { $0 == UInt8(ascii: "\t") } }
      return String(decoding: Array(lines.joined(separator: [UInt8(ascii: "\n")])), as: UTF8.self)
    }
  }

  /// The keyword as it is written.
  let keyword: String
  /// The keyword in uppercase.
  let name: String
  /// Everything after the keyword.
  let rest: String
  /// The flags before the arguments, without quotes: `--from=build`.
  private(set) var flags: [String] = []
  /// Everything after the flags.
  private(set) var text: String
  private(set) var heredocs: [Heredoc] = []
  /// The instruction's line numbers, counted from 1.
  var lines: ClosedRange<Int>
  /// True for an ONBUILD instruction of the base image.
  var isTrigger: Bool = false
  let escape: Unicode.Scalar

  init(_ line: String, lines: ClosedRange<Int>, escape: Unicode.Scalar) {
    (keyword, rest) = Self.firstWord(line)
    name = keyword.uppercased()
    text = rest
    self.lines = lines
    self.escape = escape
    guard text.hasPrefix("--") else { return }
    for word in DockerfileLexer.split(text, escape: escape).prefix(while: { $0.hasPrefix("--") }) {
      text = text.dropFirst(word.count).trimmed
      if word == "--" { break }
      flags.append(word.filter { $0 != "\"" && $0 != "'" })
    }
  }

  static func firstWord(_ text: String) -> (word: String, rest: String) {
    let word = text.prefix { !$0.isASCII || !$0.isWhitespace }
    return (String(word), text.dropFirst(word.count).trimmed)
  }

  /// The arguments parsed as a nested instruction, for ONBUILD and HEALTHCHECK.
  var trigger: DockerfileInstruction { DockerfileInstruction(text, lines: lines, escape: escape) }

  /// Reads the bodies of the instruction's here-documents from `file[next...]`, and advances
  /// `next`.
  mutating func readHeredocs(_ file: [String], _ next: inout Int) throws(DockerfileError) {
    let command = name == "ONBUILD" ? trigger : self
    guard ["RUN", "COPY", "ADD"].contains(command.name), command.json == nil else { return }
    for var heredoc in command.words.compactMap(Heredoc.init) {
      while true {
        guard next < file.count else { throw DockerfileError("unterminated heredoc", lines: lines) }
        let line = file[next]
        next += 1
        let bare = line.withoutCarriageReturns.drop { heredoc.stripsTabs && $0 == "\t" }
        if bare == heredoc.name { break }
        heredoc.raw += line + "\n"
      }
      heredocs.append(heredoc)
    }
    lines = lines.lowerBound...next
  }

  /// The text followed by its here-documents, as a shell or an ONBUILD trigger needs it.
  var textWithHeredocs: String { text + heredocs.map { "\n" + $0.raw + $0.name }.joined() }

  /// The arguments split at white space outside quotes, which are kept. `<< EOF` is one argument.
  var words: [String] {
    DockerfileLexer.split(text, escape: escape).reduce(into: []) { words, word in
      let isDelimiter = word.allSatisfy { $0.isLetter || "_\"'".contains($0) }
      if words.last == "<<" || words.last == "<<-", isDelimiter {
        words[words.count - 1] += word
      } else {
        words.append(word)
      }
    }
  }

  var jsonItems: [Value]? { text.hasPrefix("[") ? (try? Value(json: text))?.array : nil }

  /// The arguments in exec form; nil in shell form.
  var json: [String]? { jsonItems?.compactMap(\.string) }

  /// The arguments of COPY, ADD, VOLUME, EXPOSE and FROM. Quotes do not protect white space.
  var list: [String] {
    json ?? (heredocs.isEmpty ? text.split(whereSeparator: \.isWhitespace).map(String.init) : words)
  }

  /// True for the legacy form `ENV NAME VALUE`.
  var isLegacyPair: Bool { words.first?.contains("=") == false }

  /// The names and values of ENV and LABEL.
  var pairs: [(String, String)] {
    isLegacyPair ? [Self.firstWord(text)] : words.map(RunFlags.splitAssignment)
  }

  func values(of flag: String) -> [String] {
    flags.map(RunFlags.splitAssignment).filter { $0.0 == "--" + flag }.map(\.1)
  }

  func flag(_ name: String) -> String? { values(of: name).first }

  /// True if a Boolean flag such as `--link` is present and not `false`.
  func isOn(_ name: String) -> Bool { flag(name).map { $0.lowercased() != "false" } ?? false }

  /// The paths that the step reads. `from` is a stage, image or named context, or nil for the main
  /// build context.
  var sources: [(from: String?, path: String)] {
    switch name {
    case "COPY", "ADD":
      list.dropLast().filter { Heredoc($0) == nil }.map { (flag("from"), $0) }
    case "RUN":
      values(of: "mount").compactMap { try? RunMount($0) }
        .filter { $0.kind == .bind || $0.from != nil }.map { ($0.from, $0.source ?? ".") }
    default: []
    }
  }

  /// True if the step can change files. Only these steps are numbered in the progress display.
  var changesFiles: Bool {
    ["RUN", "COPY", "ADD"].contains(name) || name == "WORKDIR" && text != "/"
  }
}
