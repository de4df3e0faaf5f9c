/// The statuses of a Moodle grading worksheet that is used as a roster, and not filled in.
package struct MoodleWorksheet: Sendable {
  private let roster: Roster
  private let statuses: MoodleStatuses

  /// Nil for any other kind of roster.
  ///
  /// - Parameter phrases: the translations of Moodle's statuses; see `MoodleStatuses`.
  package init?(_ roster: Roster, phrases: String) {
    guard let statuses = GradeSheetLayout.statuses(in: roster.table, phrases: phrases) else {
      return nil
    }
    self.roster = roster
    self.statuses = statuses
  }

  package func entry(id: String) -> GradeSheet.Entry? { entry(for: roster.student(id: id)) }

  package func entry(participant: String) -> GradeSheet.Entry? {
    entry(for: roster.student(participant: participant))
  }

  private func entry(for student: Roster.Student?) -> GradeSheet.Entry? {
    guard let row = student.flatMap(roster.row) else { return nil }
    var entry = GradeSheet.Entry(grade: nil)
    statuses.read(row, into: &entry)
    return entry
  }
}
