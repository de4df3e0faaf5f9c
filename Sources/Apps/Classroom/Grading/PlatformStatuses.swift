import Grades
import Messages
import Submissions

/// What the Moodle worksheets among a class's lists say about each student's submission.
package struct PlatformStatuses {
  /// What Moodle's statuses are called in each language.
  package static let moodlePhrases: String = EmbeddedFiles["moodle-phrases.txt"]

  private let sheet: GradeSheet?
  /// The worksheet that was passed as `--roster`.
  private let roster: MoodleWorksheet?
  /// The worksheet that is the roster of every assignment in the folder.
  private let classRoster: MoodleWorksheet?

  package init(sheet: GradeSheet? = nil, roster: Roster? = nil, classRoster: Roster? = nil) {
    let worksheet = { (roster: Roster) in
      MoodleWorksheet(roster, phrases: Self.moodlePhrases)
    }
    self.sheet = sheet
    self.roster = roster.flatMap(worksheet)
    self.classRoster = classRoster.flatMap(worksheet)
  }

  /// - Parameter path: nil for work on a class server.
  func entry(for grade: Grade, path: SubmissionPath?) -> GradeSheet.Entry? {
    let student = Roster.Student(id: grade.student, name: grade.name)
    if let sheet, sheet.isMoodle { return sheet.entry(for: student) }
    // Moodle assigns new participant numbers for each assignment, so a match for the number in a
    // download's path shows that a worksheet is this assignment's.
    if let participant = path?.participant?.number {
      return roster?.entry(participant: participant) ?? classRoster?.entry(participant: participant)
    }
    return roster?.entry(id: grade.student) ?? roster?.entry(id: grade.learner)
  }

  /// True if the file is in the Moodle folder that the student's `entry` is about.
  func isInDownload(_ path: SubmissionPath, of grade: Grade) -> Bool {
    guard let participant = path.participant?.number else { return false }
    guard let sheet, sheet.isMoodle else { return entry(for: grade, path: path) != nil }
    return sheet.roster.student(participant: participant)?.id == grade.student
  }

  /// True if a worksheet has a late upload, an extension or a draft for the student.
  func hasException(for grade: Grade) -> Bool {
    [roster, classRoster].contains { worksheet in
      guard let entry = worksheet?.entry(id: grade.student) ?? worksheet?.entry(id: grade.learner)
      else { return false }
      return entry.isDraft || entry.status?.isLate == true || entry.status?.hasExtension == true
    }
  }
}

extension GradeSheet.Entry {
  var flags: [GradeFlag] {
    let unknown: GradeFlag? = unknownStatus.map { status in
      GradeFlag(
        .unknownStatus,
        Text(
          "cannot read Moodle's status \"\(status)\"; unless it means late, draft or locked, use --accept unknown-status, or download the worksheet in English",
          "无法识别 Moodle 中的状态“\(status)”；如果它不表示迟交、草稿或已锁定，请使用 --accept unknown-status，或改用中文或英文界面重新下载评分表"
        ))
    }
    let draft = GradeFlag(.draft, Text("still a draft in Moodle", "在 Moodle 中仍是草稿"))
    return [unknown, isDraft ? draft : nil].compactMap(\.self)
  }
}
