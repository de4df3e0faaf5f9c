import Assignments
import Scoring
import TranscriptFormat
import Tree

/// A record of when an attempt earned its points. It lets a grade be recomputed for a different
/// deadline without another replay.
package struct AttemptHistory: Hashable, Codable, Sendable {
  /// The score after a number of inputs.
  package struct Milestone: Hashable, Codable, Sendable {
    package let inputs: Int
    package let score: Int
    /// The scores of the items that have changed since the previous milestone, by ID.
    package let changes: [String: Int]

    package init(inputs: Int, score: Int, changes: [String: Int] = [:]) {
      self.inputs = inputs
      self.score = score
      self.changes = changes
    }

    /// - Parameter scores: by item ID, at the previous milestone. They are updated.
    package init(inputs: Int, _ items: [ScoredItem], since scores: inout [String: Int]) {
      var changes: [String: Int] = [:]
      for item in items where item.score != scores[item.id, default: 0] {
        changes[item.id] = item.score
        scores[item.id] = item.score
      }
      self.init(inputs: inputs, score: Points(items).score, changes: changes)
    }
  }

  package var clock = AttemptClock()
  /// The time of each input in Unix seconds, adjusted so that the times never decrease.
  package var dates: [Int64] = []
  /// A measure of how much work was done, used to detect that the work has changed: the score, or
  /// for an exam the number of inputs. Reading a page does not change it, and neither does the
  /// automatic submission of an expired exam.
  package var workDone: Int = 0
  /// The number of the last input that affected the result; 0 if none did.
  package var lastScoringInput: Int = 0
  /// Each change of a lesson's or a quiz's score, or each time that an exam ended. An exam can end
  /// more than once if it is reopened.
  package var milestones: [Milestone] = []
  /// An exam's score at the deadline. Judging clusters is slow, so no other intermediate score is
  /// computed.
  package var checkpoint: Milestone?
  /// `lastScoringInput` at the checkpoint.
  package var checkpointInput: Int = 0

  package init() {}

  /// The part of the history that is known without a replay.
  package init(_ transcript: Transcript) {
    clock = transcript.clock
    for line in transcript.lines { dates.append(max(dates.last ?? 0, transcript.date(of: line))) }
    lastScoringInput = dates.count
    workDone =
      isExam ? transcript.lines.count { !$0.record.isFinished } : Points(transcript.items).score
  }

  package var isExam: Bool { clock.minutes != nil }

  /// The time of an input, counted from 1. Number 0 gives the start of the attempt.
  package func date(ofInput number: Int) -> Int64 { dates.prefix(number).last ?? clock.start }

  /// The number of inputs that were typed by the deadline.
  func inputs(until deadline: Deadline?) -> Int {
    dates.prefix { $0 <= deadline?.unixSeconds ?? .max }.count
  }

  /// True if this history determines the score at the deadline, and false if that takes another
  /// replay.
  package func covers(_ deadline: Deadline?) -> Bool {
    let count: Int = inputs(until: deadline)
    return !isExam || count == 0 || count >= lastScoringInput || checkpoint?.inputs == count
  }

  func score(afterInputs count: Int, final: Int) -> Int {
    if count == 0 { return 0 }
    if count >= lastScoringInput { return final }
    if let checkpoint, checkpoint.inputs == count { return checkpoint.score }
    return milestones.last { $0.inputs <= count }?.score ?? 0
  }
}

extension AttemptHistory {
  var tree: Value {
    let number = { (value: Int) in Value.int(Int64(value)) }
    var tree: Value = [
      "start": .int(clock.start), "lastInput": .int(clock.lastInput), "tasks": number(clock.tasks),
      "finished": .bool(clock.isFinished), "dates": .array(dates.map(Value.int)),
      "extent": number(workDone), "lastScoringInput": number(lastScoringInput),
      "milestones": .array(milestones.map(\.tree)), "checkpointInput": number(checkpointInput),
    ]
    tree["minutes"] = clock.minutes.map(number)
    tree["checkpoint"] = checkpoint?.tree
    return tree
  }

  init(_ tree: Value) {
    let number = { (value: Value?) in Int(max(0, value?.int ?? 0)) }
    clock = AttemptClock(
      start: tree["start"]?.int ?? 0, lastInput: tree["lastInput"]?.int ?? 0,
      minutes: tree["minutes"].map(number), tasks: number(tree["tasks"]),
      isFinished: tree["finished"] == true)
    dates = (tree["dates"]?.array ?? []).compactMap(\.int)
    workDone = number(tree["extent"])
    lastScoringInput = number(tree["lastScoringInput"])
    milestones = (tree["milestones"]?.array ?? []).map(Milestone.init)
    checkpoint = tree["checkpoint"].map(Milestone.init)
    checkpointInput = number(tree["checkpointInput"])
  }
}

extension AttemptHistory.Milestone {
  var tree: Value {
    let changes: Value = changes.sorted(by: <).reduce(into: .emptyObject) {
      $0[$1.key] = .int(Int64($1.value))
    }
    return [.int(Int64(inputs)), .int(Int64(score)), changes]
  }

  init(_ tree: Value) {
    let number = { (value: Value?) in Int(max(0, value?.int ?? 0)) }
    let changes: [(String, Int)] =
      tree.array?.last?.object?.map { ($0.key, number($0.value)) } ?? []
    self.init(
      inputs: number(tree.array?.first), score: number(tree.array?.dropFirst().first),
      changes: Dictionary(changes) { $1 })
  }
}
