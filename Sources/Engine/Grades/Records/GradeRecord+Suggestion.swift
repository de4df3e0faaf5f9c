import Assignments
import Messages
import Scoring
import Tree

// Tells the teacher how to release a *held* grade, which flags such as `late` withhold. An entry
// under `decisions` in the assignment file either accepts (waives) those flags or sets a
// percentage. `settle` finds the flags to accept, if that is enough.
extension GradeRecord {
  /// The lines that tell the teacher how to settle a held grade: any advice, and then pairs of an
  /// instruction and an entry for `decisions`. An entry replaces those about earlier work.
  package func suggestion(in language: Language) -> [String] {
    let needsGrade: Bool = state == .held || state == .missing && hasNoInput
    let advice: [String] = work.advice.map { [$0[language]] } ?? []
    guard needsGrade else { return work.hasStudent ? [] : advice }
    guard assignment != nil, work.decision?.contradiction == nil, let id = work.decisionID
    else { return advice }
    let scores: [(lead: Text, fields: String)] = Dispute.Side.allCases.compactMap(score)
    let proposals: [(lead: Text, fields: String)] =
      (scores.isEmpty ? [acceptance ?? percentage] : scores) + [confirmation].compactMap(\.self)
    let learner: String = Value.string(id).json(escapingHTML: false)
    return advice
      + proposals.flatMap { lead, fields in
        [lead[language], "- {learner: \(learner), \(fields), basis: \(basis)}"]
      }
  }

  /// The work with only those of its decisions that a new entry merges with.
  private var redecided: Work {
    var trial: Work = work
    trial.decision = Decision(
      merging: work.decision?.allEntries.filter { [nil, basis].contains($0.basis) } ?? [])
    return trial
  }

  /// Proposes the percentage of a decision about earlier work again.
  private var confirmation: (lead: Text, fields: String)? {
    guard decision == nil, redecided.decision?.percent == nil, let percent = work.decision?.percent
    else { return nil }
    let lead = Text(
      "To keep your \(percent.points)% instead, add this", "要维持 \(percent.points)% 的原决定，请改为加入")
    return (lead, fields(percent: percent))
  }

  /// Proposes the grade that one side of a dispute earns, after any late penalty.
  private func score(by side: Dispute.Side) -> (lead: Text, fields: String)? {
    guard work.attempts.contains(where: { $0.settled(by: side)?.isCredited == true }) else {
      return nil
    }
    var trial: Work = work
    trial.attempts = work.attempts.map { $0.settled(by: side) ?? $0 }
    let record = GradeRecord(assignment, trial, now: now)
    guard let percent = (record.earnedByUpload ?? record.earned)?.percent else { return nil }
    let name: Text = side == .record ? Text("recorded", "记录") : Text("replayed", "重放")
    let lead = Text(
      "To count the \(name.english) score (\(percent.points)%), add this under decisions: in the assignment",
      "要按\(name.chinese)得分计分（\(percent.points)%），请在作业文件的 decisions: 下加入")
    return (lead, fields(percent: percent))
  }

  private func fields(percent: Int) -> String { "percent: \(percent.points)" }

  private var acceptance: (lead: Text, fields: String)? {
    guard let (accepted, percent) = settle(redecided) else { return nil }
    let added: [String] = Array(accepted.dropFirst(work.accepted.count))
    // An entry has to decide something, even if it only replaces an outdated one.
    let flags: String =
      added.isEmpty ? GradeFlag.Code.outdatedDecision.rawValue : added.joined(separator: ", ")
    let lead = Text(
      "To accept the work at \(percent.points)%, add this under decisions: in the assignment",
      "要接受这份作答（\(percent.points)%），请在作业文件的 decisions: 下加入")
    return (lead, "accept: [\(flags)]")
  }

  /// Proposes a `percent` entry: the replayed score if the work is verified, so that only its
  /// author can be in doubt, and otherwise 0.
  private var percentage: (lead: Text, fields: String) {
    let percent: Int = attempt?.grade.isCredited == true ? earned?.percent ?? 0 : 0
    let lead = Text(
      "To set a grade, add this with your own percent under decisions: in the assignment",
      "要指定成绩，请在作业文件的 decisions: 下加入这一行，并改成你给的分数")
    return (lead, fields(percent: percent))
  }
}
