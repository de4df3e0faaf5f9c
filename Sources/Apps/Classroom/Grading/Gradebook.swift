import AppSupport
import Assignments
import Grades
import Messages
import Platform
import Scoring
import Submissions
import TranscriptFormat

/// The checks that need the whole class: who handed in what, duplicates and missing work.
package final class Gradebook {
  var now: Int64 = SystemClock.unixTime
  /// Flags that the teacher accepts for everyone.
  package var accepted: [String] = []
  /// The students who have a folder on the class server.
  package var signedIn: Set<String> = []
  /// By `Enrollment.key`: see `GradeRecord.Work.formerAssignment`.
  var formerAssignments: [String: String] = [:]
  /// For transcripts whose platform is not known from a worksheet or a file name.
  var upload: Upload?

  /// Which of a row's IDs students sign in with.
  private lazy var signInColumn: Int? = roster?.students.compactMap {
    roster?.ids(of: $0).firstIndex(where: signedIn.contains)
  }.first

  private let roster: Roster?
  private let sheet: GradeSheet?
  /// With a sheet, a roster that can have the IDs that students typed.
  private let aliases: Roster?
  private let assignment: AssignmentFile?
  private let spool = GradeSpool()
  private var copies = CopyCheck()
  /// By position: all of a student's attempts on a class server. The spool then has only the
  /// student's identity and its flags.
  private var hosted: [Int: (attempts: [Grade], assignment: AssignmentFile?)] = [:]
  /// By position.
  private var uploads: [Int: Upload] = [:]
  /// The IDs in `fullCredit` that no attempt has had so far.
  private var unusedCredit: Set<String>
  /// The learner IDs in each student's files.
  private var submitters: [String: [String]] = [:]
  /// The students who handed in each learner ID.
  private var users: [String: Set<String>] = [:]
  /// An ambiguous ID that may be the student's.
  private var contested: [String: String] = [:]
  /// A skipped file for each student who has one.
  private var skipped: [String: String] = [:]
  /// By student: their practice copy of an assignment that they have not started.
  private var practice: [String: String] = [:]
  package private(set) var count: Int = 0

  package init(roster: Roster?, sheet: GradeSheet? = nil, assignment: AssignmentFile?) {
    self.roster = sheet?.roster ?? roster
    self.sheet = sheet
    self.aliases = sheet == nil ? nil : roster
    self.assignment = assignment
    unusedCredit = Set(assignment?.fullCredit ?? [])
  }

  func add(_ grade: Grade, pathInCollection: String) throws {
    var grade = grade
    identify(&grade, submitter: submitter(ofPath: pathInCollection))
    uploads[count] = upload ?? Upload(canvasPath: pathInCollection)
    try store(grade)
  }

  /// Adds one student's attempts. The class server recorded the ID, so no path needs to name anyone.
  func add(hosted attempts: [Grade], assignment: AssignmentFile?) throws {
    guard let index = Self.comparedAttempt(attempts) else { return }
    var grade: Grade = attempts[index]
    grade.remarks = []
    identify(&grade, submitter: nil)
    hosted[count] = (attempts, assignment)
    try store(grade)
  }

  /// The attempt that is compared with classmates' work. No deadline or decision affects the choice,
  /// so one student's exception changes no other student's flags.
  package static func comparedAttempt(_ attempts: [Grade]) -> Int? {
    let ranks: [(Int, Int, Int)] = attempts.map {
      ($0.status == .unreadable ? 0 : 1, $0.isSuperseded ? 0 : 1, $0.points.percent ?? 0)
    }
    return ranks.indices.max { ranks[$0] < ranks[$1] }
  }

  private func store(_ grade: Grade) throws {
    var grade = grade
    let student = Roster.Student(id: grade.student, name: grade.name)
    let entry: GradeSheet.Entry? = sheet?.entry(for: student)
    if let status = entry?.status { uploads[count] = Upload(moodle: status) }
    if !unusedCredit.isEmpty {
      unusedCredit.subtract((hosted[count]?.attempts ?? [grade]).flatMap(\.items).map(\.id))
    }
    if let status = entry?.unknownStatus {
      grade.add(
        .unknownStatus,
        "cannot read Moodle's status \"\(status)\"; unless it means late, draft or locked, use --accept unknown-status, or download the worksheet in English",
        "无法识别 Moodle 中的状态“\(status)”；如果它不表示迟交、草稿或已锁定，请使用 --accept unknown-status，或改用中文或英文界面重新下载评分表")
    }
    if entry?.isDraft == true {
      grade.add(.draft, "still a draft in Moodle", "在 Moodle 中仍是草稿")
    }
    users[Roster.canonical(id: grade.learner), default: []].insert(grade.student)
    copies.add(grade, author: authorID(of: grade))
    grade.inputs = InputProfile()
    count += 1
    try spool.append(grade)
  }

  func skip(_ submission: Submission) {
    guard let student = submitter(ofPath: submission.pathInCollection).student else { return }
    skipped[student.id] = submission.path
  }

  func addPractice(_ transcript: Transcript, path: String) {
    var grade = Grade(path)
    grade.learner = transcript.start?.learner ?? ""
    let points = Points(transcript.items)
    let result: String =
      transcript.isFinished
      ? points.text
      : localized("unfinished, score \(points.score.points)", "未完成，得分 \(points.score.points)")
    practice[authorID(of: grade)] = localized(
      "has practice work, which does not count (\(result)): \(path)",
      "有练习记录，不计入作业（\(result)）：\(path)")
  }

  /// The practice work that no `missing` row mentions.
  package var unlistedPractice: [(learner: String, message: String)] {
    // A gradebook alone is not filled in if there is no transcript at all.
    let hasRows: Bool = count > 0 || sheet == nil || aliases != nil
    let listed: Set<String> = Set(submitters.keys).union(
      hasRows ? (roster?.students ?? []).map(\.id) : [])
    let absence: String = localized("has not started the assignment, but ", "尚未开始作业，但")
    return practice.filter { !listed.contains($0.key) }.sorted(by: <).map { ($0, absence + $1) }
  }

  /// Calls `body` with each row and its record in order, and then for each student without work.
  package func read(_ body: (Grade, GradeRecord) throws -> Void) throws {
    let unmatched: [Decision] = unmatchedDecisions.filter { $0.basis == nil }
    var position: Int = 0
    try spool.read { stored in
      let (flags, resemblance): ([GradeFlag], Grade.Resemblance?) = copies.findings(at: position)
      var record: GradeRecord = self.record(of: stored, at: position, flags: flags)
      // Up to 0.7.0, a decision about missing work was stored under the learning platform's ID.
      if record.work.decision?.affectsGrade != true, record.wasMissing,
        let decision = unmatched.first(where: record.mayPostdate)
      {
        let text = Text(
          "your decision for the unknown ID \(decision.learner) (\(decision.summary.english)) may be about this student, who earned more after an extension",
          "你对未知学号 \(decision.learner) 的决定（\(decision.summary.chinese)）可能针对该学生，而该学生在延期后得分更高")
        record = self.record(
          of: stored, at: position, flags: flags + [GradeFlag(.outdatedDecision, text)])
      }
      var row: Grade = record.row(in: CLIMessages.language)
      row.resemblance = resemblance
      position += 1
      try body(row, record)
    }
    for student in roster?.students ?? [] where submitters[student.id] == nil {
      var grade = Grade("")
      (grade.learner, grade.student, grade.name) = (student.id, student.id, student.name)
      if let assignment {
        (grade.assignment, grade.kind) = (assignment.id, assignment.mode)
        grade.mark = assignment.passMark
        if case .lesson(let id) = assignment.work { grade.lesson = id }
      }
      var file = skipped[student.id].map { localized(" (skipped \($0))", "（已跳过 \($0)）") } ?? ""
      if let note = practice[student.id] { file += localized("; ", "；") + note }
      grade.add(
        .missing, "missing: on the roster, but no transcript\(file)", "未提交：在名单中，但没有记录\(file)")
      if let id = contested[student.id] {
        grade.add(
          .missing, "the work recorded under the ambiguous ID \"\(id)\" may be this student's",
          "以有歧义的学号“\(id)”记录的作业可能属于该学生")
      }
      let id: String? = decisionID(of: student, in: assignment)
      var work = GradeRecord.Work(
        learner: id ?? student.id, attempts: [], isHosted: !signedIn.isEmpty,
        decision: id.flatMap { assignment?.decision(for: $0) })
      work.accepted = accepted
      work.formerAssignment = assignment.flatMap {
        formerAssignments[$0.enrollment.key(student.id)]
      }
      let record = GradeRecord(assignment, work, now: now)
      try body(record.row(in: CLIMessages.language, absence: grade), record)
    }
  }

  /// The assignment's decisions whose ID means nobody in the class.
  package var unmatchedDecisions: [Decision] {
    let matches: (String) -> Int = studentCounter()
    return assignment?.decisions.filter { matches($0.learner) == 0 } ?? []
  }

  /// The entries of the assignment that apply to nobody, each under the ID that it names.
  package var unmatchedEntries: [(id: String, problem: Text)] {
    guard let assignment else { return [] }
    let matches: (String) -> Int = studentCounter()
    let entries: [(ids: [String], kind: Text)] = [
      (assignment.accommodations.flatMap(\.learners), Text("accommodation", "特殊安排")),
      (assignment.decisions.map(\.learner), Text("decision", "决定")),
    ]
    var unmatched: [(id: String, problem: Text)] = []
    for (ids, kind) in entries {
      for id in Set(ids).sorted() where matches(id) != 1 {
        let problem: Text =
          matches(id) == 0
          ? Text("your \(kind.english) matches no student", "你的\(kind.chinese)无法对应到任何学生")
          : Text(
            "your \(kind.english) matches several students; use another ID",
            "你的\(kind.chinese)对应多名学生；请改用其他学号")
        unmatched.append((id, problem))
      }
    }
    let unused = Text(
      "fullCredit names this, but no attempt has such an item", "fullCredit 中有此项，但没有任何作答包含它")
    return unmatched + (count == 0 ? [] : unusedCredit.sorted().map { ($0, unused) })
  }

  /// A function that counts the students whom an ID can mean.
  private func studentCounter() -> (String) -> Int {
    let enrollment: Enrollment = assignment?.enrollment ?? Enrollment()
    let known = Set((Array(signedIn) + users.keys).map(enrollment.key))
    return { [self] id in
      max(
        authors(id: id).count,
        enrollment.student(id) != nil || known.contains(enrollment.key(id)) ? 1 : 0)
    }
  }

  /// The ID under which a decision about a student is stored, or should be.
  func decisionID(of student: Roster.Student, in assignment: AssignmentFile?) -> String? {
    let ids: [String] = exclusiveIDs(of: student, recorded: submitters[student.id] ?? [])
    if let decided = ids.first(where: { assignment?.decision(for: $0) != nil }) { return decided }
    guard submitters[student.id] == nil, let signInColumn else { return ids.first }
    let expected: String? = roster?.ids(of: student).dropFirst(signInColumn).first
    return ids.first(where: signedIn.contains) ?? ids.first { $0 == expected } ?? ids.first
  }

  private func record(of stored: Grade, at position: Int, flags: [GradeFlag]) -> GradeRecord {
    let isHosted: Bool = hosted[position] != nil
    let (attempts, assignment): ([Grade], AssignmentFile?) =
      hosted[position] ?? ([stored], self.assignment)
    let id: String? =
      stored.student.isEmpty
      ? stored.learner
      : decisionID(of: Roster.Student(id: stored.student, name: stored.name), in: assignment)
    let identified: [Grade] = attempts.map { attempt in
      var grade: Grade = attempt
      grade.student = stored.student
      grade.name = stored.name
      for flag in (isHosted ? stored.remarks : []) + flags { grade.add(flag) }
      return grade
    }
    let isAmbiguous: Bool = authors(id: stored.learner).count > 1
    var work = GradeRecord.Work(
      learner: isAmbiguous ? id ?? stored.learner : stored.learner, attempts: identified,
      isHosted: isHosted,
      decision: id.flatMap { assignment?.decision(for: $0) })
    work.upload = uploads[position]
    work.accepted = accepted
    return GradeRecord(assignment, work, now: now)
  }

  private func submitter(ofPath path: String) -> Roster.Submitter {
    roster?.submitter(ofPath: path, requiresNumber: sheet != nil) ?? .unnamed
  }

  /// The IDs that can mean no other student, starting with those in the student's transcripts.
  private func exclusiveIDs(of student: Roster.Student, recorded: [String]) -> [String] {
    let own: [String] = roster?.ids(of: student) ?? []
    let others: [String] = own.compactMap { aliases?.student(id: $0) }
      .flatMap { aliases?.ids(of: $0) ?? [] }
    return (recorded + own + others).filter { id in
      let authors: [Roster.Student] = authors(id: id)
      guard authors.isEmpty else { return authors == [student] }
      return !id.isEmpty && users[Roster.canonical(id: id)] == [student.id]
    }
  }

  /// The students whom a transcript's ID can mean. A second roster can settle which one it is.
  private func authors(id: String) -> [Roster.Student] {
    let direct: [Roster.Student] = roster?.students(id: id) ?? []
    guard let linked = aliases.flatMap({ roster?.student(id: id, via: $0) }) else { return direct }
    return direct.contains(linked) ? [linked] : direct + [linked]
  }

  /// The same for every spelling of the ID in the transcript.
  private func authorID(of grade: Grade) -> String {
    let authors: [Roster.Student] = authors(id: grade.learner)
    if authors.count > 1, !grade.student.isEmpty { return grade.student }
    return (authors.count == 1 ? authors[0] : aliases?.student(id: grade.learner))?.id
      ?? assignment?.enrollment.student(grade.learner)?.id ?? Roster.canonical(id: grade.learner)
  }

  private func identify(_ grade: inout Grade, submitter: Roster.Submitter?) {
    guard let roster else { return }
    let learner: String = grade.learner
    let authors: [Roster.Student] = authors(id: learner)
    // If the ID is ambiguous, the platform's record of the submitter can settle it.
    let author: Roster.Student? = authors.first { authors.count == 1 || $0 == submitter?.student }
    if let student = submitter?.student ?? author {
      (grade.student, grade.name) = (student.id, student.name)
      submitters[student.id, default: []].append(learner)
    }
    guard grade.status != .unreadable else { return }
    switch submitter {
    case nil: break
    case .student(let student):
      guard let author, author != student else { break }
      grade.add(
        .wrongLearner, "handed in by \(student.id), but recorded by \(author.id)",
        "由 \(student.id) 提交，但记录属于 \(author.id)")
    case .unknown:
      grade.add(
        .unknownSubmitter,
        "submitter unknown: the name or number in the path matches no student on the roster, or several",
        "提交者不明：路径中的姓名或编号在名单中不存在，或对应多名学生")
    case .unnamed:
      grade.add(
        .submitterNotChecked,
        "submitter unknown: the path names no student, so only the transcript says whose work this is",
        "提交者不明：路径中没有学生信息，只能依据记录中的学号")
    }
    // An anonymous worksheet has no IDs to compare with.
    let isListed =
      roster.hasLearnerIDs ? author != nil : aliases.map { $0.student(id: learner) != nil } ?? true
    if author == nil, authors.count > 1 {
      for student in authors { contested[student.id] = learner }
      let rows: String = authors.map { "\($0.id) \($0.name)".trimmed }.joined(separator: "; ")
      grade.add(
        .notOnRoster,
        "learner ID \"\(learner)\" is ambiguous: it matches several students (\(rows)), so it counts for none of them",
        "学号“\(learner)”有歧义：它对应多名学生（\(rows)），因此不计入任何人")
    } else if !isListed {
      grade.add(.notOnRoster, "learner \"\(learner)\" is not on the roster", "学习者“\(learner)”不在名单中")
    }
  }
}
