import CourseFormat
import LessonContent
import Simulation

extension Practice {
  /// Returns the interview questions in the order to ask them: those that are due or new, and then
  /// the others. Each group is in file order, or shuffled if there is a seed.
  package func interviewQuestions(
    seed: UInt64?, memory: ReviewSchedule, today: Int
  ) throws(LessonProblem) -> [InterviewQuestion] {
    var rest = try interviewQuestions()
    if let seed {
      var random = Random(seed: seed).derived(4)
      rest = rest.indices.map { _ in rest.remove(at: random.below(rest.count)) }
    }
    let due = Set(memory.due(on: today))
    let isNotDue = { (question: InterviewQuestion) in
      memory.has(InterviewQuestion.reviewPrefix + question.id) && !question.isDue(among: due)
    }
    return rest.filter { !isNotDue($0) } + rest.filter(isNotDue)
  }

  /// Filters the questions to those about a lesson. Returns all of them if none matches or `lesson`
  /// is nil.
  package func about(
    _ lesson: String?, of questions: [InterviewQuestion]
  ) throws(LessonProblem) -> [InterviewQuestion] {
    guard let lesson else { return questions }
    let claimIDs = Set(try Claims(files).claims.filter { $0.lesson == lesson }.map(\.id))
    let found = questions.filter { $0.lesson == lesson || !claimIDs.isDisjoint(with: $0.claims) }
    return found.isEmpty ? questions : found
  }
}
