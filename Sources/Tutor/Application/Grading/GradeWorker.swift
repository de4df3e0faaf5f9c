import Glibc
import Lessons
import Terminal
import Transcripts
import Tree

/// The child process of `grade` that replays transcripts. Both directions are JSON lines.
///
/// It reads `{"assignment"}` once and then `{"file", "transcript"}` for each job. Before the
/// `{"grade"}` it writes `{"draft"}` and `{"at", "line"}`, so that a crash can be attributed.
enum GradeWorker {
  static func run(_ grader: Grader, _ limits: Limits) throws {
    Limits.holdMemory()
    var grader = grader
    grader.willReplay = { send(["draft": $0.tree]) }
    grader.willPlay = { send(["at": .int(Int64($0)), "line": .string(String($1.prefix(200)))]) }
    var input = LineBuffer(STDIN_FILENO)
    while let line = input.wait(), let job = try? Value(json: line) {
      limits.holdProcessor()
      if let text = job["assignment"]?.string {
        grader.assignment = try AssignmentFile(text, path: "", grader.factory)
      } else if let text = job["transcript"]?.string {
        send(["grade": grader.grade(text, file: job["file"]?.string ?? "").tree])
      }
    }
  }

  private static func send(_ value: Value) {
    let text = value.json(escapingHTML: false) + "\n"
    guard Output.writeAll(text.utf8, to: STDOUT_FILENO) else { exit(1) }
  }
}
