import AppSupport
import Driver
import Messages
import Platform
import TranscriptFormat

/// The child process of `transcript convert --to html`, which replays within the limits of `grade`.
package enum PageWorker {
  private struct Job: Codable {
    let transcript: String
    /// The input at which an earlier worker died, with the reason.
    var stop: Int?
    var reason: String = ""
  }

  private enum Reply: Codable {
    case willPlay(Int)
    case page(String)
  }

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
    guard let job: Job = input.wait().flatMap(JSONLine.decoded) else { return }
    let transcript = try Transcript(parsing: job.transcript)
    let stop = job.stop.map { ($0, job.reason) }
    let page = TranscriptPages.replayed(transcript, factory, stop: stop) { number, _ in
      ChildProcess.reply(Reply.willPlay(number))
    }
    ChildProcess.reply(Reply.page(page))
  }

  /// The parent's side. If the child exceeds a limit, a second one replays the inputs before that.
  ///
  /// - Parameter text: the transcript's source.
  package static func page(
    for transcript: Transcript, text: String, language: Language, arguments: [String],
    _ factory: SessionFactory, _ limits: Limits
  ) throws -> String {
    var job = Job(transcript: text)
    while true {
      switch try attempt(job, arguments, limits) {
      case .page(let html): return html
      case .failure(let input, let reason):
        guard input > 0, job.stop == nil else {
          return TranscriptPages.terminalOnly(
            transcript, reason: reason, lessons: factory.lessons(of: transcript), language: language
          )
        }
        job.stop = input
        job.reason = reason
      }
    }
  }

  private static func attempt(_ job: Job, _ arguments: [String], _ limits: Limits) throws
    -> Outcome
  {
    let process = try ChildProcess(arguments)
    process.send(job)
    var input = 0
    while process.receive() {
      while let reply: Reply = process.nextMessage() {
        switch reply {
        case .willPlay(let number): input = number
        case .page(let html):
          process.end(isKilled: false)
          return .page(html)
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
