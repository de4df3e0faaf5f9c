import Cluster
import Console
import LessonContent
import Narration
import Pictures
import Snapshots
import Typography

/// Prints the screen at a pause of a walk, which is a step that runs a command and stops at chosen
/// events or at the hops of a packet.
///
/// `focus` says what to draw, and `Illustrator` turns it into cards, the units of a text picture.
/// `pendingSpans` is the lesson's output buffer.
extension Walkthrough {
  /// A screen has 24 rows, and one is the prompt.
  static let screenRows: Int = 23

  /// Shows the change or the hop, its picture, the lesson's text about it, and what to type. The
  /// picture gets the rows that remain on the screen.
  mutating func showStop() {
    guard !isHeadless, let pause = currentPause, let walk = currentWalk else { return }
    let focus: Focus = focus
    let hasCards: Bool = pause.event != nil || focus.framing != nil
    if hasCards { showChange(at: pause) } else { showHop(walk) }
    let picture = CardText(
      hasCards ? Illustrator(console.snapshot, focus).cards : [], for: console.snapshot)
    let pictureIndex: Int = pendingSpans.count
    show(part: "pause " + pause.id)
    sayInstructions()
    guard hasCards else { return }
    // The text was printed first to measure it. Now insert the picture above it.
    let used: Int = pendingSpans.map(\.text).joined().drop { $0 == "\n" }.count { $0 == "\n" }
    let text: TintedText = picture.text(rows: max(4, Self.screenRows - used - 1))
    let later: [Span] = Array(pendingSpans.dropFirst(pictureIndex))
    pendingSpans.removeLast(later.count)
    page { $0.add(.picture(picture.sentences)) { $0.verbatim(.text, tinted: "\(text)\n") } }
    pendingSpans += later
  }

  /// Shows the time and the sentence of the change at which the walk has paused.
  private mutating func showChange(at pause: Walk.Pause) {
    guard let pattern = pause.event, let entry = console.world.journal[walkState.position.event]
    else { return }
    let changes: [VisibleChange] = ChangeReader(console.world).changes(in: entry)
    let change: VisibleChange? = pausedIndex(in: changes, pattern).map { changes[$0] }
    let head: String = "  " + Snapshot.elapsed(from: walkState.startedAt, to: entry.at) + "  "
    let sentence: TintedText =
      change?.tintedText(language) ?? console.snapshot.plainSentence(for: entry)
    let lines: TintedText = NameHashes(console.snapshot).dimmed(sentence).wrapped(
      width: console.settings.columns, indent: TintedText(head, .faint),
      continuation: String(repeating: " ", count: head.count))
    let field: String = pattern.path.map { difference(at: $0, in: entry) } ?? ""
    page { page in
      page.add(.change(time: head.trimmed, sentence: sentence.plain)) {
        $0.verbatim(.emphasis, tinted: lines)
      }
      page.verbatim(.note, tinted: TintedText(field, .changed))
    }
    guard step.scene == .cluster, !console.settings.isAccessible,
      console.settings.columns >= ActorDiagram.width
    else { return }
    page { $0.add(.omitted) { $0.verbatim(.text, tinted: ActorDiagram(at: change).text) } }
  }

  /// The old and new value of the field that a pause waits for.
  private func difference(at path: String, in entry: JournalEntry) -> String {
    for change in entry.revisions.compactMap({ console.world.api.store.change($0) }) {
      let values: [String] = [change.old, change.new].map { $0?.tree.value(at: path)?.brief ?? "-" }
      guard values[0] != values[1] else { continue }
      // Omit a long value, such as a certificate, if the picture shows it.
      if values[1].count > 40 {
        let picture = CardText(Illustrator(console.snapshot, focus).cards, for: console.snapshot)
        if picture.sentences.contains(values[1].prefix(20)) { return "" }
      }
      return console.forScreenReader("\(path): \(values[0]) -> \(values[1])").truncated(to: 160)
        .hanging(behind: "    ", width: console.settings.columns)
    }
    return ""
  }
}
