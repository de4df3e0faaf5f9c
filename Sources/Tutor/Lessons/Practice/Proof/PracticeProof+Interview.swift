import Console
import Resources

/// Proves the interview: every claim is asked about, every answer fits into half a minute, what is shown works.
extension PracticeProof {
  /// At 150 English words or 250 Chinese characters a minute.
  private static let longest = (words: 90, characters: 190)

  mutating func proveInterview() {
    let questions: [InterviewQuestion]
    do throws(LessonProblem) { questions = try practice.interviewQuestions() } catch {
      return fail(error.file, error.line, error.message)
    }
    guard !questions.isEmpty else { return }
    count("interview questions", questions.count)
    for claim in claims.claims where !questions.contains(where: { $0.claims.contains(claim.id) }) {
      fail(
        as: .style, practice.files.location(of: "claims.yaml"), claim.line,
        "no interview question covers the claim \(claim.id)")
    }
    for question in questions { prove(question) }
  }

  private mutating func prove(_ question: InterviewQuestion) {
    let file = question.location
    for claim in question.claims where !claims.claims.contains(where: { $0.id == claim }) {
      fail(file, question.line, "\(question.id): the claim \(claim) is not in claims.yaml")
    }
    if let lesson = question.lesson, course.find(lesson)?.id != lesson {
      fail(file, question.line, "\(question.id): unknown lesson \(lesson)")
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
    proveKeywords(question)
    guard let show = question.demonstration else { return }
    for problem in show.world.setUpProblems(seed: 1) {
      fail(file, question.line, "\(question.id): \(problem)")
    }
    check(show.words, file)
    // The commands are the same in both languages, so only live values need a second run.
    let isLive = show.words.spoken(in: .chinese).contains("{{")
    for language in isLive ? Language.allCases : [.english] {
      var talk = Interview(
        [question], claims, marking: .keywords, seed: 1, on: Stage(language: language))
      for line in ["", "all", ""] { talk.type(line) }
      let printed = talk.type("show")
      count("demonstrations")
      for part in ["{{", "command not found", "未找到命令", "error:"]
      where printed.contains(part) {
        fail(file, question.line, "\(question.id): the output of show contains \"\(part)\"")
      }
      if printed.contains("not simulated") {
        fail(as: .style, file, question.line, "\(question.id): show uses an unsimulated feature")
      }
    }
  }

  /// The sample answer matches every point in both languages, and the question itself matches none.
  private mutating func proveKeywords(_ question: InterviewQuestion) {
    let asked = Language.allCases.map(question.ask.spoken).joined(separator: " ")
    let givenAway = question.points(mentionedIn: asked)
    let matched = Language.allCases.map {
      question.points(mentionedIn: question.answer.spoken(in: $0))
    }
    for (number, point) in zip(1..., question.points) {
      var problems = zip(Language.allCases, matched).filter { !$1.contains(number) }
        .map { "the \($0.0.rawValue) answer does not match the keywords of point \(number)" }
      if givenAway.contains(number) {
        problems.append("repeating the question earns point \(number)")
      }
      for problem in problems {
        fail(
          as: point.hasKeywords ? .error : .style, question.location, question.line,
          "\(question.id): \(problem)" + (point.hasKeywords ? "" : "; add keywords"))
      }
    }
  }
}
