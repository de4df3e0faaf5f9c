import AppSupport
import Assignments
import Grades
import Platform
import Terminal
import TranscriptFormat
import Tree

/// `grade --stream`: answers each `{"id", "transcript"}` line as soon as its turn comes.
package enum GradeStream {
  private static let maximumLineBytes: Int = 128 << 20

  /// Returns the highest exit code of all rows.
  package static func run(on pool: WorkerPool, assignment: AssignmentFile?) throws -> Int32 {
    var input = LineBuffer(.standardInput, limit: maximumLineBytes)
    var (number, exitCode, isOpen) = (0, Int32(0), true)
    while isOpen {
      guard try pool.wait(orFor: .standardInput) else { continue }
      isOpen = input.fill()
      while var line = input.next() {
        number += 1
        if line.starts(with: "\u{FEFF}".utf8) { line.removeFirst(3) }
        if line.allSatisfy({ $0 <= 32 }) { continue }
        let request = try? Value(json: line)
        let id = request?["id"] ?? .null
        let file = id.string ?? (id.isNull ? "" : id.json())
        let respond = { (result: Grade) in
          let work = GradeRecord.Work(
            learner: result.learner, attempts: [result], isHosted: false,
            decision: assignment?.decision(for: result.learner))
          let grade: Grade = GradeRecord(assignment, work, now: SystemClock.unixTime).row(
            in: CLIMessages.language)
          var row = grade.tree
          row["id"] = id
          exitCode = max(exitCode, grade.exitStatus)
          Output.write(row.json(escapingHTML: false) + "\n")
        }
        if let transcript = request?["transcript"]?.string {
          try pool.submit(
            transcript, file: file,
            window: assignment?.window(of: SessionStart(heading: transcript)), completion: respond)
          continue
        }
        let problem = localized(
          "standard input, line \(number): expected a JSON object with \"id\" and \"transcript\", of at most \(maximumLineBytes >> 20) MiB",
          "标准输入第 \(number) 行：应为含有 \"id\" 和 \"transcript\" 的 JSON 对象，且不超过 \(maximumLineBytes >> 20) MiB"
        )
        try pool.submit(Grade(file, status: .unreadable, problem: problem), completion: respond)
      }
    }
    try pool.finish()
    return exitCode
  }
}
