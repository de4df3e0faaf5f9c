import AppSupport
import Classroom
import Grades
import TranscriptFormat
import Tree

extension TeacherDesk {
  private static let comparedInputs: Int = 1_000

  /// `TeacherComparison` in `types/teacher.d.ts`: the attempts that the copy check compares.
  func comparison(_ request: WebRequest) throws -> Value {
    let assignment: AssignmentFolder.Assignment = try find(request).assignment
    let learners: [String] = request.strings("learners")
    guard learners.count == 2 else { throw WebError.invalid("learners must be two IDs") }
    var sides: [Value] = []
    var inputs: [[(key: String, cell: Value)]] = []
    for learner in learners {
      let attempts: [(file: AttemptFile, grade: Grade)] =
        grades.students.first { $0.learner == learner }.map { grades.attempts(of: $0, assignment) }
        ?? []
      guard let index = Gradebook.comparedAttempt(attempts.map(\.grade)),
        let transcript = try? Transcript(parsing: attempts[index].file.text, isBrief: true)
      else { throw WebError.noTranscript }
      sides.append([
        "id": .string(learner), "attempt": .int(Int64(index + 1)),
        "started": .int(transcript.startDate),
        "finished": .int(transcript.lastDate),
      ])
      inputs.append(
        transcript.lines.filter { !$0.record.line.isEmpty }.map { line in
          let cell: Value = [
            "text": .string(String(line.record.line.prefix(1_000))),
            "time": .int(transcript.date(of: line)),
            "failed": .bool(line.record.exit != 0),
          ]
          return (InputProfile.normalized(line.record.line), cell)
        })
    }
    return [
      "sides": .array(sides), "isCut": .bool(inputs.contains { $0.count > Self.comparedInputs }),
      "rows": .array(
        Self.aligned(inputs[0].prefix(Self.comparedInputs), inputs[1].prefix(Self.comparedInputs))),
    ]
  }

  /// Aligns two lists of inputs side by side, as a diff does. A row has null where a side lacks it.
  private static func aligned(
    _ first: ArraySlice<(key: String, cell: Value)>,
    _ second: ArraySlice<(key: String, cell: Value)>
  ) -> [Value] {
    var onlyLeft: Set<Int> = []
    var onlyRight: Set<Int> = []
    for change in second.map(\.key).difference(from: first.map(\.key)) {
      switch change {
      case .remove(let offset, _, _): onlyLeft.insert(offset)
      case .insert(let offset, _, _): onlyRight.insert(offset)
      }
    }
    var left: ArraySlice<Value> = first.map(\.cell)[...]
    var right: ArraySlice<Value> = second.map(\.cell)[...]
    var rows: [Value] = []
    while !left.isEmpty || !right.isEmpty {
      if onlyLeft.contains(left.startIndex) {
        rows.append([left.removeFirst(), .null])
      } else if onlyRight.contains(right.startIndex) {
        rows.append([.null, right.removeFirst()])
      } else {
        rows.append([left.removeFirst(), right.removeFirst()])
      }
    }
    return rows
  }
}
