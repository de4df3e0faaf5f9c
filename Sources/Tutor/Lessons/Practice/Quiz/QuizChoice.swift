import Resources
import Simulation

extension Practice {
  /// Chooses what a quiz asks: first what is due, then what is new, then what has rested longest.
  ///
  /// - Parameter topics: lessons by id or number, steps, or single questions; all when none is named.
  /// - Returns: nil where a topic means nothing.
  package func choose(
    topics: [String] = [], count: Int, seed: UInt64, memory: ReviewMemory = ReviewMemory(),
    today: Int = 0, onlyDue: Bool = false
  ) -> [String]? {
    var candidates: [Template] = []
    for topic in topics {
      let found = questions.filter { $0.belongs(to: topic) }
      guard !found.isEmpty else { return nil }
      candidates += found.filter { new in !candidates.contains { $0.id == new.id } }
    }
    if topics.isEmpty { candidates = questions }
    var random = Random(seed: seed).derived(2)
    var shuffled: [String] = []
    while !candidates.isEmpty {
      shuffled.append(candidates.remove(at: random.below(candidates.count)).id)
    }
    let due = memory.due(on: today).filter(shuffled.contains)
    guard !onlyDue else { return Array(due.prefix(count)) }
    let new = shuffled.filter { !memory.has($0) }
    let rest = memory.due(on: .max).filter { shuffled.contains($0) && !due.contains($0) }
    return Array((due + new + rest).prefix(count))
  }

  /// Questions as a seed has them, in the order of their files.
  package func questions(
    _ chosen: [String], seed: UInt64
  ) throws(LessonProblem) -> [QuizQuestion] {
    try questions.filter { chosen.contains($0.id) }.mapping { template throws(LessonProblem) in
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
    return id == word || lesson == word || step == word || Int(word).map { $0 == number } ?? false
  }
}
