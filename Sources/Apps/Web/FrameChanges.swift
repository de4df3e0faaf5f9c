import Console
import Lessons
import Messages
import Narration
import Pictures
import Simulation
import Snapshots
import Timeline
import Tree

/// The visible changes of one input, which the web view steps through.
struct FrameChanges: Sendable {
  /// The most changes to list. A longer list keeps its first and last `limit / 2` changes.
  static let limit: Int = 100

  /// The changes before `shown`, each with its 1-based position in the unabridged list.
  private(set) var steps: [(number: Int, change: VisibleChange)] = []
  /// The change that the terminal stopped at, after `forward` or `rewind` or at a walk's pause.
  let shown: VisibleChange?
  /// The state before the changes; nil if the learner did not see it.
  let origin: Snapshot?
  /// False if the previous frame already stopped at `shown`.
  private let isShownNew: Bool
  /// The number of changes, including `shown` and those beyond `limit`.
  private let count: Int
  private let snapshot: Snapshot
  /// The simulated time from which the changes' elapsed times are measured.
  private let start: Instant

  /// - Parameter earlier: the state before the input. Nil for a session's first frame, or when the
  ///   setup that led to this state is hidden from the learner.
  init(_ session: any Session, _ snapshot: Snapshot, since earlier: (any Session, Snapshot)?) {
    let typedAt: Instant? = earlier.map { earlierSession, earlierSnapshot in
      let typingTime = earlierSession.console.settings.typingTime
      return earlierSnapshot.world.now + (earlierSnapshot.timeline.isInPast ? .zero : typingTime)
    }
    start =
      session.asLesson?.walkStart ?? earlier?.0.asLesson?.walkStart ?? typedAt ?? snapshot.world.now
    let pause = session.asLesson?.pausedChange
    let earlierPause = earlier?.0.asLesson?.pausedChange
    let shown: VisibleChange? = snapshot.steppedChange ?? pause?.change
    let before: VisibleChange? = earlier?.1.steppedChange ?? earlierPause?.change
    self.snapshot = snapshot
    self.shown = shown
    origin = earlier?.1
    isShownNew = shown.map { before?.isSame(as: $0) != true } ?? false

    var changes: [VisibleChange] = earlier.map { snapshot.visibleChanges(since: $0.1) } ?? []
    if snapshot.steppedChange == nil {
      // A walk can pause between the changes of one event. List those that the previous pause held
      // back, and hide those that the current pause holds back.
      if let earlierPause, let start = earlier?.1, start.steppedChange == nil,
        isShownNew || snapshot.hasMoved(since: start), snapshot.eventCount >= start.eventCount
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
  var new: [VisibleChange] {
    let listed: [VisibleChange] = steps.map(\.change)
    guard isShownNew, let shown else { return listed }
    return listed + [shown]
  }

  /// Adds the fields that `Data/js/types/frame.d.ts` describes.
  func add(to frame: inout Value, _ language: Language) {
    guard count > 0 else { return }
    frame["changeCount"] = .int(Int64(count))
    frame["changes"] = .array(steps.map { tree(of: $0.change, number: $0.number, language) })
    frame["beats"] = Value(numbers: Snapshot.beats(of: steps.map(\.change)))
    guard let shown else {
      frame["outcome"] = .string(snapshot.outcome(of: steps.map(\.change), since: origin))
      return
    }
    frame["change"] = tree(of: shown, number: count, language)
    frame["isChangeNew"] = .bool(isShownNew)
  }

  private func tree(of change: VisibleChange, number: Int, _ language: Language) -> Value {
    // After `forward` or `rewind`, a change's time is measured from the command that preceded it.
    let stepped = snapshot.steppedChange.map { _ in snapshot.changes }
    let command = stepped.flatMap { $0.log.command(ofChange: $0.count - 1 - count + number) }
    return [
      "number": .int(Int64(number)), "kind": .string(change.kind.rawValue),
      "text": .string(change.text[language]), "language": .string(language.rawValue),
      "time": .string(Snapshot.elapsed(from: command?.at ?? start, to: change.at)),
      "subject": .array(snapshot.sceneNames(of: change.subject).map(Value.string)),
    ]
  }
}

extension VisibleChange {
  /// Whether two values describe the same change, although they may have been derived separately
  /// and be worded differently.
  func isSame(as other: VisibleChange) -> Bool {
    event == other.event && at == other.at
      && (sentence.english == other.sentence.english || coincides(with: other)
        || kind == .ready && other.kind == .ready && revision == other.revision)
  }
}
