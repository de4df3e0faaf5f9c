import LessonContent
import Simulation

/// A learner's latest attempt at each exam task.
package struct ExamHistory: Sendable {
  private struct Attempt {
    /// The number of the exam that included the task, counted from 1.
    let sitting: Int
    let seed: UInt64
    let isSolved: Bool
  }

  private var attempts: [String: Attempt] = [:]
  private var sittings: Int = 0

  package init() {}

  /// Adds an exam's results. Exams must be added in chronological order.
  package mutating func add(_ tasks: [(id: String, isSolved: Bool)], seed: UInt64) {
    sittings += 1
    for task in tasks {
      attempts[task.id] = Attempt(sitting: sittings, seed: seed, isSolved: task.isSolved)
    }
  }

  package var isEmpty: Bool { attempts.isEmpty }
  package func contains(_ id: String) -> Bool { attempts[id] != nil }

  /// Orders tasks for a new exam: missed and unseen tasks alternately, then the solved ones. Within
  /// each group, older attempts come first.
  func ordered(_ ids: [String], startsWithUnseen: Bool = false) -> [String] {
    let oldest: [String] = ids.sorted { attempts[$0]?.sitting ?? 0 < attempts[$1]?.sitting ?? 0 }
    func tasks(solved: Bool?) -> [String] { oldest.filter { attempts[$0]?.isSolved == solved } }
    let turns: [[String]] = [tasks(solved: false), tasks(solved: nil)]
    return (startsWithUnseen ? turns.reversed() : turns).interleaved() + tasks(solved: true)
  }

  /// Derives 256 seeds from `seed`, and returns the one with which the fewest tasks repeat their
  /// last fault, and then their last values. An exam has a single seed, so that `--seed` can
  /// reproduce any of its tasks.
  package func seed(varying ids: [String], of practice: Practice, from seed: UInt64) -> UInt64 {
    let repeated: [(task: Template, last: Template.Choices)] = ids.compactMap { id in
      guard let task = practice.task(id), let attempt = attempts[id] else { return nil }
      return (task, task.choices(seed: attempt.seed))
    }
    guard !repeated.isEmpty else { return seed }
    var random: Random = Random(seed: seed).derived(UInt64(sittings))
    let candidates: [(faults: Int, values: Int, seed: UInt64)] = (0..<256).map { _ in
      let candidate: UInt64 = random.next() % 1_000_000
      let pairs: [(Template.Choices, Template.Choices)] = repeated.map {
        ($0.task.choices(seed: candidate), $0.last)
      }
      return (
        pairs.count { $0.faults == $1.faults }, pairs.count { $0.values == $1.values }, candidate
      )
    }
    return candidates.min(by: <)?.seed ?? seed
  }
}
