import AppSupport
import Driver
import Messages
import Platform
import TranscriptFormat
import Tree

/// The child process of `transcript convert --to html`, which replays within the limits of `grade`.
///
/// It reads one JSON line, `{"transcript", "stop", "reason"}`, and writes `{"at"}` before each
/// input. At the end it writes `{"pageLines"}`, followed by that many lines of HTML.
package enum PageWorker {
  private enum Outcome {
    case page(String)
    case failure(input: Int, reason: String)
  }

  /// The child's side. The transcript's `file` only locates what a class server saved for it.
  package static func run(lessons: String?, file: String, _ limits: Limits) throws {
    let factory = SessionFactory(lessons: lessons)
    factory.stateFolder = StudentFolder.path(containing: file) ?? Disk.stateFolder
    Limits.limitMemory()
    limits.limitCPUTime()
    var input = LineBuffer(.standardInput)
    guard let line = input.wait(), let job = try? Value(json: line) else { return }
    let transcript = try Transcript(parsing: job["transcript"]?.string ?? "")
    let stop = job["stop"]?.int.map { (Int($0), job["reason"]?.string ?? "") }
    let page = TranscriptPages.replayed(transcript, factory, stop: stop) { number, _ in
      ChildProcess.reply(["at": .int(Int64(number))])
    }
    ChildProcess.reply(["pageLines": .int(Int64(page.utf8.count { $0 == 10 } + 1))])
    try FileDescriptor.standardOutput.write(page + "\n")
  }

  /// The parent's side. If the child exceeds a limit, a second one replays the inputs before that.
  ///
  /// - Parameter text: the transcript's source.
  package static func page(
    for transcript: Transcript, text: String, language: Language, arguments: [String],
    _ factory: SessionFactory, _ limits: Limits
  ) throws -> String {
    var job: Value = ["transcript": .string(text)]
    while true {
      switch try attempt(job, arguments, limits) {
      case .page(let html): return html
      case .failure(let input, let reason):
        guard input > 0, job["stop"] == nil else {
          return TranscriptPages.terminalOnly(
            transcript, reason: reason, lessons: factory.lessons(of: transcript), language: language
          )
        }
        job["stop"] = .int(Int64(input))
        job["reason"] = .string(reason)
      }
    }
  }

  private static func attempt(_ job: Value, _ arguments: [String], _ limits: Limits) throws
    -> Outcome
  {
    let process = try ChildProcess(arguments)
    process.send(job.json(escapingHTML: false))
    var input = 0
    var page: (lines: [String], count: Int?) = ([], nil)
    while process.receive() {
      while let line = process.nextLine() {
        if page.count != nil {
          page.lines.append(line)
        } else if let message = try? Value(json: line) {
          if let number = message["at"]?.int { input = Int(number) }
          page.count = message["pageLines"]?.int.map { Int($0) }
        }
        if page.lines.count == page.count {
          process.end(isKilled: false)
          return .page(page.lines.joined(separator: "\n"))
        }
      }
    }
    let termination = process.end(isKilled: false)
    let advice: String =
      termination.exceededCPULimit
      ? localized("; retry with a higher --limit", "；请调高 --limit 后重试") : ""
    return .failure(input: input, reason: limits.reason(termination) + advice)
  }
}
