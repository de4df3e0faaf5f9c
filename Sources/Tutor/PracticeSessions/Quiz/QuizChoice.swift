import CourseFormat
import LessonContent
import Simulation

extension Practice {
  /// Chooses what a quiz asks: first what is due, then what is new, then the rest.
  ///
  /// - Parameter topics: lessons by ID or number, steps, or single questions. An empty list selects
  ///   the default questions.
  /// - Returns: the IDs of the questions, or nil if a topic is unknown.
  package func choose(
    topics: [String] = [], count: Int, seed: UInt64, memory: ReviewSchedule = ReviewSchedule(),
    today: Int = 0, onlyDue: Bool = false
  ) -> [String]? {
    let groups = topics.map { pool(of: $0, count: count, seed: seed) }
    guard !groups.contains([]) else { return nil }
    var candidates: Set<String> = []
    let ids = (topics.isEmpty ? defaultQuestions.map(\.id) : groups.flatMap { $0 })
      .filter { candidates.insert($0).inserted }
    var random = Random(seed: seed).derived(2)
    var indices = Array(0..<Int32(ids.count))
    let shuffled = ids.map { _ in ids[Int(indices.remove(at: random.below(indices.count)))] }
    // A question outside the default set is still due for review once the learner has answered it.
    if topics.isEmpty { candidates.formUnion(questions.map(\.id)) }
    let due = memory.due(on: today).filter(candidates.contains)
    guard !onlyDue else { return Array(due.prefix(count)) }
    let new = shuffled.filter { !memory.has($0) }
    let taken = Set(due + new)
    return Array((due + new + shuffled.filter { !taken.contains($0) }).prefix(count))
  }

  /// Returns the IDs of a topic's questions. `LESSON@STEP,STEP…` selects the questions of those
  /// steps, plus enough of the lesson's others to reach `count`.
  private func pool(of topic: String, count: Int, seed: UInt64) -> [String] {
    let lesson = String(topic.narrowed.lowercased().prefix { $0 != "@" })
    let ofLesson: [Template] = questions.filter { $0.lesson == lesson }
    // A lesson's ID takes precedence over a step with the same ID in another lesson.
    guard !ofLesson.isEmpty else { return questions.filter { $0.belongs(to: topic) }.map(\.id) }
    let steps: [Substring] = topic.drop { $0 != "@" }.dropFirst().split(separator: ",")
    let ofSteps: [String] = ofLesson.filter { steps.contains($0.step[...]) }.map(\.id)
    guard !ofSteps.isEmpty else { return ofLesson.map(\.id) }
    let others: [String] = (choose(topics: [lesson], count: .max, seed: seed) ?? []).filter {
      !ofSteps.contains($0)
    }
    return ofSteps + others.prefix(max(0, count - ofSteps.count))
  }

  /// Instantiates the chosen questions with a seed, in file order.
  package func questions(
    _ chosen: [String], seed: UInt64
  ) throws(LessonProblem) -> [QuizQuestion] {
    let chosen = Set(chosen)
    return try questions.filter { chosen.contains($0.id) }.mapping {
      template throws(LessonProblem) in
      try QuizQuestion(template, seed: seed)
    }
  }

  /// The topics that `choose` accepts: the lessons that have questions.
  package var subjects: [String] {
    questions.map(\.lesson).reduce(into: []) { if !$0.contains($1) { $0.append($1) } }
  }
}

extension Template {
  func belongs(to topic: String) -> Bool {
    let word = topic.narrowed.lowercased()
    if id == word || lesson == word || Int(word).map({ $0 == number }) == true { return true }
    return step == word && !isOnRequest
  }
}
