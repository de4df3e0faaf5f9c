import Assignments
import CourseFormat
import Hashing
import LessonContent

/// Draws each learner's questions for an assignment. The grader repeats the draw, possibly in a
/// later release, so these functions are part of the file format.
extension AssignmentFile {
  /// The IDs of a learner's questions or tasks, taken from each topic in turn.
  package func draw(from practice: Practice, seed: UInt64) throws(LessonProblem) -> [String] {
    let (pools, count) = try pools(in: practice, seed: seed)
    let queues = pools.map { pool in
      pool.map { (rank: SHA256.hex(of: "\(seed)\n\($0)"), id: $0) }
        .sorted { $0.rank < $1.rank }.map(\.id)
    }
    return Array(queues.interleaved().prefix(count))
  }

  /// The questions or tasks among which a draw chooses.
  package func candidates(in practice: Practice) throws(LessonProblem) -> [Template] {
    let ids = Set(try pools(in: practice, seed: nil).pools.joined())
    guard !ids.isEmpty else { throw LessonProblem("", workLine, "the course has nothing to draw") }
    return (mode == .quiz ? practice.questions : practice.tasks).filter { template in
      ([template] + template.faults).contains { ids.contains($0.id) }
    }
  }

  /// Returns the question or task IDs of each topic, and the total number to draw.
  ///
  /// - Parameter seed: nil for everything that any seed can draw.
  private func pools(
    in practice: Practice, seed: UInt64?
  ) throws(LessonProblem) -> (pools: [[String]], count: Int) {
    func unknown(_ topic: String, _ known: [String]) -> LessonProblem {
      let advice: String =
        folder == nil
        ? "; for another course, add folder: PATH to \(mode), or pass --lessons FOLDER" : ""
      return LessonProblem(
        "", workLine,
        "unknown topic \(topic); the topics are \(known.joined(separator: ", "))" + advice,
        field: "\(mode).topics")
    }
    switch work {
    case .lesson: return ([], 0)
    case .quiz(let topics, let count):
      let pools = try topics.mapping { topic throws(LessonProblem) in
        let pool = practice.questions.filter { $0.belongs(to: topic) }.map(\.id)
        guard !pool.isEmpty else { throw unknown(topic, practice.subjects) }
        return pool
      }
      return (topics.isEmpty ? [practice.defaultQuestions.map(\.id)] : pools, count)
    case .exam(let topics, let count, _):
      let all = practice.topics.map(\.id)
      let named = topics.map { $0.lowercased() }.flatMap { topic in
        practice.exams.first { $0.id == topic && $0.domains.isEmpty }?.topics ?? [topic]
      }
      let pools = try (topics.isEmpty ? practice.defaultTopics : named).mapping {
        topic throws(LessonProblem) in
        let pool =
          seed.flatMap { practice.curriculum(among: [topic])?.draw(count: count, seed: $0) }
          ?? practice.taskIDs(in: topic)
        guard !pool.isEmpty else { throw unknown(topic, practice.exams.map(\.id) + all) }
        return pool
      }
      return (pools, count)
    }
  }
}
