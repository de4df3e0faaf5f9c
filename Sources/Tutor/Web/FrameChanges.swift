import Console
import Lessons
import Resources
import Simulation
import Tree

/// The visible changes of one input, which the web view steps through.
struct FrameChanges {
  /// Of a longer list, the first and the last half of this many are kept.
  static let limit: Int = 100

  /// The changes before `shown`, each with its number among all of them, from 1.
  private(set) var steps: [(number: Int, change: VisibleChange)] = []
  /// The change that the terminal stopped at, after `forward` or `rewind` or at a walk's pause.
  private let shown: VisibleChange?
  private let isShownNew: Bool
  private let count: Int
  private let console: Console
  private let start: Instant

  /// - Parameter earlier: nil at the start, or when what led here is hidden from the learner.
  init(_ session: any Session, _ console: Console, since earlier: (any Session, Console)?) {
    let typed = earlier.map { $1.world.now + ($1.timeline.isInPast ? .zero : $1.typingTime) }
    start = session.walkStart ?? earlier?.0.walkStart ?? typed ?? console.world.now
    let pause = session.pausedChange
    let earlierPause = earlier?.0.pausedChange
    let shown: VisibleChange? = console.steppedChange ?? pause?.change
    let before: VisibleChange? = earlier?.1.steppedChange ?? earlierPause?.change
    (self.console, self.shown) = (console, shown)
    isShownNew = shown.map { before?.isSame(as: $0) != true } ?? false

    var changes: [VisibleChange] = earlier.map { console.visibleChanges(since: $0.1) } ?? []
    if console.steppedChange == nil {
      // Pauses can divide the changes of one event.
      if let earlierPause, let start = earlier?.1, start.steppedChange == nil,
        isShownNew || console.hasMoved(since: start), console.eventCount >= start.eventCount
      {
        changes = earlierPause.unseen + changes
      }
      if let pause {
        let hidden: [VisibleChange] = [pause.change] + pause.unseen
        changes.removeAll { change in hidden.contains { $0.isSame(as: change) } }
      }
    }
    count = changes.count + (shown == nil ? 0 : 1)
    let half: Int = Self.limit / 2
    steps = changes.indices.filter { $0 < half || $0 >= changes.count - half }
      .map { ($0 + 1, changes[$0]) }
  }

  /// The changes that the previous frame did not have yet.
  var new: [VisibleChange] { steps.map(\.change) + (isShownNew ? shown.map { [$0] } ?? [] : []) }

  /// Adds the fields that `Data/js/types-frame.d.ts` describes.
  func add(to frame: inout Value, _ language: Language) {
    guard count > 0 else { return }
    frame["changeCount"] = .int(Int64(count))
    frame["changes"] = .array(steps.map { tree(of: $0.change, number: $0.number, language) })
    guard let shown else { return }
    frame["change"] = tree(of: shown, number: count, language)
    frame["isChangeNew"] = .bool(isShownNew)
  }

  private func tree(of change: VisibleChange, number: Int, _ language: Language) -> Value {
    let stepped = console.steppedChange.map { _ in console.changes }  // These count from a command.
    let command = stepped.flatMap { $0.log.command(ofChange: $0.count - 1 - count + number) }
    return [
      "number": .int(Int64(number)), "kind": .string(change.kind.rawValue),
      "text": .string(change.text[language]), "language": .string(language.rawValue),
      "time": .string(Console.elapsed(from: command?.at ?? start, to: change.at)),
      "subject": .array(console.sceneNames(of: change.subject).map(Value.string)),
    ]
  }
}

extension VisibleChange {
  fileprivate func isSame(as other: VisibleChange) -> Bool {
    event == other.event && at == other.at
      && (sentence.english == other.sentence.english || coincides(with: other)
        || kind == .ready && other.kind == .ready && revision == other.revision)
  }
}
