import FoundationEssentials
import Glibc
import Terminal
import Transcripts

extension CastHeader {
  /// The header of a recording that begins now, on this terminal.
  init(_ profile: TerminalProfile, command: String, title: String = "") {
    self.init()
    columns = profile.columns
    rows = profile.rows
    terminal = ProcessInfo.processInfo.environment["TERM"] ?? ""
    timestamp = Int64(Date().timeIntervalSince1970)
    self.command = command
    self.title = title
  }
}
