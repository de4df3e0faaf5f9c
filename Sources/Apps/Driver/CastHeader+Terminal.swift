import Platform
import Terminal
import TranscriptFormat

extension CastHeader {
  /// The header of a recording that begins now, on this terminal.
  package init(_ profile: TerminalProfile, command: String) {
    self.init()
    columns = profile.columns
    rows = profile.rows
    terminal = CurrentProcess.environment["TERM"] ?? ""
    timestamp = SystemClock.unixTime
    self.command = command
  }
}
