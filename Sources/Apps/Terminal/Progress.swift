import Platform
import Typography

/// A temporary progress line on standard error, for work that takes longer than half a second.
///
/// It is shown only if standard error is a terminal that can redraw a line, and never to a screen
/// reader.
package struct Progress {
  private let isShown: Bool
  private let columns: Int
  private let startTime = SystemClock.monotonic.milliseconds
  private var lastDrawTime: Int64 = 0
  private var isDrawn = false

  package init(profile: TerminalProfile) {
    isShown = profile.isErrorTerminal && !profile.isDumb && !profile.isAccessible
    columns = profile.columns
  }

  /// Updates the line, at most ten times a second. It is cheap to call often.
  package mutating func report(_ text: @autoclosure () -> String) {
    guard isShown else { return }
    let now = SystemClock.monotonic.milliseconds - startTime
    guard now >= 500 && (!isDrawn || now - lastDrawTime >= 100) else { return }
    lastDrawTime = now
    isDrawn = true
    Output.overdraw(text().truncated(to: columns - 1))
  }

  /// Erases the line. Call this before writing anything else.
  package mutating func finish() {
    if isDrawn { Output.overdraw("") }
    isDrawn = false
  }
}
