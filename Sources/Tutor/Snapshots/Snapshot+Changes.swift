import Cluster
import Messages
import Narration
import Simulation
import Timeline
import Typography

/// The position in the list of visible changes to which `forward` or `rewind` has moved.
package struct ChangeCursor: Sendable {
  package var log: ChangeLog
  /// The number of changes that have happened.
  package var count: Int
  /// The timeline's position after the move. `count` is stale at any other position.
  package var position: TimelinePosition
  /// The position at which `log` begins.
  let start: TimelinePosition
}

// Lists visible changes, the one-sentence descriptions of what happened, for the `changes`,
// `forward` and `rewind` commands. `ChangeLog` holds those of the timeline's current branch,
// grouped by the command that they follow.
extension Snapshot {
  /// The visible changes of this branch, and how many of them have happened.
  package var changes: (log: ChangeLog, count: Int) {
    let cursor: ChangeCursor = currentCursor
    return (cursor.log, cursor.count)
  }

  /// The change that `forward` or `rewind` stopped at; nil once time has moved in another way.
  package var shownChange: VisibleChange? {
    guard let cursor = changeCursor?.wrappedValue, cursor.position == timeline.position,
      cursor.count > 0,
      cursor.log.isCurrent(for: timeline)
    else { return nil }
    return cursor.log.changes[cursor.count - 1]
  }

  /// The cursor for the timeline's current position. It reuses the cached log if that is still
  /// valid.
  package var currentCursor: ChangeCursor {
    let start: TimelinePosition = max(
      earliestChange, TimelinePosition(events: timeline.start, injections: 0))
    let position: TimelinePosition = timeline.position
    if var cursor = changeCursor?.wrappedValue, cursor.start == start,
      cursor.log.isCurrent(for: timeline)
    {
      if cursor.position != position {
        cursor.count = cursor.log.count(at: position)
        cursor.position = position
      }
      return cursor
    }
    let log = ChangeLog(
      timeline, from: min(start, timeline.branch.tip))
    return ChangeCursor(log: log, count: log.count(at: position), position: position, start: start)
  }

  /// Formats text after a prefix. It wraps only in a terminal, so piped output has each sentence on
  /// one line.
  package func prose(_ text: TintedText, behind head: TintedText) -> TintedText {
    guard isTerminal else { return "\(head)\(text)\n" }
    let indent = String(repeating: " ", count: head.displayWidth)
    return text.wrapped(width: columns, indent: head, continuation: indent)
  }

  /// One row of the list of changes, such as
  /// `3.   +50s  node-lifecycle-controller marks node-2 NotReady`.
  package func row(
    _ change: VisibleChange, number: Int, since start: Instant, isMarked: Bool = false
  )
    -> TintedText
  {
    let time: String = Self.elapsed(from: start, to: change.at)
    let head: String
    if isAccessible {
      let marker: String = isMarked ? Text("Current: ", "当前：")[language] : ""
      head = marker + "\(number). \(time), "
    } else {
      let marker: String = isMarked ? "»" : " "
      head =
        marker + "\(number).".padded(to: 4, alignment: .right) + " "
        + time.padded(to: 6, alignment: .right) + "  "
    }
    return prose(
      change.tintedText(language), behind: TintedText(head, isMarked ? .changed : .faint))
  }

  /// `+0.4s`, `+50s`, `+5m50s`.
  package static func elapsed(from start: Instant, to end: Instant) -> String {
    let tenths: Int64 = max(0, end.microseconds - start.microseconds) / 100_000
    let seconds: Int64 = tenths / 10
    if seconds < 10 { return "+\(seconds).\(tenths % 10)s" }
    if seconds < 120 { return "+\(seconds)s" }
    return "+\(seconds / 60)m" + (seconds % 60 == 0 ? "" : "\(seconds % 60)s")
  }

  /// Describes an event that made no visible change, such as a status update.
  package func plainSentence(for entry: JournalEntry) -> TintedText {
    guard let write = entry.revisions.lazy.compactMap(world.api.store.change).first else {
      return TintedText(familiarSentence(for: entry), nil)
    }
    let objects = ObjectChanges(write, entry, ChangeReader(world))
    let english: String = objects.name.english
    let chinese: String = objects.name.chinese
    let action: Text =
      if write.old == nil {
        Text("creates \(english)", "创建 \(chinese)")
      } else if write.new == nil {
        Text("deletes \(english)", "删除 \(chinese)")
      } else {
        Text("updates \(english)", "更新 \(chinese)")
      }
    return "\(objects.actor, .actor) \(action[language])"
  }

  /// The object that an event wrote.
  package func subject(of entry: JournalEntry) -> VisibleChange.Subject? {
    entry.revisions.lazy.compactMap(world.api.store.change).first.map {
      .object(kind: $0.kind, $0.key)
    }
  }

  // MARK: The list

  /// The last command that was not read-only, or after a rewind the command whose changes are in
  /// progress.
  package func lastCommand(in log: ChangeLog, count: Int) -> ChangeLog.Command? {
    if timeline.isInPast, count < log.changes.count, shownChange != nil || count == 0 {
      let isBetween: Bool = log.command(ofChange: count)?.changes.lowerBound == count
      return log.command(ofChange: isBetween ? count : count - 1)
    }
    // Skip commands that had no changes and turn out to be read-only when tried again.
    var past: Timeline = timeline
    for command in log.commands.reversed() where command.before < timeline.position {
      guard command.changes.isEmpty, case .line(let line, let context)? = command.injection else {
        return command
      }
      past.go(to: command.before)
      if !isReadOnly(line, context, in: past.world) { return command }
    }
    return nil
  }

  /// The output of the `changes` command.
  package func changeList(at cursor: ChangeCursor) -> Outcome {
    let log: ChangeLog = cursor.log
    guard let command = lastCommand(in: log, count: cursor.count),
      !command.line.isEmpty || !command.changes.isEmpty
    else {
      let none: Text =
        earliestChange.events > 0
        ? Text("No command in this step has changed anything yet.", "这一步还没有命令带来任何变化。")
        : Text("No command has changed anything yet.", "还没有命令带来任何变化。")
      return Outcome(out: none[language] + "\n")
    }
    var text: TintedText = command.line.isEmpty ? "" : "$ \(command.line.firstLine)\n"
    let shown: [Int] = command.changes.filter { log.changes[$0].position <= timeline.branch.tip }
    let isRewound: Bool = cursor.count <= shown.last ?? -1
    for index in shown {
      text.append(
        row(
          log.changes[index], number: index - command.changes.lowerBound + 1, since: command.at,
          isMarked: isRewound && index == cursor.count - 1))
    }
    if shown.isEmpty {
      let none = Text(
        "No visible changes. Type forward to wait for the next one.",
        "没有可见的变化。输入 forward 可等待下一个变化。")
      text.append(prose("\(none[language])", behind: ""))
    }
    return Outcome(picture: NameHashes(self).dimmed(text))
  }
}
