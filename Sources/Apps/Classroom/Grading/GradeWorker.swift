import AppSupport
import Assignments
import Driver
import Grades
import Platform
import TranscriptFormat

/// The child process of `grade` that replays transcripts.
package enum GradeWorker {
  enum Request: Codable {
    /// The text of the assignment, before the first job.
    case assignment(String)
    case job(Job)
  }

  struct Job: Codable {
    let file: String
    let transcript: String
    let stateFolder: String?
    /// In Unix seconds.
    let due: Int64?
    let attempts: Int?
    /// The path to write the replay page to.
    let page: String?
    /// Set when the job is repeated because a worker died, for a page that shows only the terminal.
    var failure: Failure?
  }

  struct Failure: Codable {
    let grade: Grade
    let reason: String
  }

  /// All but the last let the parent explain a crash.
  enum Reply: Codable {
    /// The grade as known before the replay.
    case draft(Grade)
    case willPlay(number: Int, line: String)
    /// The finished grade, before the replay page is written.
    case graded(Grade)
    case done(Grade)
  }

  package static func run(_ grader: Grader, _ limits: Limits) throws {
    Limits.limitMemory()
    let alwaysOutlines: Bool = grader.outlinesSteps
    var grader = grader
    grader.willReplay = { ChildProcess.reply(Reply.draft($0)) }
    grader.willPlay = {
      ChildProcess.reply(Reply.willPlay(number: $0, line: String($1.prefix(200))))
    }
    let classAssignments = ClassAssignments(course: grader.factory)
    var input = LineBuffer(.standardInput)
    while let request: Request = input.wait().flatMap(JSONLine.decoded) {
      limits.limitCPUTime()
      switch request {
      case .assignment(let text):
        grader.assignment = try AssignmentFile(text, path: "", grader.factory)
      case .job(let job):
        grader.stateFolder = job.stateFolder
        if grader.assignment == nil {
          grader.factory = classAssignments.factory(
            of: SessionStart(heading: job.transcript)?.assignment ?? "", near: grader.stateFolder)
        }
        grader.due = job.due
        grader.attempts = job.attempts
        grader.outlinesSteps = alwaysOutlines || job.page != nil
        var grade: Grade = job.failure?.grade ?? grader.grade(job.transcript, file: job.file)
        if let page = job.page, grade.status != .unreadable {
          ChildProcess.reply(Reply.graded(grade))
          limits.limitCPUTime()
          writePage(
            of: job.transcript, to: page, failure: job.failure?.reason, grader.factory, &grade)
        }
        ChildProcess.reply(Reply.done(grade))
      }
    }
  }

  /// - Parameter failure: why an earlier worker could not replay the transcript.
  private static func writePage(
    of text: String, to path: String, failure: String?, _ factory: SessionFactory,
    _ grade: inout Grade
  ) {
    do {
      let transcript = try Transcript(parsing: text)
      let page =
        failure.map {
          TranscriptPages.terminalOnly(
            transcript, reason: $0, lessons: factory.lessons(of: transcript))
        }
        ?? TranscriptPages.replayed(transcript, factory)
      if let failure, grade.pageProblem != nil {
        grade.pageProblem = localized(
          "the replay page shows only the terminal: \(failure)", "回放页面只有终端内容：\(failure)")
      }
      try ReportFolder.write(page, to: path)
      grade.page = path.split(separator: "/").last.map(String.init)
    } catch let failure as SystemError {
      grade.failPage(failure.text[CLIMessages.language])
    } catch {
      grade.failPage((error as? ExitError)?.reason ?? "\(error)")
    }
  }
}
