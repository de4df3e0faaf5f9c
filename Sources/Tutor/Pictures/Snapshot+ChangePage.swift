import Cluster
import Messages
import Narration
import Snapshots
import Timeline
import Why

// The page that `forward` and `rewind` print when they stop at a visible change, such as a pod
// becoming ready. The cursor's `count` is the number of changes in its `log` that have been passed.
// A `Choice` explains a component's decision between alternatives, such as the scheduler's.
// `focus.framing` is set if a lesson has chosen what the picture shows.
extension Snapshot {
  /// Returns the page for a stop. It is the same whether `forward` or `rewind` reached the stop.
  package func page(at cursor: ChangeCursor) -> TintedText {
    let log: ChangeLog = cursor.log
    let count: Int = cursor.count
    let hashes = NameHashes(self)
    var text: TintedText = ""
    if count > 0, let command = log.command(ofChange: count - 1) {
      let change: VisibleChange = log.changes[count - 1]
      text.append(row(change, number: count - command.changes.lowerBound, since: command.at))
      text.append(picture(at: change))
      let choices: TintedText = choiceLines(at: change)
      // For a binding, the choice explains the node or volume, and the preceding change does not.
      if change.kind != .bound || choices.isEmpty, let cause = cause(of: change, in: log.world) {
        text.append(labeled(cause.label, cause.text))
      }
      text.append(choices)
    } else {
      text.append(Text("Nothing has changed yet.\n", "还没有任何变化。\n")[language], nil)
      text.append(picture(at: log.changes[0]))
    }
    // Do not reveal a change that has not happened yet.
    guard count < log.changes.count, log.changes[count].position <= timeline.branch.tip,
      let next = log.command(ofChange: count)
    else { return hashes.dimmed(text) }
    let isNewCommand: Bool = next.changes.lowerBound == count && !next.line.isEmpty
    text.append(
      labeled(
        Text("Next:  ", "下一步："),
        isNewCommand ? "$ " + next.line.firstLine : log.changes[count].text[language]))
    return hashes.dimmed(text)
  }

  /// Returns the picture at a change, limited so that the whole page fits 24 rows.
  package func picture(at change: VisibleChange) -> TintedText {
    CardText(Illustrator(self, focus.at(change)).cards, for: self)
      .text(rows: focus.framing == nil ? 7 : 12)
  }

  /// Returns the choices behind a change. They are hidden while a lesson is paused or hides causes,
  /// because the lesson may be asking the learner for them.
  private func choiceLines(at change: VisibleChange) -> TintedText {
    guard !hidesCauses, !isPaused else { return "" }
    let investigation = Investigation(self)
    let choices: [Choice] =
      investigation.choices(at: change) + investigation.trafficChoices(at: change)
    let period: String = Text(".", "。")[language]
    let hasRoom: Bool = choices.count == 1 && focus.framing == nil
    var text: TintedText = ""
    for choice in choices.prefix(2) {
      text.append(labeled(Text("Choice: ", "选择："), choice.sentence[language] + period))
      if hasRoom, let comparison = choice.comparison {
        text.append(prose("\(comparison[language])\(period)", behind: "    "))
      }
    }
    return text
  }

  private func labeled(_ label: Text, _ text: String) -> TintedText {
    prose("\(text)", behind: "  \(label[language], .faint)")
  }
}
