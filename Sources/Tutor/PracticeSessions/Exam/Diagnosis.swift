import Console
import Judging
import LessonContent
import Tree

/// Why the state that a candidate left misses one of a task's marks.
struct Diagnosis: Sendable {
  /// The mark's index in the task.
  let mark: Int
  let cause: CheckCause

  var tree: Value { ["mark": .int(Int64(mark)), "text": .string(cause.text.trimmed)] }
}

extension ExamTask {
  /// The distinct known causes of the missed marks. `why` is asked only about what a failed check examined.
  func diagnoses(of earned: [Bool], in console: Console) -> [Diagnosis] {
    let scene = Check.Scene(console.atRestWithHistory)
    var found: [Diagnosis] = []
    for (place, mark) in assignment.marks.enumerated() where !earned[place] && !mark.isGuard {
      guard let cause = scene.cause(ofFailing: mark.checks) ?? causeOfSymptom(in: scene),
        !found.contains(where: { $0.cause.text == cause.text })
      else { continue }
      found.append(Diagnosis(mark: place, cause: cause))
    }
    return found
  }

  /// The symptom of a task's faults stands for its marks, unless the task has more to do than their repair.
  private func causeOfSymptom(in scene: Check.Scene) -> CheckCause? {
    guard assignment.solution == faults.flatMap(\.solution) else { return nil }
    for fault in faults {
      let words: [String] = (fault.object ?? "").split(separator: " ").map(String.init)
      if let found = scene.cause(about: words)
        ?? scene.cause(ofLine: fault.symptom, mayBlameIt: true)
      {
        return found
      }
    }
    return nil
  }
}
