import CourseFormat
import LessonContent
import Simulation

extension Practice {
  /// The interview's questions as a learner gets them: those that are due or new before those that rest, each part in the
  /// order of their files, or shuffled by a seed.
  package func interviewQuestions(
    seed: UInt64?, memory: ReviewSchedule, today: Int
  ) throws(LessonProblem) -> [InterviewQuestion] {
    var rest = try interviewQuestions()
    if let seed {
      var random = Random(seed: seed).derived(4)
      rest = rest.indices.map { _ in rest.remove(at: random.below(rest.count)) }
    }
    let due = Set(memory.due(on: today))
    let isResting = { (question: InterviewQuestion) in
      memory.has(InterviewQuestion.reviewPrefix + question.id) && !question.isDue(among: due)
    }
    return rest.filter { !isResting($0) } + rest.filter(isResting)
  }

  /// Those that are about a lesson; all of them where none is, or no lesson is named.
  package func about(
    _ lesson: String?, of questions: [InterviewQuestion]
  ) throws(LessonProblem) -> [InterviewQuestion] {
    guard let lesson else { return questions }
    let sentences = Set(try Claims(files).claims.filter { $0.lesson == lesson }.map(\.id))
    let found = questions.filter { $0.lesson == lesson || !sentences.isDisjoint(with: $0.claims) }
    return found.isEmpty ? questions : found
  }
}
