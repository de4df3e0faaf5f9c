import LessonContent
import Platform
import PracticeSessions
import Transcripts

/// The grade records of a class folder, from the replays that are in its cache.
@MainActor
final class ClassGrades {
  typealias Assignment = AssignmentFolder.Assignment

  /// One student in one assignment.
  struct Entry {
    let learner: String
    let record: GradeRecord
    let resemblance: Grade.Resemblance?
  }

  /// Seconds without input after which unfinished work is replayed too.
  private static let idleSeconds: Int64 = 600

  let root: String
  let assignments: AssignmentFolder
  let cache: ReplayCache
  /// Everyone who has signed in.
  private(set) var students: [StudentFolder] = []
  private var folders: [(name: String, student: StudentFolder)] = []
  /// By transcript path.
  private var results: [String: (version: String, grade: Grade)] = [:]

  init(root: String, course: SessionFactory) {
    self.root = root
    assignments = AssignmentFolder(root + "/assignments", course: course)
    cache = ReplayCache(class: root)
  }

  /// Those who have signed in, and then the rest of the roster.
  var learners: [String] {
    let enrollment: Enrollment = assignments.enrollment
    let present: [String] = students.map(\.learner)
    let keys = Set(present.map(enrollment.key))
    return present + enrollment.students.map(\.id).filter { !keys.contains(enrollment.key($0)) }
  }

  /// Looks for new students and new work.
  func refresh() {
    let known = Dictionary(folders.map { ($0.name, $0.student) }) { $1 }
    folders = (Disk.list(root + "/data") ?? []).compactMap { name in
      let state: String = "\(root)/data/\(name)/kubestep"
      return Disk.isFolder(state) ? (name, StudentFolder(state, known: known[name])) : nil
    }
    students = folders.flatMap(\.student.byStudent)
  }

  /// A record for each of `learners`, in that order.
  func entries(of assignment: Assignment) throws -> [Entry] {
    let file: AssignmentFile = assignment.file
    let gradebook = Gradebook(roster: nil, assignment: file)
    gradebook.signedIn = Set(students.map(\.learner))
    var entries: [Entry] = learners.map { learner in
      let work = GradeRecord.Work(
        learner: learner, attempts: [], isHosted: true, decision: file.decision(for: learner))
      return Entry(
        learner: learner, record: GradeRecord(file, work, now: gradebook.now), resemblance: nil)
    }
    var positions: ArraySlice<Int> = []
    for (position, student) in students.enumerated() {
      let attempts: [Grade] = attempts(of: student, assignment).map(\.grade)
      guard !attempts.isEmpty else { continue }
      try gradebook.add(hosted: attempts, assignment: file)
      positions.append(position)
    }
    try gradebook.read { row, record in
      guard let position = positions.popFirst() else { return }
      entries[position] = Entry(
        learner: entries[position].learner, record: record, resemblance: row.resemblance)
    }
    return entries
  }

  /// The transcripts that should have a result by now.
  ///
  /// - Parameter includesActive: false to leave out those that students are still typing in.
  func gradable(_ assignment: Assignment, includesActive: Bool) -> [(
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
      return Array(all.dropLast())
    }
  }

  func replay(
    _ file: AttemptFile, _ assignment: Assignment, on pool: WorkerPool,
    completion: @escaping () -> Void
  ) throws {
    let due: Deadline? = assignment.file.deadline(of: file.start)
    try cache.grade(file, context: assignment.context, due: due, on: pool) { grade in
      self.results[file.path] = (file.stamp + assignment.context, grade)
      completion()
    }
  }

  func attempts(of student: StudentFolder, _ assignment: Assignment) -> [(
    file: AttemptFile, grade: Grade
  )] {
    student.attempts(at: assignment.file).map { file in
      var grade: Grade = file.place(result(of: file, assignment), mark: assignment.file.passMark)
      // Evidence names a classmate, not a path on the server.
      grade.file = student.learner
      if grade.learner.isEmpty { grade.learner = student.learner }
      return (file, grade)
    }
  }

  private func result(of file: AttemptFile, _ assignment: Assignment) -> Grade {
    let version: String = file.stamp + assignment.context
    let due: Deadline? = assignment.file.deadline(of: file.start)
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
