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
  var now: Int64 = SystemClock.unixTime
  /// Flags that the teacher accepts for everyone.
  package var accepted: [String] = []
  package var statuses = PlatformStatuses()
  /// By `Enrollment.key`: see `GradeRecord.Work.formerAssignment`.
  var formerAssignments: [String: String] = [:]
  /// The upload time and status to use when no worksheet gives one, as with Gradescope.
  var upload: Upload?
  /// See `GradeRecord.Work.isGradedAlone`.
  var isGradedAlone: Bool = false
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
  private(set) var portfolios = Portfolios()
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
  ///   - path: nil for a class server.
  func add(_ attempts: [Grade], path: SubmissionPath?, assignment: AssignmentFile?) throws {
    guard let compared = Self.comparedAttempt(attempts) else { return }
    var attempts: [Grade] = attempts
    for index in attempts.indices { list.identify(&attempts[index], path: path) }
    let grade: Grade = attempts[compared]
    let entry: GradeSheet.Entry? = statuses.entry(for: grade, path: path)
    if entry == nil, statuses.hasException(for: grade) { ignoredStatuses.insert(grade.learner) }

    let index: Int = portfolioIndex(of: grade, at: path, assignment)
    let statements: [Upload] = [
      entry?.status.map(Upload.init(moodle:)), path.flatMap { upload ?? Upload(canvasPath: $0) },
      portfolios[index].upload,
    ].compactMap(\.self)
    // Canvas marks each file, and one late file makes the submission late.
    portfolios[index].upload = statements.first(where: \.isLate) ?? statements.first
    copies.add(grade, author: list.authorID(of: grade), owner: index)
    rowIndices[spool.count + compared] = rows.count
    rows.append(index)

    for var attempt in attempts {
      attempt.student = grade.student
      attempt.name = grade.name
      for flag in entry?.flags ?? [] { attempt.add(flag) }
      if !unusedCredit.isEmpty { unusedCredit.subtract(attempt.items.map(\.id)) }
      guard let path else {
        portfolios[index].hosted.append(spool.count)
        spool.keep(attempt)
        continue
      }
      attempt.inputs = InputProfile()
      let isUploaded: Bool = upload != nil || statuses.isInDownload(path, of: grade)
      portfolios[index].files.append(
        Portfolio.File(position: spool.count, name: attempt.file, isUploaded: isUploaded))
      try spool.append(attempt)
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
  private func portfolioIndex(
    of grade: Grade, at path: SubmissionPath?, _ assignment: AssignmentFile?
  ) -> Int {
    let names: [String] = [assignment?.id ?? "", grade.assignment, grade.lesson]
    let new = Portfolio(
      assignment: assignment, work: names.first { !$0.isEmpty } ?? "", owner: owner(of: grade),
      sender: path.flatMap { list.sender(of: grade, at: $0) })
    let index: Int = portfolios.index(for: new, isHosted: path == nil)
    if new.owner != nil || portfolios[index].owner == nil {
      portfolios[index].label = grade.studentLabel
      portfolios[index].advice = path.flatMap { advice(about: grade, at: $0) }
    }
    return index
  }

  /// Nil if the student is unknown.
  private func owner(of grade: Grade) -> String? {
    if !grade.student.isEmpty { return "student " + grade.student }
    if grade.learner.isEmpty || list.authors(id: grade.learner).count > 1 { return nil }
    return "learner " + list.authorID(of: grade)
  }

  /// Nil unless the file counts for nobody on the roster.
  private func advice(about grade: Grade, at path: SubmissionPath) -> Text? {
    guard list.roster != nil, grade.student.isEmpty else { return nil }
    return path.participant == nil
      ? Text(
        "To count it, rename the file to the student's ID, and grade again.",
        "要计入成绩，请把文件改名为该学生的学号，然后重新评分。")
      : Text(
        "To count it, rename its folder to the student's ID, and grade again.",
        "要计入成绩，请把它所在的目录改名为该学生的学号，然后重新评分。")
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
        let (record, rows): (GradeRecord, [Int: Grade]) = try record(
          of: portfolios[portfolio], unmatched: unmatched)
        for (index, row) in rows { waiting[index] = (row, record) }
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

  /// Returns the record, and its rows by their indices.
  private func record(of portfolio: Portfolio, unmatched: [Decision]) throws -> (
    GradeRecord, [Int: Grade]
  ) {
    let files: [Copies] = try distinctFiles(in: portfolio)
    var hosted: [Grade] = try portfolio.hosted.map(attempt)
    let resemblance: Grade.Resemblance? = hosted.compactMap(\.resemblance).first
    for index in hosted.indices { hosted[index].resemblance = resemblance }

    let attempts: [Grade] = files.map(\.grade) + hosted
    let student: Roster.Student? = attempts.first { !$0.student.isEmpty }.map {
      Roster.Student(id: $0.student, name: $0.name)
    }
    var work: GradeRecord.Work = work(
      attempts, of: student, isHosted: !hosted.isEmpty, portfolio.assignment)
    work.fileCount = files.count
    work.upload = portfolio.upload
    work.uploaded = Set(files.indices.filter { files[$0].files.contains(where: \.isUploaded) })
    addDoubts(about: portfolio, to: &work)
    var record = GradeRecord(portfolio.assignment, work, now: now)
    if let flag = record.doubt(from: unmatched) {
      // Put the flag on the attempts, because a student's own server sees only the flags that they
      // carry.
      for index in work.attempts.indices { work.attempts[index].add(flag) }
      record = GradeRecord(portfolio.assignment, work, now: now)
    }

    let attemptRows: [Grade] = record.rows(in: CLIMessages.language)
    var rows: [Int: Grade] = [:]
    for (copies, row) in zip(files, attemptRows) {
      for (number, file) in copies.files.enumerated() {
        guard let index = rowIndices[file.position] else { continue }
        rows[index] =
          number == 0
          ? row : try row.copy(for: spool.grade(at: file.position), in: CLIMessages.language)
      }
    }
    for index in portfolio.hosted.compactMap({ rowIndices[$0] }) { rows[index] = attemptRows.last }
    return (record, rows)
  }

  /// One attempt, and every file that holds it.
  private typealias Copies = (grade: Grade, files: [Portfolio.File])

  /// The attempts among a student's files, oldest first.
  private func distinctFiles(in portfolio: Portfolio) throws -> [Copies] {
    var attempts: [Copies] = []
    var indices: [[String]: Int] = [:]
    for file in portfolio.files {
      let grade: Grade = try attempt(at: file.position)
      let recording: String = grade.fingerprints.recording
      let key: [String] = [recording, grade.learner, grade.status.rawValue, grade.points.text]
      if let index = indices[key], !recording.isEmpty {
        attempts[index].files.append(file)
        continue
      }
      indices[key] = attempts.count
      attempts.append((grade, [file]))
    }
    return attempts.sorted { $0.grade.chronology < $1.grade.chronology }
  }

  /// Records what the rest of the class says about whose work this is.
  private func addDoubts(about portfolio: Portfolio, to work: inout GradeRecord.Work) {
    if let advice = portfolio.advice {
      // A decision under the typed ID would reach nobody on the roster.
      work.decisionID = nil
      work.advice = advice
      work.hasStudent = false
    } else if portfolios.isShared(portfolio) {
      work.sharingSender = portfolio.sender?.label
      work.advice = Text(
        "If the ID is mistyped, grade again with a --roster that has this student's name, or name the student's folder after their ID.",
        "如果学号输错了，请用含有该学生姓名的 --roster 重新评分，或把该学生的目录改名为其学号。")
    }
    if portfolio.owner == nil, portfolio.sender == nil { work.hasStudent = false }
    guard let other = portfolios.sibling(of: portfolio)?.files.first?.name else { return }
    for index in work.attempts.indices {
      work.attempts[index].add(
        .submitterNotChecked, "the same submitter handed in \(other), which has another ID",
        "同一提交者还提交了 \(other)，其中是另一个学号")
    }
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
    work.isGradedAlone = isGradedAlone
    return work
  }
}

extension Grade {
  /// Orders a student's files by their start. Those that cannot be read come last.
  fileprivate var chronology: (Int, Int64, Int64, Int) {
    (status == .unreadable ? 1 : 0, history.clock.start, history.clock.lastInput, lines)
  }
}
