import Shell

/// A command that arrives line by line. The lines of a here-document or a quoted string are only collected, because
/// parsing the whole command after each of them would take quadratic time.
package struct PendingCommand: Sendable {
  package private(set) var text: String
  private var terminator: Terminator?

  /// - Parameter firstLine: a line that is not a whole command.
  package init(_ firstLine: String) {
    text = firstLine
    terminator = Shell.terminator(of: firstLine)
  }

  /// False if the command stays incomplete with this line.
  package func mayEnd(in line: String) -> Bool { terminator?.mayEnd(in: line) ?? true }

  /// Adds a line, and returns true if the command is now complete.
  package mutating func append(_ line: String, isWhole: (String) -> Bool) -> Bool {
    text += "\n" + line
    guard mayEnd(in: line) else { return false }
    if isWhole(text) { return true }
    terminator = Shell.terminator(of: text)
    return false
  }

  /// Reads the lines that continue `firstLine`. `isComplete` is false if they run out before the command ends.
  package static func read(
    from firstLine: String, isWhole: (String) -> Bool, nextLine: () -> String?
  ) -> (text: String, isComplete: Bool) {
    if isWhole(firstLine) { return (firstLine, true) }
    var command = PendingCommand(firstLine)
    while let line = nextLine() {
      if command.append(line, isWhole: isWhole) { return (command.text, true) }
    }
    return (command.text, false)
  }
}
