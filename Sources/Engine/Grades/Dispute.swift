import Messages
import Scoring
import TranscriptFormat
import Tree

/// A transcript from another build whose replay did not confirm its record. The replay may be wrong
/// because the model has changed, and the record because anyone can edit a file.
package struct Dispute: Hashable, Codable, Sendable {
  package enum Side: CaseIterable, Sendable { case record, replay }

  /// Nil for an unsubmitted exam without provisional points.
  package var record: RecordedResult?

  package init(record: RecordedResult?) { self.record = record }
}

/// The result that a transcript's records claim, with the history that late penalties need.
package struct RecordedResult: Hashable, Codable, Sendable {
  package var items: [ScoredItem]
  var milestones: [AttemptHistory.Milestone] = []
  /// In an exam, this is the last input before `submit`, which may not have reached a cluster.
  var lastScoringInput: Int = 0
  var isCompleted: Bool

  /// - Parameter untouched: the session's items before any input. A transcript lists only the ones
  ///   that the learner has reached.
  package init?(_ transcript: Transcript, untouched: [ScoredItem]) {
    guard transcript.format > 1 else {
      guard let total = Format1.recordedScore(in: transcript) else { return nil }
      items = [ScoredItem(id: "total", kind: "task", outcome: .passed, maximum: total.maximum)]
      items[0].score = total.score
      lastScoringInput = transcript.lines.count
      isCompleted = true
      return
    }
    guard let claimed = transcript.claimedItems else { return nil }
    isCompleted = transcript.isFinished || transcript.isUnsubmittedExam
    guard isCompleted || !untouched.isEmpty else { return nil }
    let reached = Set(claimed.map(\.id))
    items = claimed + (isCompleted ? [] : untouched.filter { !reached.contains($0.id) })
    readHistory(of: transcript)
  }

  private mutating func readHistory(of transcript: Transcript) {
    let isExam: Bool = transcript.start?.kind == .exam
    var scores: [String: Int] = [:]
    var wasFinished: Bool = false
    for (index, line) in transcript.lines.enumerated() {
      let record: LineRecord = line.record
      defer { wasFinished = record.isFinished }
      // Reopening an exam clears its points, but it keeps what it was submitted with.
      if isExam, !record.isFinished {
        lastScoringInput = index + 1
        continue
      }
      var changes: [String: Int] = [:]
      for item in record.items where item.score != scores[item.id, default: 0] {
        changes[item.id] = item.score
        scores[item.id] = item.score
      }
      if !isExam, !changes.isEmpty || record.isFinished != wasFinished {
        lastScoringInput = index + 1
      }
      guard !changes.isEmpty else { continue }
      let total: Int = scores.values.reduce(0, +)
      milestones.append(AttemptHistory.Milestone(inputs: index + 1, score: total, changes: changes))
    }
  }
}

extension Grade {
  /// The verified result that one side of the dispute gives; nil if that side has no score.
  func settled(by side: Dispute.Side) -> Grade? {
    guard let dispute else { return nil }
    var grade: Grade = self
    grade.dispute = nil
    grade.problem = nil
    grade.problemExitCode = nil
    grade.removeFlags([.unverified, .notGraded])
    guard side == .record else { return problem == nil ? grade : nil }
    guard let record = dispute.record else { return nil }
    grade.items = record.items
    grade.isCompleted = record.isCompleted
    grade.history.milestones = record.milestones
    // Only a replay knows which of an exam's inputs reached a cluster, or its score at a deadline.
    if !history.isExam || problem != nil {
      grade.history.lastScoringInput = record.lastScoringInput
    }
    if let checkpoint = history.checkpoint, checkpoint.score > grade.points.score {
      var scores: [String: Int] = [:]
      grade.history.checkpoint = .init(inputs: checkpoint.inputs, record.items, since: &scores)
    }
    grade.flagUnearnedItems(stoppedAt: nil)
    return grade
  }

  /// The result of work that the class's own server recorded, whose record nobody could edit.
  package var trustingRecord: Grade {
    guard let evidence = flags.first(where: { $0.code == .unverified })?.text else { return self }
    let kept: Grade? = settled(by: .record)
    guard var grade = kept ?? settled(by: .replay) else { return self }
    let verdict: Text =
      kept == nil
      ? Text("the replayed score counts", "按重放得分计分")
      : Text("the recorded score counts, because the class server wrote it", "记录由班级服务器写入，因此按记录得分计分")
    let cause: [Text] = problem.map { [Text($0, $0)] } ?? []
    grade.add(GradeFlag(.replayDiffers, Text(joining: [evidence] + cause + [verdict])))
    return grade
  }
}

extension Dispute {
  var tree: Value {
    guard let record else { return .emptyObject }
    return [
      "items": .array(record.items.map(\.tree)),
      "milestones": .array(record.milestones.map(\.tree)),
      "lastScoringInput": .int(Int64(record.lastScoringInput)),
      "completed": .bool(record.isCompleted),
    ]
  }

  init(_ tree: Value) { record = RecordedResult(tree) }
}

extension RecordedResult {
  fileprivate init?(_ tree: Value) {
    guard let items = tree["items"]?.array else { return nil }
    self.items = items.compactMap(ScoredItem.init)
    milestones = (tree["milestones"]?.array ?? []).map(AttemptHistory.Milestone.init)
    lastScoringInput = Int(clamping: tree["lastScoringInput"]?.int ?? 0)
    isCompleted = tree["completed"] == true
  }
}
