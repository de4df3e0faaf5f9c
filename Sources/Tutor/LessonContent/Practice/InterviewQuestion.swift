import CourseFormat
import Scoring

/// An open-ended interview question, with a sample answer that takes about half a minute to say.
package struct InterviewQuestion: Sendable {
  /// A world and commands that demonstrate the answer.
  package struct Demonstration: Sendable {
    package let world: LessonStart
    /// The text that tells the learner where to look.
    package let words: Prose
    package let lines: [String]
  }

  package let id: String
  /// The lesson that it belongs to.
  package let lesson: String?
  /// The IDs of the claims that the question is about.
  package let claims: [String]
  /// The subjects that the question covers, for selecting it.
  package let topics: [String]
  package let ask: Prose
  package let answer: Prose
  /// The points that a good answer mentions.
  package let points: [KeyPoint]
  /// The multiple-choice follow-ups, with the right choice first.
  package fileprivate(set) var followUps: [FollowUp]
  /// The IDs of the follow-ups that a session leaves out.
  package private(set) var omitted: [String] = []
  /// The open-ended follow-up and its answer.
  package let next: (ask: Prose, answer: Prose)
  /// Nil if the simulator cannot demonstrate the answer.
  package let demonstration: Demonstration?
  package let entry: Entry

  package var line: Int? { entry.line }
  /// The path of its file, for messages.
  package var location: String { entry.file.location }
  package let link: StudyLink?

  package init(_ entry: Entry, worlds: Entry?, folder: String, _ files: LessonFiles)
    throws(LessonProblem)
  {
    try entry.only(
      "id", "lesson", "topics", "claims", "ask", "answer", "points", "next", "show", "followUps",
      "step", "study")
    id = try entry.required("id").identifier()
    let lesson: String? = try entry["lesson"]?.identifier()
    self.lesson = lesson
    link = try StudyLink.named(in: entry, lesson: nil)
    claims = try (entry["claims"]?.list() ?? []).mapping { claim throws(LessonProblem) in
      try claim.identifier()
    }
    topics = try (entry["topics"]?.list() ?? []).mapping { topic throws(LessonProblem) in
      try topic.identifier()
    }
    ask = try Prose(entry.required("ask"))
    answer = try Prose(entry.required("answer"))
    points = try entry.required("points").list().mapping(KeyPoint.init)
    var number: Int = 0
    followUps = try (entry["followUps"]?.list() ?? []).mapping { item throws(LessonProblem) in
      number += 1
      return try FollowUp(item, number: number, lesson: lesson)
    }
    let next = try entry.required("next").only("ask", "answer")
    self.next = (try Prose(next.required("ask")), try Prose(next.required("answer")))
    self.entry = entry
    guard let show = entry["show"] else {
      demonstration = nil
      return
    }
    try show.only("world", "words", "run", "fails", "countsHeader")
    let world = try show.required("world")
    demonstration = Demonstration(
      world: try LessonStart(
        world.value.string.flatMap { worlds?[$0] } ?? world, folder: folder, files),
      words: try Prose(show.required("words")), lines: try show.required("run").lines())
  }

  /// The question without the follow-ups that have these IDs.
  package func omitting(_ ids: [String]) -> InterviewQuestion {
    var question: InterviewQuestion = self
    question.omitted += followUps.indices.map(followUpID).filter { ids.contains($0) }
    question.followUps = followUps.indices.filter { !ids.contains(followUpID(at: $0)) }
      .map { followUps[$0] }
    return question
  }

  /// The prefix of the interview's IDs in the review history.
  package static let reviewPrefix: String = "interview/"

  /// True if the self-assessment or a follow-up is among the IDs that are due for review.
  package func isDue(among due: Set<String>) -> Bool {
    ([id] + followUps.indices.map(followUpID)).contains { due.contains(Self.reviewPrefix + $0) }
  }
}

extension Practice {
  /// The interview's questions, in the order of their files.
  package func interviewQuestions() throws(LessonProblem) -> [InterviewQuestion] {
    var questions: [InterviewQuestion] = []
    for path in interview {
      let root = try DataFile(path, in: files).root.only("format", "worlds", "questions")
      try root.checkFormat()
      let folder = path.split(separator: "/").dropLast().joined(separator: "/")
      let phrases = try PhraseFile(folder: folder, in: files)
      for entry in try root.required("questions").list() {
        var question = try InterviewQuestion(
          entry, worlds: root["worlds"], folder: folder, files)
        for index in question.followUps.indices {
          question.followUps[index].listed = phrases[.followUps, question.followUpID(at: index)]
        }
        guard !questions.contains(where: { $0.id == question.id }) else {
          throw entry.problem("duplicate question ID \(question.id)")
        }
        questions.append(question)
      }
    }
    return questions
  }
}
