/// What `why` says: a terminal's text, and the same as rows for a page.
package struct Reasoning: Hashable, Sendable {
  package struct Row: Hashable, Sendable {
    package enum Role: String, Sendable {
      case cause, waiting, repaired, fix, note, choice, remark, caption, evidence, preformatted
      /// What an open task lacks, and the statement that nothing is wrong.
      case goal, healthy
      /// Links of a chain: from a symptom toward its cause, or from a command to what followed.
      case reason, effect
    }

    package let role: Role
    package let text: String
    package var label: String = ""
    /// A link's own reason, or what to look for in a command's output.
    package var detail: String = ""
    /// The IDs that its subject may have in a picture, the best first.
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

  /// - Parameter printed: the row in a terminal; by default, its label and text on one line.
  package init(_ row: Row, printed: String? = nil) {
    text = printed ?? (row.label + row.text + "\n")
    rows = [row]
  }

  /// Lines that end with a newline.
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
