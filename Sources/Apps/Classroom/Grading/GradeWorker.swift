import AppSupport
import Assignments
import Driver
import Grades
import Platform
import TranscriptFormat
import Tree

/// The child process of `grade` that replays transcripts. Both directions are JSON lines.
///
/// It reads `{"assignment"}` once and then `{"file", "transcript", "state", "due", "attempts"}`
/// for each job. Before the `{"grade"}` it writes `{"draft"}` and `{"at", "line"}`, so that a crash can be
/// attributed to an input.
///
/// A job with a `"page"` also writes the replay page to that path. The worker first reports
/// `{"graded"}`, so that the grade survives if the page exceeds a limit. The parent then
/// repeats the job with `"graded"` and `"failure"`, for a page that shows only the terminal.
package enum GradeWorker {
  package static func run(_ grader: Grader, _ limits: Limits) throws {
    Limits.limitMemory()
    let alwaysOutlines: Bool = grader.outlinesSteps
    var grader = grader
    grader.willReplay = { ChildProcess.reply(["draft": $0.workerTree]) }
    grader.willPlay = {
      ChildProcess.reply(["at": .int(Int64($0)), "line": .string(String($1.prefix(200)))])
    }
    let classAssignments = ClassAssignments(course: grader.factory)
    var input = LineBuffer(.standardInput)
    while let line = input.wait(), let job = try? Value(json: line) {
      limits.limitCPUTime()
      if let text = job["assignment"]?.string {
        grader.assignment = try AssignmentFile(text, path: "", grader.factory)
      } else if let text = job["transcript"]?.string {
        grader.stateFolder = job["state"]?.string
        if grader.assignment == nil {
          grader.factory = classAssignments.factory(
            of: SessionStart(heading: text)?.assignment ?? "", near: grader.stateFolder)
        }
        grader.due = job["due"]?.int
        grader.attempts = job["attempts"]?.int.map { Int($0) }
        let page = job["page"]?.string
        grader.outlinesSteps = alwaysOutlines || page != nil
        var grade =
          job["graded"].flatMap(Grade.init) ?? grader.grade(text, file: job["file"]?.string ?? "")
        if let page, grade.status != .unreadable {
          ChildProcess.reply(["graded": grade.workerTree])
          limits.limitCPUTime()
          writePage(of: text, to: page, failure: job["failure"]?.string, grader.factory, &grade)
        }
        ChildProcess.reply(["grade": grade.workerTree])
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
