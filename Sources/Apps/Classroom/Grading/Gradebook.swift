import AppSupport
import Assignments
import Grades
import Messages
import Platform
import Scoring
import Submissions
import TranscriptFormat

/// The second stage of grading: groups a class's replayed transcripts by student, whether they come
/// from files, a class server or the autograder, and makes one `GradeRecord` for each student.
///
/// `ClassList` decides whose work each transcript is, and `CopyCheck` flags possible copies. Call
/// `read` only after all work has been added, because a row's flags depend on the whole class.
package final class Gradebook {
  /// One student's attempts at one piece of work, by their positions in the spool.
  private struct Portfolio {
    let assignment: AssignmentFile?
    /// The attempts that were submitted as files.
    var files: [Int] = []
    /// The attempts that a class server recorded.
    var hosted: [Int] = []
    /// What the learning platform says about the submission.
    var upload: Upload?
  }

  var now: Int64 = SystemClock.unixTime
  /// Flags that the teacher accepts for everyone.
  package var accepted: [String] = []
  package var statuses = PlatformStatuses()
  /// By `Enrollment.key`: see `GradeRecord.Work.formerAssignment`.
  var formerAssignments: [String: String] = [:]
  /// The upload time and status to use when no worksheet gives one, as with Gradescope.
  var upload: Upload?
  var list: ClassList
  let assignment: AssignmentFile?
  /// The IDs in `fullCredit` that no attempt has had so far.
  private(set) var unusedCredit: Set<String>
  /// The students whose Moodle status was ignored because the worksheet may be another
  /// assignment's.
  private(set) var ignoredStatuses: Set<String> = []
  /// By student: one of their files that was skipped.
  var skipped: [String: String] = [:]
  /// By student: their practice copy of an assignment that they have not started.
  var practice: [String: String] = [:]

  private let spool = GradeSpool()
  private var copies = CopyCheck()
  private var portfolios: [Portfolio] = []
  /// By student and work.
  private var portfolioIndices: [[String]: Int] = [:]
  /// The portfolio of each row. A row is a file, or all of a student's work on a class server.
  private var rows: [Int] = []
  /// Row indices, by the spool position of the row's `comparedAttempt`.
  private var rowIndices: [Int: Int] = [:]

  package init(roster: Roster?, sheet: GradeSheet? = nil, assignment: AssignmentFile?) {
    list = ClassList(
      roster: roster, gradebook: sheet?.roster, enrollment: assignment?.enrollment ?? Enrollment())
    self.assignment = assignment
    unusedCredit = Set(assignment?.fullCredit ?? [])
  }

  /// The number of rows that have work.
  package var count: Int { rows.count }

  /// The students who have a folder on the class server.
  package var signedIn: Set<String> {
    get { list.signedIn }
    set { list.signedIn = newValue }
  }

  /// Adds the attempts that make one row.
  ///
  /// - Parameters:
  ///   - attempts: one file, or all of a student's attempts on a class server, oldest first.
  ///   - path: the file's path in its collection; nil for a class server.
  func add(_ attempts: [Grade], path: String?, assignment: AssignmentFile?) throws {
    guard let compared = Self.comparedAttempt(attempts) else { return }
    var attempts: [Grade] = attempts
    for index in attempts.indices { list.identify(&attempts[index], path: path) }
    let grade: Grade = attempts[compared]
    let entry: GradeSheet.Entry? = statuses.entry(for: grade, path: path)
    if entry == nil, statuses.hasException(for: grade) { ignoredStatuses.insert(grade.learner) }

    let index: Int = portfolioIndex(of: grade, isHosted: path == nil, assignment)
    let statements: [Upload] = [
      entry?.status.map(Upload.init(moodle:)), path.flatMap { upload ?? Upload(canvasPath: $0) },
      portfolios[index].upload,
    ].compactMap(\.self)
    // Canvas marks each file, and one late file makes the submission late.
    portfolios[index].upload = statements.first(where: \.isLate) ?? statements.first
    let isSubmitterKnown: Bool =
      list.uploaders != nil || path.flatMap { list.submitter(ofPath: $0).student } != nil
    copies.add(
      grade, author: list.authorID(of: grade), owner: index, isSubmitterKnown: isSubmitterKnown)
    rowIndices[spool.count + compared] = rows.count
    rows.append(index)

    for var attempt in attempts {
      attempt.student = grade.student
      attempt.name = grade.name
      for flag in entry?.flags ?? [] { attempt.add(flag) }
      if !unusedCredit.isEmpty { unusedCredit.subtract(attempt.items.map(\.id)) }
      if path == nil {
        portfolios[index].hosted.append(spool.count)
        spool.keep(attempt)
      } else {
        attempt.inputs = InputProfile()
        portfolios[index].files.append(spool.count)
        try spool.append(attempt)
      }
    }
  }

  /// The attempt that is compared with classmates' work. No deadline or decision affects the choice,
  /// so one student's exception changes no other student's flags.
  package static func comparedAttempt(_ attempts: [Grade]) -> Int? {
    // Prefer a readable attempt, then one that is not superseded, then the highest score.
    let ranks: [(Int, Int, Int)] = attempts.map {
      ($0.status == .unreadable ? 0 : 1, $0.isSuperseded ? 0 : 1, $0.points.percent ?? 0)
    }
    return ranks.indices.max { ranks[$0] < ranks[$1] }
  }

  /// Finds the student's portfolio, or starts one.
  private func portfolioIndex(of grade: Grade, isHosted: Bool, _ assignment: AssignmentFile?) -> Int
  {
    let key: [String]? = portfolioKey(of: grade, assignment)
    if let index = key.flatMap({ portfolioIndices[$0] }),
      !isHosted || portfolios[index].hosted.isEmpty
    {
      return index
    }
    if let key { portfolioIndices[key] = portfolios.count }
    portfolios.append(Portfolio(assignment: assignment))
    return portfolios.count - 1
  }

  /// Nil for a transcript that stands alone, because its student or its work is unknown.
  private func portfolioKey(of grade: Grade, _ assignment: AssignmentFile?) -> [String]? {
    let names: [String] = [assignment?.id ?? "", grade.assignment, grade.lesson]
    guard let work = names.first(where: { !$0.isEmpty }) else { return nil }
    if !grade.student.isEmpty { return [work, "student", grade.student] }
    if grade.learner.isEmpty || list.authors(id: grade.learner).count > 1 { return nil }
    return [work, "learner", list.authorID(of: grade)]
  }

  /// Calls `body` with each row and its student's record, in the order of the files, and then for
  /// each student without work. Exactly one row of a record `isCounted`.
  package func read(_ body: (Grade, GradeRecord) throws -> Void) throws {
    let unmatched: [Decision] = signedIn.isEmpty ? [] : unmatchedDecisions
    // A student's files can be far apart, so the other rows of a record are held here, by row
    // index, until their turn.
    var waiting: [Int: (row: Grade, record: GradeRecord)] = [:]
    for (index, portfolio) in rows.enumerated() {
      if waiting[index] == nil {
        let (record, indices): (GradeRecord, [Int]) = try record(
          of: portfolios[portfolio], unmatched: unmatched)
        for (index, row) in zip(indices, record.rows(in: CLIMessages.language)) {
          waiting[index] = (row, record)
        }
      }
      guard let (row, record) = waiting.removeValue(forKey: index) else { continue }
      try body(row, record)
    }
    for student in list.roster?.students ?? [] where list.recordedIDs[student.id] == nil {
      var work: GradeRecord.Work = work([], of: student, isHosted: !signedIn.isEmpty, assignment)
      work.formerAssignment = formerAssignments[list.enrollment.key(student.id)]
      let record = GradeRecord(assignment, work, now: now)
      for row in record.rows(in: CLIMessages.language, absence: absence(of: student)) {
        try body(row, record)
      }
    }
  }

  /// Returns the record, and the index of each of its rows.
  private func record(of portfolio: Portfolio, unmatched: [Decision]) throws -> (GradeRecord, [Int])
  {
    let files: [(position: Int, grade: Grade)] = try portfolio.files.map {
      ($0, try attempt(at: $0))
    }
    .sorted { $0.grade.chronology < $1.grade.chronology }
    var hosted: [Grade] = try portfolio.hosted.map(attempt)
    let resemblance: Grade.Resemblance? = hosted.compactMap(\.resemblance).first
    for index in hosted.indices { hosted[index].resemblance = resemblance }
    let indices: [Int] = (files.map(\.position) + portfolio.hosted).compactMap { rowIndices[$0] }

    let attempts: [Grade] = files.map(\.grade) + hosted
    let student: Roster.Student? = attempts.first { !$0.student.isEmpty }.map {
      Roster.Student(id: $0.student, name: $0.name)
    }
    var work: GradeRecord.Work = work(
      attempts, of: student, isHosted: !hosted.isEmpty, portfolio.assignment)
    work.fileCount = files.count
    work.upload = portfolio.upload
    let record = GradeRecord(portfolio.assignment, work, now: now)
    guard let flag = record.doubt(from: unmatched) else { return (record, indices) }
    // Put the flag on the attempts, because a student's own server sees only the flags that they
    // carry.
    for index in work.attempts.indices { work.attempts[index].add(flag) }
    return (GradeRecord(portfolio.assignment, work, now: now), indices)
  }

  /// An attempt with the results of its comparison with the class.
  private func attempt(at position: Int) throws -> Grade {
    var grade: Grade = try spool.grade(at: position)
    guard let row = rowIndices[position] else { return grade }
    let (flags, resemblance): ([GradeFlag], Grade.Resemblance?) = copies.findings(at: row)
    for flag in flags { grade.add(flag) }
    grade.resemblance = resemblance
    return grade
  }

  /// - Parameter student: nil if there is no roster, or it lacks the student.
  private func work(
    _ attempts: [Grade], of student: Roster.Student?, isHosted: Bool, _ assignment: AssignmentFile?
  ) -> GradeRecord.Work {
    let named: [Grade] = attempts.filter { !$0.learner.isEmpty }
    let unflagged: Grade? = named.first { !$0.has(.wrongLearner) && !$0.has(.notOnRoster) }
    let recordedID: String? = (unflagged ?? named.first)?.learner
    let decisionID: String? = student.map { list.decisionID(of: $0, in: assignment) } ?? recordedID
    let isAmbiguous: Bool = list.authors(id: recordedID ?? "").count > 1
    let ids: [String?] = [isAmbiguous ? nil : recordedID, decisionID, recordedID, student?.id]
    let decisionIDs: [String] = student.map(list.exclusiveIDs) ?? named.map(\.learner)
    var work = GradeRecord.Work(
      learner: ids.compactMap(\.self).first ?? "", attempts: attempts, isHosted: isHosted,
      decision: assignment?.decision(forAnyOf: decisionIDs))
    work.decisionID = decisionID
    work.accepted = accepted
    return work
  }
}

extension Grade {
  /// Orders a student's files by their start. Those that cannot be read come last.
  fileprivate var chronology: (Int, Int64, Int64, Int) {
    (status == .unreadable ? 1 : 0, history.clock.start, history.clock.lastInput, lines)
  }
}
