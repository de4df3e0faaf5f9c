import Console
import Lessons
import Web

/// Publishes the frames of one session to the live view.
@MainActor
package struct ViewFeed {
  /// True to keep recent frames while the view is off. Keeping a frame makes the next line copy the
  /// world's journal, so this is for sessions that make such a copy anyway.
  package var keepsPast: Bool = false
  /// The last line and its frame, if one was made.
  private var input: String = ""
  private var entry: FrameHistory.Entry?

  package init() {}

  /// Adds the frame of a line that has finished.
  package mutating func add(_ session: any Session, input: String) {
    self.input = input
    guard wantsFrame(of: session) else {
      entry = nil
      return
    }
    let frame = ViewFrame(session, input: input, previous: entry?.frame)
    entry = LiveView.publish(frame, events: session.eventCount)
  }

  /// Makes the view show this session, if it shows another one or nothing yet.
  package mutating func show(_ session: any Session) {
    guard LiveView.isOn || keepsPast else { return }
    if entry == nil || entry !== LiveView.latest { add(session, input: input) }
  }

  /// Whether to make a frame. An exam offers only the tools of a real cluster, so the view does not
  /// follow it. While the view is off, only small worlds get frames.
  private func wantsFrame(of session: any Session) -> Bool {
    if LiveView.isOn { return !session.mode.isRestricted }
    return keepsPast && [.sandbox, .lesson].contains(session.mode)
      && session.eventCount <= FrameHistory.Limit.whileOff.events / 10
  }
}
