import Synchronization
import Tree
import Web

/// The most recent frames, shared by the prompt and the server's thread.
/// The lock covers only array operations; nothing is rendered or freed under it.
package final class FrameHistory: Sendable {
  package struct Limit {
    let frames: Int
    /// The most events that the frames may hold together. Each frame has a copy of its world's
    /// journal, at about 16 bytes an event, so this bounds their memory.
    let events: Int

    static let whileServing = Limit(frames: 500, events: 8_000_000)
    /// The limit while the view is off. These frames are kept in case the learner starts it later.
    package static let whileOff = Limit(frames: 50, events: 500_000)
  }

  /// A frame with its number in the history, which continues across lessons.
  package final class Entry: Sendable {
    let numbered: NumberedFrame
    /// The number of events in the frame's world.
    let events: Int

    init(number: Int, frame: ViewFrame, events: Int) {
      numbered = NumberedFrame(frame, number: number)
      self.events = events
    }

    package var number: Int { numbered.number }
    package var frame: ViewFrame { numbered.frame }
    package var summary: Value { numbered.summary }
  }

  private struct State {
    var entries: [Entry] = []
    var events: Int = 0
    var nextNumber: Int = 0
  }

  private let state: Mutex<State>

  package init(firstNumber: Int = 0) { state = Mutex(State(nextNumber: firstNumber)) }

  /// The frames in ascending order.
  package var entries: [Entry] { state.withLock { $0.entries } }

  /// Adds a frame and drops the oldest ones beyond the limit. The newest always stays.
  package func append(_ frame: ViewFrame, events: Int, limit: Limit) -> Entry {
    let (entry, dropped) = state.withLock { state in
      let entry = Entry(number: state.nextNumber, frame: frame, events: events)
      state.nextNumber += 1
      state.entries.append(entry)
      state.events += events
      var dropped: [Entry] = []
      while state.entries.count > 1,
        state.entries.count > limit.frames || state.events > limit.events
      {
        state.events -= state.entries[0].events
        dropped.append(state.entries.removeFirst())
      }
      return (entry, dropped)
    }
    // Release the dropped frames only after unlocking, because freeing a world is slow.
    return withExtendedLifetime(dropped) { entry }
  }
}
