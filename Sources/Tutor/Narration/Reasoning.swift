/// The output of `why` in two equivalent forms: text for a terminal, and rows for a web page.
package struct Reasoning: Hashable, Sendable {
  package struct Row: Hashable, Sendable {
    package enum Role: String, Sendable {
      case cause, waiting, repaired, fix, note, choice, remark, caption, evidence, preformatted
      /// An unmet goal of the current task, and the statement that nothing is wrong.
      case goal, healthy
      /// Links of a chain: from a symptom toward its cause, or from a command to what followed.
      case reason, effect
    }

    package let role: Role
    package let text: String
    package var label: String = ""
    /// The reason for a link in a chain, or what to look for in an evidence command's output.
    package var detail: String = ""
    /// The picture IDs that may identify the row's subject, best match first.
    package var things: [String] = []
    /// The commands in `text`.
    package var commands: [String] = []

    package init(
      role: Role, text: String, label: String = "", detail: String = "", things: [String] = [],
      commands: [String] = []
    ) {
      self.role = role
      self.text = text
      self.label = label
      self.detail = detail
      self.things = things
      self.commands = commands
    }
  }

  package private(set) var text: String = ""
  package private(set) var rows: [Row] = []

  package init() {}

  /// - Parameter printed: The row's terminal text. Defaults to its label and text on one line.
  package init(_ row: Row, printed: String? = nil) {
    text = printed ?? (row.label + row.text + "\n")
    rows = [row]
  }

  /// Creates a single row from `lines`, which should end with a newline, or no row if it is empty.
  package init(
    _ role: Row.Role, _ lines: String, label: String = "", things: [String] = [],
    commands: [String] = []
  ) {
    guard !lines.isEmpty else { return }
    text = label + lines
    let shown: String = lines.hasSuffix("\n") ? String(lines.dropLast()) : lines
    rows = [Row(role: role, text: shown, label: label, things: things, commands: commands)]
  }

  package init(joining parts: [Reasoning]) {
    for part in parts { append(part) }
  }

  package mutating func append(_ other: Reasoning) {
    text += other.text
    rows += other.rows
  }
}
