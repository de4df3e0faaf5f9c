import CEditShim
import Typography

/// Reads single keys and draws a status line. It shares the line editor's terminal mode and input
/// buffer, so a prompt can take over without losing input.
@MainActor package final class Keyboard {
  package enum Key: Sendable {
    case character(Character)
    case left, right
    /// Ctrl-D, or a closed terminal.
    case end
  }

  private let profile: TerminalProfile
  private let editor: LineEditor
  private var hasAnnouncedStatus: Bool = false

  /// Nil unless the process is in the foreground of a terminal.
  package init?(_ profile: TerminalProfile) {
    guard ce_is_foreground(), let editor = LineEditor(profile: profile) else { return nil }
    self.profile = profile
    self.editor = editor
  }

  /// Waits for a key. Returns nil after a signal or the timeout, which is in milliseconds.
  package func read(timeout: Int?) -> Key? {
    let code: Int32 = ce_read_key(timeout.map { Int32(clamping: $0) } ?? -1)
    // Arrow keys arrive as their Emacs equivalents, Ctrl-B (2) and Ctrl-F (6). Ctrl-D is 4.
    return switch code {
    case ..<0: nil
    case 2: .left
    case 4: .end
    case 6: .right
    default: .character(Character(Unicode.Scalar(UInt32(code)) ?? "\0"))
    }
  }

  /// Leaves the ASCII letter that was just read for the next prompt.
  package func unread() { ce_unread_byte() }

  private var redraws: Bool { !profile.isDumb && !profile.isAccessible }

  /// A terminal that cannot redraw a line gets only the first status.
  package func show(status: String) {
    defer { hasAnnouncedStatus = true }
    guard redraws else { return Output.write(hasAnnouncedStatus ? "" : status + "\n") }
    let width: Int = max(1, profile.columns - 1)
    Output.finishLine()
    Output.drawStatus(profile.styled(status.truncated(to: width).padded(to: width), .reversed))
  }

  package func clearStatus() { if redraws { Output.drawStatus(StyledText("")) } }
}
