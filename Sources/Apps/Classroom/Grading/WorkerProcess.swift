import AppSupport
import Assignments
import Grades
import Platform

/// The parent's side of a `GradeWorker`.
final class WorkerProcess {
  private let process: ChildProcess
  /// The position of the current job among all jobs; nil while idle.
  private(set) var job: Int?
  private var file: String = ""
  /// The grade as known before the replay, which is used if the worker dies.
  private var draft: Grade?
  /// The finished grade, while the worker writes its replay page.
  private var graded: Grade?
  /// The current request, if it asks for a page. It is retried without a replay if the worker dies.
  private var pageRequest: GradeWorker.Job?
  /// The input that the worker last reported it was about to play.
  private var lastInput: (number: Int, line: String) = (0, "")

  var output: FileDescriptor { process.output }

  init(_ arguments: [String], assignment: String?) throws {
    process = try ChildProcess(arguments)
    if let assignment { process.send(GradeWorker.Request.assignment(assignment)) }
  }

  func assign(
    _ transcript: String, file: String, stateFolder: String?, window: StudentWindow?, page: String?,
    job: Int
  ) {
    let request = GradeWorker.Job(
      file: file, transcript: transcript, stateFolder: stateFolder,
      due: window?.schedule.deadline?.unixSeconds, attempts: window?.attempts, page: page)
    assign(request, job: job)
    if page != nil { pageRequest = request }
  }

  func assign(_ request: GradeWorker.Job, job: Int) {
    self.job = job
    file = request.file
    draft = nil
    lastInput = (0, "")
    graded = request.failure?.grade
    pageRequest = nil
    process.send(GradeWorker.Request.job(request))
  }

  /// Reads the pipe; returns the grade once it has arrived, and whether the process has ended.
  func read() -> (grade: Grade?, isGone: Bool) {
    guard process.receive() else { return (nil, true) }
    while let reply: GradeWorker.Reply = process.nextMessage() {
      switch reply {
      case .draft(let grade): draft = grade
      case .willPlay(let number, let line): lastInput = (number, line)
      case .graded(let grade): graded = grade
      case .done(let grade):
        job = nil
        return (grade, false)
      }
    }
    return (nil, false)
  }

  func kill() { process.end(isKilled: true) }

  /// Reaps a worker that died. Returns a grade that says why its job failed and, if the job needs a
  /// page, the request with which another worker can write one that shows only the terminal.
  func fail(_ limits: Limits) -> (grade: Grade, retry: GradeWorker.Job?) {
    let termination: Subprocess.Termination = process.end(isKilled: false)
    let reason: String = limits.reason(termination)
    let grade = failedGrade(reason, advice: limits.retryAdvice(termination))
    var retry = pageRequest
    retry?.failure = GradeWorker.Failure(grade: grade, reason: reason)
    return (grade, retry)
  }

  private func failedGrade(_ reason: String, advice: GradeFlag) -> Grade {
    if var grade = graded {
      grade.failPage(reason)
      return grade
    }
    var grade = draft ?? Grade(file)
    grade.leaveUngraded(
      lastInput.number == 0
        ? localized("stopped before its first line: \(reason)", "在第一条输入之前中止：\(reason)")
        : localized(
          "stopped at line \(lastInput.number) (\(lastInput.line)): \(reason)",
          "在第 \(lastInput.number) 条输入（\(lastInput.line)）中止：\(reason)"), retry: advice)
    return grade
  }
}
