import AppSupport
import CourseFormat
import DiskReading
import LessonContent
import Lessons
import PracticeSessions
import Scoring
import TranscriptFormat
import Tree

/// Builds quizzes, interviews and exams from their start records.
extension SessionFactory {
  /// Builds the `setup` of a start record. It lists the chosen questions or tasks, so that equal
  /// setups start equal sessions.
  package static func setup(
    chosen: [String], isPaced: Bool, minutes: Int? = nil, curriculum: Curriculum? = nil
  ) -> Value {
    var setup: Value = ["chosen": .array(chosen.map(Value.string)), "paced": .bool(isPaced)]
    if let curriculum { setup["curriculum"] = .string(curriculum.id) }
    if let minutes { setup["minutes"] = .int(Int64(minutes)) }
    return setup
  }

  func practice(_ start: SessionStart, on edition: Edition) throws -> any Session {
    let chosen = start.chosen
    let context = PracticeContext(start.settings, isPaced: start.setup["paced"]?.bool ?? true)
    guard let practice = edition.practice else {
      // A quiz on imported questions has no course. Its start record contains the questions.
      let text = start.setup["questions"]?.string ?? ""
      return try PracticeFiles.reading { () throws(LessonProblem) in
        var quiz = try Quiz(Practice(imported: text), asking: chosen, seed: start.seed, on: context)
        quiz.carry(over: start.carried ?? [])
        return quiz
      }
    }
    let loaded = try loadedCourse()
    let passMark: PassMark? = start.setup["pass"]?.int.map { PassMark(percent: Int(clamping: $0)) }
    return try PracticeFiles.reading { () throws(LessonProblem) -> any Session in
      switch start.kind {
      case .quiz:
        var quiz = try Quiz(practice, asking: chosen, seed: start.seed, on: context)
        quiz.course = loaded.course
        quiz.passMark = passMark
        quiz.carry(over: start.carried ?? [])
        return quiz
      case .exam:
        var exam = try Exam(
          practice, setting: chosen, seed: start.seed,
          minutes: start.minutes ?? 120, course: loaded.course,
          curriculum: practice.curriculum(among: [start.setup["curriculum"]?.string ?? ""]),
          isOpenBook: start.setup["docs"] == true,
          repeated: start.setup["repeated"]?.array?.compactMap(\.string), on: context)
        if let passMark { exam.passMark = passMark }
        return exam
      default:
        let omitted: [String] = (start.setup["omitted"]?.array ?? []).compactMap(\.string)
        let questions = try practice.interviewQuestions().filter { chosen.contains($0.id) }
          .map { $0.omitting(omitted) }
        // Ask the questions in the order in which they were chosen.
        let ordered = chosen.compactMap { id in questions.first { $0.id == id } }
        guard !ordered.isEmpty else {
          throw LessonProblem(
            loaded.files.root, nil, localized("no interview questions found", "没有找到面试题"))
        }
        let claims = edition.revision == nil ? try Claims(loaded.files) : nil
        return Interview(
          ordered, claims, course: loaded.course, marking: Interview.Marking(setup: start.setup),
          seed: start.seed, on: context)
      }
    }
  }
}
