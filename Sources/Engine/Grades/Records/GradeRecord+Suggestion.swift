import Assignments
import Messages
import Scoring
import Tree

// Tells the teacher how to release a *held* grade, which flags such as `late` withhold. An entry
// under `decisions` in the assignment file either accepts (waives) those flags or sets a
// percentage. `settle` finds the flags to accept, if that is enough.
extension GradeRecord {
  /// For a held grade, pairs of lines: an instruction, and an entry for `decisions` that makes the
  /// grade final. Empty for other grades. An entry merges with any existing decision for the student.
  package func suggestion(in language: Language) -> [String] {
    let needsGrade: Bool = state == .held || state == .missing && hasNoInput
    guard needsGrade, assignment != nil, work.decision?.contradiction == nil,
      let id = work.decisionID
    else { return [] }
    let scores: [(lead: Text, fields: String)] = Dispute.Side.allCases.compactMap(score)
    let learner: String = Value.string(id).json(escapingHTML: false)
    return (scores.isEmpty ? [acceptance ?? percentage] : scores).flatMap { lead, fields in
      [lead[language], "- {learner: \(learner), \(fields)}"]
    }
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

  private func fields(percent: Int) -> String {
    let isOutdated: Bool = holds.contains { $0.code == .outdatedDecision }
    return "percent: \(percent.points)" + (isOutdated ? ", accept: [outdated-decision]" : "")
  }

  private var acceptance: (lead: Text, fields: String)? {
    guard let (accepted, percent) = settle(work) else { return nil }
    let flags: String = accepted.dropFirst(work.accepted.count).joined(separator: ", ")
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
