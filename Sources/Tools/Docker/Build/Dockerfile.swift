import Tree

/// An error in a Dockerfile, with BuildKit's message.
package struct DockerfileError: Error, Hashable {
  package enum Mistake: Hashable { case beforeFrom, unknownInstruction }

  package let message: String
  package var mistake: Mistake?
  /// The lines to show, counted from 1; nil if the caller supplies them.
  package var lines: ClosedRange<Int>?

  init(_ message: String, lines: ClosedRange<Int>? = nil, mistake: Mistake? = nil) {
    self.mistake = mistake
    self.message = message
    self.lines = lines
  }
}

/// A parsed Dockerfile (`frontend/dockerfile/parser` of moby/buildkit).
package struct Dockerfile: Hashable {
  private(set) var instructions: [DockerfileInstruction] = []
  /// The parser directives `syntax`, `escape` and `check`.
  private(set) var directives: [String: String] = [:]
  /// The last line of each instruction that has an empty line in its continuation.
  private(set) var emptyContinuations: [Int] = []
  let source: String

  var escape: Unicode.Scalar { directives["escape"] == "`" ? "`" : "\\" }

  /// BuildKit drops a UTF-8 byte order mark and accepts CRLF. It does not decode UTF-16.
  package init(parsing text: String) throws(DockerfileError) {
    source = text
    guard !text.isEmpty else { throw DockerfileError("the Dockerfile cannot be empty") }
    let lines = text.withoutByteOrderMark.utf8Lines.map { String(decoding: $0, as: UTF8.self) }
    try readDirectives(lines)
    var next = 0
    while next < lines.count {
      let first = next + 1
      let line = joinedLine(lines, &next)
      if line.isEmpty { continue }
      var instruction = DockerfileInstruction(line, lines: first...next, escape: escape)
      try instruction.readHeredocs(lines, &next)
      instructions.append(instruction)
    }
    guard !instructions.isEmpty else { throw DockerfileError("file with no instructions") }
    var hasStage = false
    for instruction in instructions {
      do throws(DockerfileError) { try instruction.validate() } catch {
        let prefix = "dockerfile parse error on line \(instruction.lines.lowerBound)"
        throw DockerfileError(
          "\(prefix): \(error.message)", lines: instruction.lines, mistake: error.mistake)
      }
      hasStage = hasStage || instruction.name == "FROM"
      guard hasStage || instruction.name == "ARG" else {
        throw DockerfileError(
          "no build stage in current context", lines: instruction.lines, mistake: .beforeFrom)
      }
    }
    guard hasStage else { throw DockerfileError("dockerfile contains no stages to build") }
  }

  /// Reads the parser directives, which end at the first line that is not a directive.
  private mutating func readDirectives(_ lines: [String]) throws(DockerfileError) {
    for line in lines.lazy.map(\.trimmed) {
      guard line.hasPrefix("#") else { return }
      let (key, text) = RunFlags.splitAssignment(String(line.dropFirst()))
      let name = key.trimmed.lowercased()
      let value = text.trimmed
      guard ["syntax", "escape", "check"].contains(name), !value.isEmpty else { return }
      guard directives.updateValue(value, forKey: name) == nil else {
        throw DockerfileError("only one \(name) parser directive can be used")
      }
      if name == "escape", value != "`", value != "\\" {
        throw DockerfileError("invalid escape token '\(value)' does not match ` or \\")
      }
    }
  }

  /// Joins the line at index `next` with its continuation lines, skipping comments and empty lines,
  /// and advances `next`. Returns an empty string for a comment or an empty line.
  private mutating func joinedLine(_ lines: [String], _ next: inout Int) -> String {
    var joined = ""
    var continues = false
    var hasEmptyLine = false
    repeat {
      var line = lines[next].unicodeScalars[...]
      next += 1
      let content = lines[next - 1].trimmed
      if content.isEmpty || content.utf8.first == UInt8(ascii: "#") {
        hasEmptyLine = hasEmptyLine || continues && content.isEmpty && next < lines.count
        continue
      }
      while let last = line.last, " \t\r".unicodeScalars.contains(last) { line.removeLast() }
      continues = line.last == escape && line.dropLast().last != escape
      joined += Substring(line.dropLast(continues ? 1 : 0))
    } while continues && next < lines.count
    if hasEmptyLine { emptyContinuations.append(next) }
    return joined.trimmed
  }

  /// Formats the lines around an error as Buildx does.
  static func excerpt(_ errorLines: ClosedRange<Int>?, of source: String, file: String) -> String {
    let lines = source.withUnixLineEndings.utf8Lines
    guard let errorLines, errorLines.upperBound <= lines.count else { return "" }
    var text = "\(file):\(errorLines.lowerBound)\n--------------------\n"
    for number in max(1, errorLines.lowerBound - 2)...min(lines.count, errorLines.upperBound + 2) {
      let label = String(repeating: " ", count: max(0, 4 - String(number).count)) + String(number)
      let line = String(decoding: lines[number - 1], as: UTF8.self).replacingInvalidBytes
      text += "\(label) | \(errorLines.contains(number) ? ">>>" : "   ") \(line)\n"
    }
    return text + "--------------------\n"
  }
}
