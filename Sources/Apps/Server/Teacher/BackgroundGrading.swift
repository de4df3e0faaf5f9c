import AppSupport
import Classroom
import Grades
import Messages
import Platform
import Synchronization
import Tree

/// Keeps a class graded while its teacher's server runs, with one low-priority process at a time.
@MainActor
final class BackgroundGrading {
  private enum Run { case idle, running, failed(at: Int64) }

  private nonisolated static let run = Mutex<Run>(.idle)
  private static let checkMilliseconds: Int64 = 5_000
  private static let retryMilliseconds: Int64 = 30_000

  private let grades: ClassGrades
  /// The command that grades the class. It leaves half of the cores to the students.
  let command: [String]
  private var lastCheck: Int64 = 0
  /// The versions of the assignments at the last run, which published their results.
  private var published: [String] = []
  /// The transcripts' stamps when they were last published, by path. The cache cannot show that,
  /// because an export grades work without publishing it.
  private var publishedStamps: [String: String] = [:]
  /// True if the next run repeats the replays that failed.
  var retries: Bool = false
  private var isRetrying: Bool = false

  init(_ grades: ClassGrades, lessons: String?) {
    self.grades = grades
    let jobs: Int = min(max(1, CurrentProcess.processorCount / 2), 4)
    command =
      ["gradebook", grades.root, "--jobs=\(jobs)"] + (lessons.map { ["--lessons=" + $0] } ?? [])
    grades.cache.create()
  }

  func tick() {
    guard SystemClock.monotonic.milliseconds - lastCheck > Self.checkMilliseconds else { return }
    if case .running = Self.run.withLock({ $0 }) { return }
    grades.refresh()
    _ = check(grades.assignments.current().valid)
    lastCheck = SystemClock.monotonic.milliseconds
  }

  /// Starts grading if these assignments need it, and returns the progress: `TeacherGrading` in
  /// `types/teacher.d.ts`.
  func check(_ assignments: [AssignmentFolder.Assignment]) -> Value {
    // Read the state before the results, so that a run that ends in between is not repeated.
    let run: Run = Self.run.withLock { $0 }
    let results: [(file: AttemptFile, grade: Grade)] =
      assignments.flatMap { grades.gradable($0, includesActive: false) }
    let pending: Int = results.count(where: \.grade.isPending)
    let version: [String] = grades.assignments.current().valid.map(\.version)
    let isNeeded: Bool =
      retries || pending > 0 || !results.isEmpty && version != published
      || results.contains { publishedStamps[$0.file.path] != $0.file.stamp }
    let mayStart: Bool =
      switch run {
      case .idle: true
      case .running: false
      case .failed(let time):
        retries || SystemClock.monotonic.milliseconds - time > Self.retryMilliseconds
      }
    if mayStart { isRetrying = retries }
    if isNeeded, mayStart {
      published = version
      for (file, _) in results { publishedStamps[file.path] = file.stamp }
      start()
    }
    let failed: Int = results.count(where: \.grade.canRetry)
    let waiting: Int = pending + (retries || isRetrying ? failed : 0)
    return [
      "done": .int(Int64(results.count - waiting)), "total": .int(Int64(results.count)),
      "failed": .int(Int64(failed)), "problem": .null,
    ]
  }

  /// Like `check`, but adds the reason if grading has failed.
  func progress(of assignments: [AssignmentFolder.Assignment], in language: Language) -> Value {
    var progress: Value = check(assignments)
    guard case .failed = Self.run.withLock({ $0 }) else { return progress }
    progress["problem"] = .string(
      Text(
        "Grading has stopped. Check that the disk has space and that the class's cache folder is writable. kubestep gradebook on the server gives the reason.",
        "评分已中止。请检查磁盘空间，以及班级的 cache 目录是否可写。在服务器上运行 kubestep gradebook 可以查看原因。")[language])
    return progress
  }

  private func start() {
    let arguments: [String] =
      command + ["--background"] + (retries ? ["--retry", "--limit=300"] : [])
    retries = false
    Self.run.withLock { $0 = .running }
    let finish = { @Sendable (isDone: Bool) in
      Self.run.withLock { $0 = isDone ? .idle : .failed(at: SystemClock.monotonic.milliseconds) }
    }
    do {
      try DetachedThread.start {
        DetachedThread.lowerPriority()
        finish((try? ChildProcess.run(arguments)) == 0)
      }
    } catch { finish(false) }
  }
}
