import Console
import Judging
import LessonContent
import Tree

/// Why the cluster that a candidate left fails one of a task's marks (its graded requirements). The
/// exam's report shows it.
struct Diagnosis: Sendable {
  /// The mark's index in the task.
  let mark: Int
  let cause: CheckCause

  var tree: Value { ["mark": .int(Int64(mark)), "text": .string(cause.text.trimmed)] }
}

extension ExamTask {
  /// Returns the distinct known causes of the missed marks. It runs `why` only on what a failed
  /// check examined.
  ///
  /// - Parameter earned: whether each mark was earned.
  func diagnoses(of earned: [Bool], in console: Console) -> [Diagnosis] {
    // Guards, which only have to stay true, are skipped.
    let judged = JudgedState(console.atRestWithHistory)
    var found: [Diagnosis] = []
    for (index, mark) in assignment.marks.enumerated() where !earned[index] && !mark.isGuard {
      guard let cause = judged.cause(ofFailing: mark.checks) ?? causeOfSymptom(in: judged),
        !found.contains(where: { $0.cause.text == cause.text })
      else { continue }
      found.append(Diagnosis(mark: index, cause: cause))
    }
    return found
  }

  /// Falls back to the cause of a fault's symptom. Returns nil if the task requires more than
  /// repairing its faults, because the symptom then may not explain a missed mark.
  private func causeOfSymptom(in judged: JudgedState) -> CheckCause? {
    guard assignment.solution == faults.flatMap(\.solution) else { return nil }
    for fault in faults {
      let words: [String] = (fault.object ?? "").split(separator: " ").map(String.init)
      if let found = judged.cause(about: words)
        ?? judged.cause(ofLine: fault.symptom, mayBlameIt: true)
      {
        return found
      }
    }
    return nil
  }
}
