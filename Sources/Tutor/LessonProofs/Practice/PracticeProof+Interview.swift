import Answers
import CourseFormat
import LessonContent
import Lessons
import Messages
import PracticeSessions
import Shell

/// Checks the interview: a question covers each claim, each sample answer is short enough to say
/// aloud, and each demonstration works.
///
/// This is part of `kubestep check`. A claim is a statement in the course's `claims.yaml`, and a
/// follow-up is a multiple-choice question that comes after an interview question.
extension PracticeProof {
  /// The maximum length of a sample answer. A speaker says about 150 English words or 250 Chinese
  /// characters a minute.
  private static let longest = (words: 90, characters: 190)

  mutating func proveInterview() {
    let questions: [InterviewQuestion]
    do throws(LessonProblem) { questions = try practice.interviewQuestions() } catch {
      return fail(error.file, error.line, error.message)
    }
    guard !questions.isEmpty else { return }
    let sample: [InterviewQuestion] = options.sample(4, of: questions)
    count("interview questions", sample.count)
    for claim in claims.claims where !questions.contains(where: { $0.claims.contains(claim.id) }) {
      fail(
        as: .style, practice.files.location(of: "claims.yaml"), claim.line,
        "no interview question covers the claim \(claim.id)")
    }
    for question in sample { prove(question) }
  }

  private mutating func prove(_ question: InterviewQuestion) {
    let file = question.location
    for claim in question.claims where !claims.claims.contains(where: { $0.id == claim }) {
      fail(file, question.line, "\(question.id): the claim \(claim) is not in claims.yaml")
    }
    if !(3...6).contains(question.points.count) {
      fail(as: .style, file, question.line, "\(question.id): expected 3 to 6 key points")
    }
    for text in [question.ask, question.answer, question.next.ask, question.next.answer]
      + question.points.map(\.text)
    { check(text, file) }
    for (language, limit) in [
      (Language.english, Self.longest.words), (.chinese, Self.longest.characters),
    ] {
      let size = Measure.size(of: question.answer[language], language)
      if size > limit {
        fail(
          as: .style, file, question.line,
          "\(question.id): the \(language.rawValue) answer has \(size) words or characters; the limit is \(limit)"
        )
      }
    }
    proveFollowUps(question)
    guard let show = question.demonstration else { return }
    expectations = (try? Expectations(question.entry["show"])) ?? Expectations()
    checkSetup(of: show.world, seed: 1, question.id, question.entry)
    check(show.words, file)
    // The commands are the same in both languages, so only live values need a second run.
    let isLive = show.words.plainLine(in: .chinese).contains("{{")
    for language in isLive ? options.languages() : [.english] {
      var interview = Interview(
        [question], claims, marking: .selfAssessed, seed: 1, on: PracticeContext(language: language)
      )
      // Go through the answer and its self-assessment, to where `show` runs the demonstration.
      for line in ["", "all", ""] { interview.type(line) }
      var printed: String = ""
      let log: [CommandLog.Line] = CommandLog.record { printed = interview.type("show") }
      count("demonstrations")
      if language == .english {
        audit(question.id, question.entry) { audit in
          audit.check(show.lines, in: log, isShown: true)
          audit.check([show.words], in: interview.stage.console)
        }
      }
      if printed.contains("{{") {
        fail(file, question.line, "\(question.id): the output of show contains \"{{\"")
      }
      if printed.contains("not simulated") {
        fail(as: .style, file, question.line, "\(question.id): show uses an unsimulated feature")
      }
    }
  }

  /// Answers the follow-ups in both languages. Each choice's own text must be read as that choice.
  private mutating func proveFollowUps(_ question: InterviewQuestion) {
    if practice.files.isBuiltIn, question.followUps.count < 2 {
      fail(question.location, question.line, "\(question.id): expected at least 2 follow-ups")
    }
    guard !question.followUps.isEmpty else { return }
    count("follow-ups", question.followUps.count)
    if question.followUps.count > 4 {
      fail(
        as: .style, question.location, question.line,
        "\(question.id): expected at most 4 follow-ups, found \(question.followUps.count)")
    }
    for (index, followUp) in question.followUps.enumerated() {
      proveStyle(of: followUp, question.followUpID(at: index), in: question.location)
    }
    for language in Language.allCases {
      var stage = PracticeContext(language: language)
      stage.isHeadless = true
      var interview = Interview([question], nil, marking: .followUps, seed: 1, on: stage)
      // Go through the answer and its self-assessment, to the first follow-up.
      for line in ["", "none"] { interview.type(line) }
      while let (followUp, index) = interview.openFollowUp {
        for problem in Self.problems(of: followUp, in: interview) {
          fail(question.location, followUp.line, "\(question.followUpID(at: index)): \(problem)")
        }
        interview.choose(followUp.rightLetter)
      }
    }
  }

  private mutating func proveStyle(of followUp: FollowUp, _ id: String, in file: String) {
    for text in [followUp.ask, followUp.explanation] + followUp.choices { check(text, file) }
    if !(2...3).contains(followUp.wrong.count) {
      fail(
        as: .style, file, followUp.line,
        "\(id): expected 2 or 3 wrong choices, found \(followUp.wrong.count)")
    }
    if Language.allCases.contains(where: { followUp.explanation[$0].isEmpty }) {
      fail(as: .style, file, followUp.line, "\(id): missing field explain")
    }
  }

  /// The problems of the follow-up that is open in `interview`, in the session's language.
  private static func problems(of followUp: FollowUp, in interview: Interview) -> [String] {
    let language: Language = interview.language
    let name: String = language.rawValue
    guard !followUp.ask[language].isEmpty else { return ["the \(name) question is empty"] }
    let texts: [String] = followUp.reader(in: language).wordings
    guard !texts.contains(""), followUp.choices.allSatisfy({ $0[language].count == 1 }) else {
      return ["each \(name) choice must be one paragraph"]
    }
    if let text = texts.first(where: { text in texts.count { $0 == text } > 1 }) {
      return ["two \(name) choices have the same text: \"\(text)\""]
    }
    return texts.enumerated().compactMap { index, text in
      let read: String? = interview.answer(in: text)?.first
      guard read != AnswerReader.letter(at: index) else { return nil }
      let actual: String = read == nil ? "no choice" : "another choice"
      return "the \(name) choice \"\(text)\" is read as \(actual) when it is typed; reword it"
    }
  }
}
