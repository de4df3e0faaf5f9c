import AppSupport
import Assignments
import Driver
import Grades
import Messages
import Platform
import Scoring
import TranscriptFormat

/// The grade records of a class folder, from the replays that are in its cache.
@MainActor
package final class ClassGrades {
  package typealias Assignment = AssignmentFolder.Assignment

  /// One student in one assignment.
  package struct Entry {
    package let learner: String
    package let record: GradeRecord
    package let resemblance: Grade.Resemblance?
  }

  /// Seconds without input after which unfinished work is replayed too.
  private static let idleSeconds: Int64 = 600

  package let root: String
  package let assignments: AssignmentFolder
  package let cache: ReplayCache
  /// Every student who has signed in, with their sign-ins merged.
  package private(set) var students: [StudentFolder] = []
  private var signIns: [StudentFolder] = []
  private var folders: [(name: String, student: StudentFolder)] = []
  /// By transcript path.
  private var results: [String: (version: String, grade: Grade)] = [:]

  package init(root: String, course: SessionFactory) {
    self.root = root
    assignments = AssignmentFolder(root + "/assignments", course: course)
    cache = ReplayCache(class: root)
  }

  /// The IDs of the students who have signed in, followed by the rest of the roster.
  package var learners: [String] { learners(students, in: assignments.enrollment) }

  /// The assignment IDs that have work but no assignment, with the students who did it.
  package var unassignedWork: [(id: String, learners: [String])] {
    let ids: Set<String> = assignments.latestIDs
    var learners: [String: Set<String>] = [:]
    for student in students {
      for file in student.unassignedWork(ids) {
        learners[file.start?.assignment ?? "", default: []].insert(student.learner)
      }
    }
    return learners.map { ($0, $1.sorted()) }.sorted { $0.id < $1.id }
  }

  /// Looks for new students, new work and a new roster.
  package func refresh() {
    let known = Dictionary(folders.map { ($0.name, $0.student) }) { $1 }
    folders = (Disk.list(root + "/data") ?? []).compactMap { name in
      let state: String = "\(root)/data/\(name)/kubestep"
      return Disk.isFolder(state) ? (name, StudentFolder(state, known: known[name])) : nil
    }
    signIns = folders.flatMap(\.student.byStudent)
    _ = assignments.entries()
    students = students(in: assignments.enrollment)
  }

  /// Merges the sign-ins that are on one row of the roster.
  private func students(in enrollment: Enrollment) -> [StudentFolder] {
    var students: [StudentFolder] = []
    var positions: [String: Int] = [:]
    for signIn in signIns {
      let id: String? = enrollment.student(signIn.learner)?.id
      if let id, let position = positions[id] {
        students[position].merge(signIn)
        continue
      }
      if let id { positions[id] = students.count }
      students.append(signIn)
    }
    return students
  }

  private func learners(_ students: [StudentFolder], in enrollment: Enrollment) -> [String] {
    let present: [String] = students.map(\.learner)
    let keys = Set(present.map(enrollment.key))
    return present + enrollment.students.map(\.id).filter { !keys.contains(enrollment.key($0)) }
  }

  /// A record for each of `learners`, in that order, by the assignment's own roster.
  package func entries(of assignment: Assignment, now: Int64 = SystemClock.unixTime) throws
    -> [Entry]
  {
    try graded(assignment, now: now).entries
  }

  /// Returns `entries`, and the assignment's decisions and accommodations that have no effect.
  func graded(_ assignment: Assignment, now: Int64 = SystemClock.unixTime) throws -> (
    entries: [Entry], unmatched: [(id: String, problem: Text)]
  ) {
    let file: AssignmentFile = assignment.file
    let students: [StudentFolder] = students(in: file.enrollment)
    let ids: Set<String> = assignments.latestIDs.union([file.id])
    let gradebook = Gradebook(roster: nil, assignment: file)
    gradebook.now = now
    gradebook.signedIn = Set(students.map(\.learner))
    var entries: [Entry] = learners(students, in: file.enrollment).enumerated().map {
      position, learner in
      var work = GradeRecord.Work(
        learner: learner, attempts: [], isHosted: true, decision: file.decision(for: learner))
      work.formerAssignment = students.dropFirst(position).first?.formerAssignment(
        of: file, among: ids)
      return Entry(learner: learner, record: GradeRecord(file, work, now: now), resemblance: nil)
    }
    var positions: ArraySlice<Int> = []
    for (position, student) in students.enumerated() {
      let attempts: [Grade] = attempts(of: student, assignment).map(\.grade)
      guard !attempts.isEmpty else { continue }
      try gradebook.add(attempts, path: nil, assignment: file)
      positions.append(position)
    }
    try gradebook.read { row, record in
      guard let position = positions.popFirst() else { return }
      entries[position] = Entry(
        learner: entries[position].learner, record: record, resemblance: row.resemblance)
    }
    let shortened: [(id: String, problem: Text)] = entries.compactMap { entry in
      entry.record.missedExtraTime.map { (entry.learner, $0) }
    }
    return (entries, gradebook.unmatchedEntries + shortened)
  }

  /// The transcripts that are ready to be replayed, each with its current result.
  ///
  /// - Parameter includesActive: false to leave out those that students are still typing in,
  ///   unless a grade is waiting for them.
  package func gradable(_ assignment: Assignment, includesActive: Bool) -> [(
    file: AttemptFile, grade: Grade
  )] {
    let now: Int64 = SystemClock.unixTime
    return students.flatMap { student -> [(file: AttemptFile, grade: Grade)] in
      let all: [(file: AttemptFile, grade: Grade)] = attempts(of: student, assignment)
      guard !includesActive, let clock = all.last?.grade.history.clock,
        assignment.file.window(for: student.learner).end(of: clock) ?? 0 > now,
        now - clock.lastInput < Self.idleSeconds,
        assignment.file.decision(for: student.learner) == nil
      else { return all }
      let work = GradeRecord.Work(
        learner: student.learner, attempts: all.map(\.grade), isHosted: true, decision: nil)
      let isAwaited: Bool = GradeRecord(assignment.file, work, now: now).state == .grading
      return isAwaited ? all : Array(all.dropLast())
    }
  }

  /// Replays an attempt, unless its result is cached, and remembers the result.
  package func replay(
    _ file: AttemptFile, _ assignment: Assignment, on pool: WorkerPool,
    completion: @escaping () -> Void
  ) throws {
    let window: StudentWindow = assignment.file.window(of: file.start)
    try cache.grade(file, context: assignment.context, window: window, on: pool) { grade in
      self.results[file.path] = (file.stamp + assignment.context, grade)
      completion()
    }
  }

  /// A student's attempts, oldest first, each with the best result available without a replay.
  package func attempts(of student: StudentFolder, _ assignment: Assignment) -> [(
    file: AttemptFile, grade: Grade
  )] {
    student.attempts(at: assignment.file).map { file in
      var grade: Grade = file.annotate(result(of: file, assignment), mark: assignment.file.passMark)
      // Use the student's ID as the file name, so that a copy flag names a classmate instead of a
      // path on the server.
      grade.file = student.learner
      if grade.learner.isEmpty { grade.learner = student.learner }
      return (file, grade)
    }
  }

  /// The cached result, or else the recorded one. It is marked as pending if a replay is needed.
  private func result(of file: AttemptFile, _ assignment: Assignment) -> Grade {
    let version: String = file.stamp + assignment.context
    let due: Deadline? = assignment.file.window(of: file.start).schedule.deadline
    let known: Grade? = results[file.path].flatMap { $0.version == version ? $0.grade : nil }
    if let known, !known.isPending, !known.canRetry, known.history.covers(due) { return known }
    var grade: Grade =
      cache.result(of: file, context: assignment.context, withOutline: false) ?? known
      ?? Grade(recorded: file, assignment.factory)
    results[file.path] = (version, grade)
    if !grade.canRetry, !grade.history.covers(due) { grade.isPending = true }
    return grade
  }
}
