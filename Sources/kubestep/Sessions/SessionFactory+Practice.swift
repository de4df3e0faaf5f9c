import Console
import Lessons
import Transcripts
import Tree

import protocol Console.Session

/// Quizzes, interviews and exams, from what a recording says of their beginning.
extension SessionFactory {
  /// The setup that a recording stores: the chosen questions or tasks, so that equal setups start equal sessions.
  static func setup(
    chosen: [String], isPaced: Bool, minutes: Int? = nil, imported: String? = nil
  ) -> Value {
    var setup: Value = ["chosen": .array(chosen.map(Value.string)), "paced": .bool(isPaced)]
    if let minutes { setup["minutes"] = .int(Int64(minutes)) }
    if let imported { setup["questions"] = .string(imported) }
    return setup
  }

  func practice(_ start: SessionStart) throws -> any Session {
    let chosen = (start.setup["chosen"]?.array ?? []).compactMap(\.string)
    let stage = Stage(start.surroundings, isPaced: start.setup["paced"]?.bool ?? true)
    if let text = start.setup["questions"]?.string {
      return try PracticeFiles.reading { () throws(LessonProblem) in
        try Quiz(Practice(imported: text), asking: chosen, seed: start.seed, on: stage)
      }
    }
    let classroom = try classroom()
    let practice = try classroom.practice()
    return try PracticeFiles.reading { () throws(LessonProblem) -> any Session in
      switch start.kind {
      case "quiz": return try Quiz(practice, asking: chosen, seed: start.seed, on: stage)
      case "exam":
        return try Exam(
          practice, setting: chosen, seed: start.seed,
          minutes: Int(clamping: start.setup["minutes"]?.int ?? 120), course: classroom.course,
          on: stage)
      default:
        let questions = try practice.interviewQuestions().filter { chosen.contains($0.id) }
        // In the order in which they were chosen.
        let ordered = chosen.compactMap { id in questions.first { $0.id == id } }
        return Interview(ordered, try Claims(classroom.files), seed: start.seed, on: stage)
      }
    }
  }
}
