import AppSupport
import Assignments
import Grades
import Messages
import Scoring
import Submissions
import TranscriptFormat

/// Reports the students who have no graded work, and any practice or skipped files that they have.
extension Gradebook {
  func skip(_ file: String, at path: SubmissionPath) {
    guard let student = list.submitter(of: path).student else { return }
    skipped[student.id] = file
  }

  func addPractice(_ transcript: Transcript, path: String) {
    var grade = Grade(path)
    grade.learner = transcript.start?.learner ?? ""
    let points = Points(transcript.items)
    let result: String =
      transcript.isFinished
      ? points.text
      : localized("unfinished, score \(points.score.points)", "未完成，得分 \(points.score.points)")
    practice[list.authorID(of: grade)] = localized(
      "has practice work, which does not count (\(result)): \(path)",
      "有练习记录，不计入作业（\(result)）：\(path)")
  }

  /// The practice work that no `missing` row mentions.
  package var unlistedPractice: [(learner: String, message: String)] {
    // Without any transcript or second roster, a gradebook is not filled in, so it has no rows.
    let hasRows: Bool = count > 0 || !list.isGradebook || list.aliases != nil
    let listed: Set<String> = Set(list.recordedIDs.keys).union(
      hasRows ? (list.roster?.students ?? []).map(\.id) : [])
    let absence: String = localized("has not started the assignment, but ", "尚未开始作业，但")
    return practice.filter { !listed.contains($0.key) }.sorted(by: <).map { ($0, absence + $1) }
  }

  /// The row of a student on the roster who has no transcript.
  func absence(of student: Roster.Student) -> Grade {
    var grade = Grade("")
    grade.learner = student.id
    grade.student = student.id
    grade.name = student.name
    if let assignment {
      grade.assignment = assignment.id
      grade.kind = assignment.mode
      grade.passMark = assignment.passMark
      if case .lesson(let id) = assignment.work { grade.lesson = id }
    }
    var file = skipped[student.id].map { localized(" (skipped \($0))", "（已跳过 \($0)）") } ?? ""
    if let note = practice[student.id] { file += localized("; ", "；") + note }
    grade.add(
      .missing, "missing: on the roster, but no transcript\(file)", "未提交：在名单中，但没有记录\(file)")
    if let id = list.contested[student.id] {
      grade.add(
        .missing, "the work recorded under the ambiguous ID \"\(id)\" may be this student's",
        "以有歧义的学号“\(id)”记录的作业可能属于该学生")
    }
    return grade
  }
}
