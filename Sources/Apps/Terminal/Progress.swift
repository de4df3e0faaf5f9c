import Platform
import Typography

/// One line on standard error about work that takes longer than half a second; gone afterwards.
///
/// Silent unless standard error is a terminal that can take a line back, and for screen readers.
package struct Progress {
  private let isShown: Bool
  private let columns: Int
  private let began = SystemClock.monotonic.milliseconds
  private var last: Int64 = 0
  private var isDrawn = false

  package init(profile: TerminalProfile) {
    isShown = profile.isErrorTerminal && !profile.isDumb && !profile.isAccessible
    columns = profile.columns
  }

  /// Says how far the work is. Cheap: call it as often as convenient.
  package mutating func report(_ text: @autoclosure () -> String) {
    guard isShown else { return }
    let now = SystemClock.monotonic.milliseconds - began
    guard now >= 500 && (!isDrawn || now - last >= 100) else { return }
    last = now
    isDrawn = true
    Output.overdraw(text().truncated(to: columns - 1))
  }

  /// Removes the line. To be called before anything else is written.
  package mutating func finish() {
    if isDrawn { Output.overdraw("") }
    isDrawn = false
  }
}
