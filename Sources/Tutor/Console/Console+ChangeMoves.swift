import Messages
import Narration
import Pictures
import Resources
import Snapshots
import Timeline

// Implements `forward`, `rewind` and `changes`. They work with *visible changes*, such as a pod
// becoming ready, instead of events. A `ChangeCursor` has a `log` of those changes and the `count`
// of those already passed. `log.extend()` simulates further to find more, and `log.stops` has the
// timeline position for each count. The *tip* is the latest position that has been reached.
extension Console {
  /// True while `rewind` has left the console in the past.
  package var isRewound: Bool {
    debugger.changeCursor?.wrappedValue.position == timeline.position && isLookingBack
  }

  /// Hides what has happened so far from `changes` and `rewind`, as when a lesson's step begins.
  package mutating func beginChanges() {
    debugger.earliestChange = timeline.position
    debugger.changeCursor = nil
  }

  /// Moves by `distance` visible changes, backward if negative, and describes the change reached.
  mutating func move(byChanges distance: Int) -> Outcome {
    var cursor: ChangeCursor = snapshot.currentCursor
    while cursor.count + distance > cursor.log.changes.count, cursor.log.extend() {}
    let target: Int = min(max(0, cursor.count + distance), cursor.log.changes.count)
    let isClamped: Bool = target != cursor.count + distance
    let minutes: Int64 = ChangeLog.horizon.count / 60_000
    let limit: Text =
      distance > 0
      ? Text(
        "No more changes are coming in the next \(minutes) minutes.", "接下来的 \(minutes) 分钟内不会再有变化。")
      : Text("There are no earlier changes.", "没有更早的变化了。")
    defer { debugger.changeCursor = Shared(wrappedValue: cursor) }
    guard target != cursor.count else { return .refused(limit[language], exit: 1) }
    let stop: TimelinePosition = cursor.log.stops[target]
    // A read-only line can add an injection at the tip, which is no reason to stay in the past.
    let isTip: Bool =
      target == cursor.log.changes.count && stop.events == timeline.branch.tip.events
    timeline.go(to: isTip ? timeline.branch.tip : stop)
    cursor.count = target
    cursor.position = timeline.position
    return Outcome(picture: snapshot.page(at: cursor), err: isClamped ? limit[language] + "\n" : "")
  }

  /// After the session's first `step` or `back`, suggests the commands that skip internal events.
  mutating func suggestChanges() {
    guard !debugger.hasSuggestedChanges else { return }
    debugger.hasSuggestedChanges = true
    let text = Text(
      "(step and back move by internal events. forward and rewind move by visible changes, and changes lists them.)\n",
      "（step 和 back 按内部事件移动。forward 和 rewind 按可见的变化移动，changes 可列出这些变化。）\n")
    say(laidOut(Outcome(err: text[language])))
  }

  mutating func listChanges() -> Outcome {
    let cursor: ChangeCursor = snapshot.currentCursor
    debugger.changeCursor = Shared(wrappedValue: cursor)
    return snapshot.changeList(at: cursor)
  }
}
