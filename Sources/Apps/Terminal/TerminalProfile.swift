import CEditShim
import Platform

/// The terminal's capabilities, detected once from the process's environment.
package struct TerminalProfile: Sendable {
  package var isInputTerminal: Bool
  package var isOutputTerminal: Bool
  package var isErrorTerminal: Bool
  /// TERM is unset, empty or "dumb": no escape sequences at all.
  package var isDumb: Bool
  /// True if standard output gets colors and emphasis.
  package var hasColor: Bool
  let palette: Palette
  /// True with ACCESSIBLE=1, for screen readers: no boxes, no color and no redrawing.
  package var isAccessible: Bool
  /// True when lines are drawn with box-drawing characters; false for ASCII.
  package var drawsBoxes: Bool
  /// A width that overrides the window's.
  package var fixedColumns: Int?

  /// The window's current width, or 80 if standard output is not a terminal.
  package var columns: Int {
    if let fixedColumns { return fixedColumns }
    let size = isOutputTerminal ? Int(ce_columns(FileDescriptor.standardOutput.rawValue)) : 0
    return size > 0 ? size : 80
  }

  /// The window's current height, or 24 if standard output is not a terminal.
  package var rows: Int {
    let size = isOutputTerminal ? Int(ce_rows(FileDescriptor.standardOutput.rawValue)) : 0
    return size > 0 ? size : 24
  }

  /// The profile of this process.
  package static func current() -> TerminalProfile {
    TerminalProfile(
      isInputTerminal: FileDescriptor.standardInput.isTerminal,
      isOutputTerminal: FileDescriptor.standardOutput.isTerminal,
      isErrorTerminal: FileDescriptor.standardError.isTerminal
    ) { CurrentProcess.environment[$0] }
  }

  /// - Parameter environment: returns the value of an environment variable.
  package init(
    isInputTerminal: Bool, isOutputTerminal: Bool, isErrorTerminal: Bool, fixedColumns: Int? = nil,
    environment: (String) -> String?
  ) {
    self.isInputTerminal = isInputTerminal
    self.isOutputTerminal = isOutputTerminal
    self.isErrorTerminal = isErrorTerminal
    let term = environment("TERM") ?? ""
    isDumb = term.isEmpty || term == "dumb"
    isAccessible = environment("ACCESSIBLE") == "1"
    palette = Palette(environment: environment)
    let noColor = environment("NO_COLOR") ?? ""
    hasColor = isOutputTerminal && !isDumb && !isAccessible && noColor.isEmpty
    drawsBoxes = isOutputTerminal && !isAccessible && !isDumb && Self.isUTF8(environment)
    let columns = environment("COLUMNS").flatMap { Int($0) } ?? 0
    self.fixedColumns = fixedColumns ?? (!isOutputTerminal && columns > 0 ? columns : nil)
  }

  private static func isUTF8(_ environment: (String) -> String?) -> Bool {
    let names = ["LC_ALL", "LC_CTYPE", "LANG"]
    let locale = names.lazy.compactMap(environment).first { !$0.isEmpty }?.lowercased() ?? ""
    return locale.contains("utf-8") || locale.contains("utf8")
  }
}
