import AppSupport
import Assignments
import Grades
import Platform
import Tree

/// The parent's side of a `GradeWorker`.
final class WorkerProcess {
  private let process: ChildProcess
  /// The position of the current job among all jobs; nil while idle.
  private(set) var job: Int?
  private var file: String = ""
  /// The grade as known before the replay, which is used if the worker dies.
  private var draft: Value?
  /// The finished grade, while the worker writes its replay page.
  private var graded: Value?
  /// The current request, if it asks for a page. It is retried without a replay if the worker dies.
  private var pageRequest: Value?
  /// The input that the worker last reported it was about to play.
  private var lastInput: (number: Int64, line: String) = (0, "")

  var output: FileDescriptor { process.output }

  init(_ arguments: [String], assignment: String?) throws {
    process = try ChildProcess(arguments)
    if let assignment { process.send((["assignment": .string(assignment)] as Value).json()) }
  }

  func assign(
    _ transcript: String, file: String, stateFolder: String?, window: StudentWindow?, page: String?,
    job: Int
  ) {
    var request: Value = ["file": .string(file), "transcript": .string(transcript)]
    request["state"] = stateFolder.map(Value.string)
    request["due"] = window?.schedule.deadline.map { .int($0.unixSeconds) }
    request["attempts"] = window?.attempts.map { .int(Int64($0)) }
    if let page { request["page"] = .string(page) }
    assign(request, job: job)
    if page != nil { pageRequest = request }
  }

  func assign(_ request: Value, job: Int) {
    self.job = job
    file = request["file"]?.string ?? ""
    draft = nil
    lastInput = (0, "")
    graded = request["graded"]
    pageRequest = nil
    process.send(request.json(escapingHTML: false))
  }

  /// Reads the pipe; returns the grade once it has arrived, and whether the process has ended.
  func read() -> (grade: Grade?, isGone: Bool) {
    guard process.receive() else { return (nil, true) }
    while let line = process.nextLine() {
      guard let message = try? Value(json: line) else { continue }
      if let number = message["at"]?.int { lastInput = (number, message["line"]?.string ?? "") }
      draft = message["draft"] ?? draft
      graded = message["graded"] ?? graded
      if let grade = message["grade"].flatMap(Grade.init) {
        job = nil
        return (grade, false)
      }
    }
    return (nil, false)
  }

  func kill() { process.end(isKilled: true) }

  /// Reaps a worker that died. Returns a grade that says why its job failed and, if the job needs a
  /// page, the request with which another worker can write one that shows only the terminal.
  func fail(_ limits: Limits) -> (grade: Grade, retry: Value?) {
    let termination: Subprocess.Termination = process.end(isKilled: false)
    let reason: String = limits.reason(termination)
    let grade = failedGrade(reason, advice: limits.retryAdvice(termination))
    var retry = pageRequest
    retry?["graded"] = grade.workerTree
    retry?["failure"] = .string(reason)
    return (grade, retry)
  }

  private func failedGrade(_ reason: String, advice: GradeFlag) -> Grade {
    if var grade = graded.flatMap(Grade.init) {
      grade.failPage(reason)
      return grade
    }
    var grade = draft.flatMap(Grade.init) ?? Grade(file)
    grade.leaveUngraded(
      lastInput.number == 0
        ? localized("stopped before its first line: \(reason)", "在第一条输入之前中止：\(reason)")
        : localized(
          "stopped at line \(lastInput.number) (\(lastInput.line)): \(reason)",
          "在第 \(lastInput.number) 条输入（\(lastInput.line)）中止：\(reason)"), retry: advice)
    return grade
  }
}
