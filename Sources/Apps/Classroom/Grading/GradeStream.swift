import AppSupport
import Assignments
import Grades
import Platform
import Submissions
import Terminal
import TranscriptFormat
import Tree

/// Implements `grade --stream`, which answers each `{"id", "transcript"}` line with a row, in input
/// order and as soon as the row is ready.
///
/// A line with `"replayOnly": true` is answered with its `replay` instead of a row. Lines that send
/// such a `replay` back are graded together at the end, like the files of one folder.
package struct GradeStream {
  private static let maximumLineBytes: Int = 128 << 20

  private let pool: WorkerPool
  private let assignment: AssignmentFile?
  private let replayed: Gradebook
  private let handIns = HandIns()
  private var replayedIDs: [Value] = []
  private let writer = RowWriter()

  /// - Parameter gradebook: an empty one, for the replays that are sent back.
  package init(pool: WorkerPool, into gradebook: Gradebook) {
    self.pool = pool
    assignment = gradebook.assignment
    replayed = gradebook
  }

  /// Implements `grade --list`, which writes a request for the replay of each file that `grade`
  /// would grade. Returns the exit code: 2 if a file was skipped.
  package static func list(_ paths: [String]) -> Int32 {
    var exitCode: Int32 = 0
    let reader = SubmissionReader(paths: paths)
    while let submission = reader.next() {
      if let warning = submission.warning, !submission.isMetadata {
        GradeCollector.warn(submission.path, warning[CLIMessages.language])
      }
      var request: Value = ["id": .string(submission.pathInCollection), "replayOnly": true]
      switch submission.content {
      case .transcript(let bytes):
        request["transcript"] = .string(String(decoding: bytes, as: UTF8.self))
      case .unreadable(let reason): request["problem"] = .string(reason[CLIMessages.language])
      case .skipped where submission.isMetadata: continue
      case .skipped(let reason):
        GradeCollector.warn(
          submission.path, localized("skipped: ", "已跳过：") + reason[CLIMessages.language])
        exitCode = 2
        continue
      }
      Output.write(request.json(escapingHTML: false) + "\n")
    }
    return exitCode
  }

  /// Returns the highest exit code of all rows.
  ///
  /// - Parameter path: names the assignment in warnings.
  package mutating func run(assignmentPath path: String?) throws -> Int32 {
    var input = LineBuffer(.standardInput, limit: Self.maximumLineBytes)
    var lineNumber: Int = 0
    var isOpen: Bool = true
    while isOpen {
      guard try pool.wait(orFor: .standardInput) else { continue }
      isOpen = input.fill()
      while var line = input.next() {
        lineNumber += 1
        if line.starts(with: "\u{FEFF}".utf8) { line.removeFirst(3) }
        if line.allSatisfy({ $0 <= 32 }) { continue }
        try take((try? Value(json: line)) ?? .null, lineNumber: lineNumber)
      }
    }
    try pool.finish()
    guard handIns.count > 0 else { return writer.exitCode }
    try handIns.add(to: replayed)
    var ids: ArraySlice<Value> = replayedIDs[...]
    try replayed.read { row, _ in writer.write(row, id: ids.popFirst() ?? .null) }
    if let path { try replayed.warn(path: path, isWholeClass: true) }
    Output.message(replayed.severalFiles.map { $0 + "\n" }.joined())
    return writer.exitCode
  }

  private mutating func take(_ request: Value, lineNumber: Int) throws {
    let id: Value = request["id"] ?? .null
    let file: String = id.string ?? (id.isNull ? "" : id.json())
    if request["transcript"] == nil, let grade = request["replay"].flatMap(Grade.init) {
      replayedIDs.append(id)
      return try handIns.append(grade, path: file)
    }
    let isReplayOnly: Bool = request["replayOnly"] == true
    let respond = { [assignment, writer] (result: Grade) in
      if isReplayOnly { return writer.write(["id": id, "replay": result.storedTree]) }
      let alone = Gradebook(roster: nil, assignment: assignment)
      alone.isGradedAlone = true
      try alone.add([result], path: SubmissionPath("", allowsCanvas: false), assignment: assignment)
      try alone.read { row, _ in writer.write(row, id: id) }
    }
    guard let transcript = request["transcript"]?.string else {
      let limit: Int = Self.maximumLineBytes >> 20
      let problem: String = localized(
        "standard input, line \(lineNumber): expected a JSON object with \"id\" and \"transcript\", of at most \(limit) MiB",
        "标准输入第 \(lineNumber) 行：应为含有 \"id\" 和 \"transcript\" 的 JSON 对象，且不超过 \(limit) MiB")
      let unreadable = Grade(
        file, status: .unreadable, problem: request["problem"]?.string ?? problem)
      return try pool.submit(unreadable, completion: respond)
    }
    let window: StudentWindow? = assignment?.window(of: SessionStart(heading: transcript))
    try pool.submit(transcript, file: file, stateFolder: nil, window: window, completion: respond)
  }
}

private final class RowWriter {
  private(set) var exitCode: Int32 = 0

  func write(_ row: Grade, id: Value) {
    var tree: Value = row.tree
    tree["id"] = id
    exitCode = max(exitCode, row.exitStatus)
    write(tree)
  }

  func write(_ line: Value) { Output.write(line.json(escapingHTML: false) + "\n") }
}
