import Assignments
import Grades
import Submissions
import Tree

/// Decides whose work a transcript is, from the rosters and from where the file was found.
struct ClassList {
  /// The primary list of students, which reports use and which determines whose work is missing.
  let roster: Roster?
  /// A second roster, used with a gradebook, that maps the IDs that students typed to its rows.
  let aliases: Roster?
  /// True if the list is this assignment's own gradebook.
  let isGradebook: Bool
  let enrollment: Enrollment
  /// The IDs of those who uploaded the files, if an autograder's platform names them.
  var uploaders: [String]?
  /// The students who have a folder on the class server.
  var signedIn: Set<String> = [] {
    didSet {
      signInColumn =
        roster?.students.compactMap { roster?.ids(of: $0).firstIndex(where: signedIn.contains) }
        .first
    }
  }

  /// By student ID: the learner IDs recorded in their files.
  private(set) var recordedIDs: [String: Set<String>] = [:]
  /// By student: an ambiguous ID that may be theirs.
  private(set) var contested: [String: String] = [:]
  /// By learner ID: the students who submitted a file that records it.
  private var submittersByLearner: [String: Set<String>] = [:]
  /// The index, among a row's IDs, of the one that students sign in with.
  private var signInColumn: Int?

  init(roster: Roster?, gradebook: Roster?, enrollment: Enrollment) {
    self.roster = gradebook ?? roster
    aliases = gradebook == nil ? nil : roster
    isGradebook = gradebook != nil
    self.enrollment = enrollment
  }

  func submitter(of path: SubmissionPath) -> Roster.Submitter {
    roster?.submitter(of: path, requiresNumber: isGradebook) ?? .unnamed
  }

  /// Sets the grade's student, and flags any doubt about them.
  ///
  /// - Parameter path: nil if a class server recorded the ID.
  mutating func identify(_ grade: inout Grade, path: SubmissionPath?) {
    let submitter: Roster.Submitter? = path.map(submitter(of:))
    grade.name = path?.participant?.name ?? grade.name
    let authors: [Roster.Student] = authors(id: grade.learner)
    // If the ID is ambiguous, the platform's record of the submitter can settle it.
    let author: Roster.Student? = authors.first { authors.count == 1 || $0 == submitter?.student }
    if let student = submitter?.student ?? author {
      grade.student = student.id
      if !student.name.isEmpty { grade.name = student.name }
      recordedIDs[student.id, default: []].insert(grade.learner)
    }
    submittersByLearner[Roster.canonical(id: grade.learner), default: []].insert(grade.student)
    guard grade.status != .unreadable else { return }
    checkUploader(of: &grade)
    guard let roster else { return }
    if let path, let submitter { check(submitter, at: path.text, against: author, &grade) }
    if author == nil { flagUnlisted(&grade, candidates: authors, in: roster) }
  }

  /// Who handed in a file, if its path says so.
  func sender(of grade: Grade, at path: SubmissionPath) -> Sender? {
    // An autograder gets the files of one upload, whose names the student chose.
    guard uploaders == nil else { return nil }
    if let student = submitter(of: path).student { return .listed(student.id) }
    if let label = path.platformLabel { return .platform(label) }
    guard roster == nil, let id = path.name(shapedLike: grade.learner) else { return nil }
    return .named(id)
  }

  private func checkUploader(of grade: inout Grade) {
    guard let uploaders, !uploaders.map(enrollment.key).contains(enrollment.key(grade.learner))
    else { return }
    grade.add(
      .wrongLearner,
      "handed in by \(uploaders.first ?? "an unknown user"), but recorded by \(grade.learner)",
      "由 \(uploaders.first ?? "未知用户") 提交，但记录属于 \(grade.learner)")
  }

  private func check(
    _ submitter: Roster.Submitter, at path: String, against author: Roster.Student?,
    _ grade: inout Grade
  ) {
    switch submitter {
    case .student(let student):
      guard let author, author != student else { return }
      grade.add(
        .wrongLearner, "handed in by \(student.id), but recorded by \(author.id)",
        "由 \(student.id) 提交，但记录属于 \(author.id)")
    case .candidates(let students):
      guard let other = students.first, !students.contains(where: { $0 == author }) else { return }
      grade.add(
        .unknownSubmitter,
        "submitter unknown: the path has the name of \(other.id), but the transcript has another ID",
        "提交者不明：路径中是 \(other.id) 的姓名，但记录中是其他学号")
    case .unnamed:
      guard let author else {
        return grade.add(
          .submitterNotChecked,
          "submitter unknown: the path names no student, so only the transcript says whose work this is",
          "提交者不明：路径中没有学生信息，只能依据记录中的学号")
      }
      let mentioned: [Roster.Student] = students(mentionedIn: path)
      guard let other = mentioned.first, !mentioned.contains(author) else { return }
      grade.add(
        .submitterNotChecked,
        "submitter unknown: the path mentions \(other.id), but \(author.id) recorded the transcript",
        "提交者不明：路径中提到了 \(other.id)，但记录属于 \(author.id)")
    }
  }

  private func students(mentionedIn path: String) -> [Roster.Student] {
    guard let roster else { return [] }
    guard let aliases else { return roster.students(mentionedIn: path) }
    let linked: [Roster.Student] = aliases.students(mentionedIn: path).compactMap {
      roster.student(matching: $0, of: aliases)
    }
    return roster.students(mentionedIn: path) + linked
  }

  private mutating func flagUnlisted(
    _ grade: inout Grade, candidates: [Roster.Student], in roster: Roster
  ) {
    let learner: String = grade.learner
    if candidates.count > 1 {
      for student in candidates { contested[student.id] = learner }
      let rows: String = candidates.map { "\($0.id) \($0.name)".trimmed }.joined(separator: "; ")
      return grade.add(
        .notOnRoster,
        "learner ID \"\(learner)\" is ambiguous: it matches several students (\(rows)), so it counts for none of them",
        "学号“\(learner)”有歧义：它对应多名学生（\(rows)），因此不计入任何人")
    }
    // An anonymous worksheet has no IDs to compare with, so only a second roster can show that the
    // learner is unlisted.
    let isUnknownAlias: Bool = aliases != nil && aliases?.student(id: learner) == nil
    guard roster.hasLearnerIDs || isUnknownAlias else { return }
    grade.add(
      .notOnRoster, "learner \"\(learner)\" is not on the roster", "学习者“\(learner)”不在名单中")
  }

  /// The students that a transcript's learner ID can refer to. A second roster can resolve an
  /// ambiguity.
  func authors(id: String) -> [Roster.Student] {
    let direct: [Roster.Student] = roster?.students(id: id) ?? []
    guard let linked = aliases.flatMap({ roster?.student(id: id, via: $0) }) else { return direct }
    return direct.contains(linked) ? [linked] : direct + [linked]
  }

  /// A canonical ID for the transcript's author, which is the same for every spelling of their ID.
  func authorID(of grade: Grade) -> String {
    let authors: [Roster.Student] = authors(id: grade.learner)
    if authors.count > 1, !grade.student.isEmpty { return grade.student }
    let listed: Roster.Student? =
      authors.count == 1 ? authors[0] : aliases?.student(id: grade.learner)
    return listed?.id ?? enrollment.student(grade.learner)?.id
      ?? Roster.canonical(id: grade.learner)
  }

  /// The IDs that refer only to this student, starting with those in the student's transcripts.
  func exclusiveIDs(of student: Roster.Student) -> [String] {
    let recorded: [String] = recordedIDs[student.id]?.sorted() ?? []
    let rosterIDs: [String] = roster?.ids(of: student) ?? []
    let aliasIDs: [String] = rosterIDs.compactMap { aliases?.student(id: $0) }
      .flatMap { aliases?.ids(of: $0) ?? [] }
    return (recorded + rosterIDs + aliasIDs).filter { id in
      let authors: [Roster.Student] = authors(id: id)
      guard authors.isEmpty else { return authors == [student] }
      return !id.isEmpty && submittersByLearner[Roster.canonical(id: id)] == [student.id]
    }
  }

  /// The ID under which a decision about a student is stored, or should be.
  func decisionID(of student: Roster.Student, in assignment: AssignmentFile?) -> String? {
    let ids: [String] = exclusiveIDs(of: student)
    if let decided = ids.first(where: { assignment?.decision(for: $0) != nil }) { return decided }
    guard recordedIDs[student.id] == nil, let signInColumn else { return ids.first }
    let expected: String? = roster?.ids(of: student).dropFirst(signInColumn).first
    return ids.first(where: signedIn.contains) ?? ids.first { $0 == expected } ?? ids.first
  }

  /// Returns a function that counts the students that an ID can refer to.
  func studentCounter() -> (String) -> Int {
    let known = Set((Array(signedIn) + submittersByLearner.keys).map(enrollment.key))
    return { id in
      let isKnown: Bool = enrollment.student(id) != nil || known.contains(enrollment.key(id))
      return max(authors(id: id).count, isKnown ? 1 : 0)
    }
  }
}
