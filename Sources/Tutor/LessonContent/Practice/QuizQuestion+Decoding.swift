import Answers
import Console
import CourseFormat
import Judging
import Simulation

/// Decodes a quiz question from its `Template`, the YAML with `<name>` variables. The question is
/// imported from Moodle if it has `grading`, is a hands-on task if it has `marks`, and otherwise
/// has an answer in one of the `AnswerForm`s.
extension QuizQuestion {
  /// Instantiates a template for a learner's seed.
  package init(_ template: Template, seed: UInt64) throws(LessonProblem) {
    let (entry, world, _, _) = try template.filled(seed: seed)
    if entry["grading"] == nil {
      try self.init(entry, world: world, template, seed: seed)
    } else {
      self.init(try CardDecoder(language: nil).graded(entry), from: entry, template, seed: seed)
    }
  }

  private init(_ entry: Entry, world: LessonStart?, _ template: Template, seed: UInt64)
    throws(LessonProblem)
  {
    try entry.only(
      "id", "lesson", "step", "vars", "world", "before", "form", "ask", "run", "answer", "synonyms",
      "wrong", "choices", "reach", "items", "listing", "pairs", "hints", "explain", "source",
      "marks", "solution", "others", "attempts", "study", "fails", "countsHeader", "waive")
    id = template.id
    lesson = template.lesson
    step = try entry["step"]?.identifier() ?? ""
    line = entry.line
    ask = try Prose(entry.required("ask"))
    hints = try entry["hints"]?.list().mapping(Prose.init) ?? []
    explanation = try entry["explain"].mapping(Prose.init) ?? .empty
    sources = try entry["source"]?.lines() ?? []
    self.world = world
    release = template.release
    var letters = Letters(random: template.random(seed: seed).derived(1))
    var corrections: [(answer: String, words: Prose)] = []
    var wrong: [String] = []
    for item in try entry["wrong"]?.list() ?? [] {
      let answer = try (item["answer"] ?? item).word()
      wrong.append(answer)
      if let words = item["because"] { corrections.append((answer, try Prose(words))) }
    }
    self.corrections = corrections
    guard entry["marks"] == nil else {
      content = .task(try TaskSpec(entry, isGuarded: template.isGuarded))
      options = []
      reasons = []
      places = []
      stated = []
      return
    }
    let form = try entry.required("form").choice(AnswerForm.self)
    let truth = try letters.truth(entry, form)
    options = letters.options
    reasons = letters.reasons
    places = letters.places
    stated = letters.stated
    synonyms = letters.synonyms
    listed = try template.phrases(seed: seed)
    var question = Question(
      form: form, experiment: try entry["run"]?.lines() ?? [], answerSource: truth, wrong: wrong)
    question.options = options.count
    question.places = places.count
    question.synonyms = try entry["synonyms"]?.lines() ?? []
    content = .question(question)
  }
}

/// Shuffles a question's options for one learner, assigns their letters, and decodes the right
/// answer. Its arrays become the `QuizQuestion` properties of the same purpose.
private struct Letters {
  var random: Random
  private(set) var options: [Prose] = []
  private(set) var reasons: [Prose?] = []
  private(set) var places: [Prose] = []
  private(set) var stated: [String] = []
  private(set) var synonyms: [[String]] = []

  init(random: Random) { self.random = random }

  /// Decodes the options, and returns the source of the correct answer.
  mutating func truth(_ entry: Entry, _ form: AnswerForm) throws(LessonProblem)
    -> Question.AnswerSource
  {
    switch form {
    case .number, .word, .list:
      let answer = try entry.required("answer")
      return answer.value.object == nil ? .known(try answer.word()) : try .init(answer, form)
    case .choice, .choices: return try choices(entry)
    case .order: return try order(entry)
    case .match: return try match(entry)
    }
  }

  private mutating func shuffled(_ items: [Entry]) -> [(id: String, entry: Entry)] {
    var rest = items
    return items.indices.map { index in
      (AnswerReader.letter(at: index), rest.remove(at: random.below(rest.count)))
    }
  }

  // MARK: Choices

  private mutating func choices(_ entry: Entry) throws(LessonProblem) -> Question.AnswerSource {
    let items = shuffled(try entry.required("choices").list())
    guard (2...8).contains(items.count) else { throw entry.problem("expected 2 to 8 choices") }
    for (_, item) in items {
      try item.only("text", "right", "when", "run", "because", "synonyms")
      synonyms.append(try item["synonyms"]?.lines() ?? [])
      if let text = try item["text"].mapping(Prose.init) {
        options.append(text)
      } else {
        options.append(Prose(command: try item.command()))
      }
      reasons.append(try item["because"].mapping(Prose.init))
    }
    for (id, item) in items {
      if let isRight = try item["right"]?.flag(), isRight { stated.append(id) }
    }
    // A choice is correct if its `run` reaches the goal, or else if its `when` holds, or else if it
    // is marked `right`.
    if items.contains(where: { $0.entry["run"] != nil }) {
      let goal = try Check.list(entry.required("reach"))
      return .commandChoices(
        try items.mapping { item throws(LessonProblem) in
          (item.id, try item.entry.required("run").lines())
        }, to: goal)
    }
    if items.contains(where: { $0.entry["when"] != nil }) {
      return .choices(
        try items.mapping { item throws(LessonProblem) in
          // A choice without a condition never holds.
          (item.id, try item.entry["when"].mapping(Check.list) ?? [Check.never])
        })
    }
    guard !stated.isEmpty else {
      throw entry.problem(
        "no choice is correct; give one \"right: true\", \"when: CHECKS\" or \"run: COMMAND\"")
    }
    return .known(stated.joined(separator: " "))
  }

  // MARK: Order

  private mutating func order(_ entry: Entry) throws(LessonProblem) -> Question.AnswerSource {
    let listed = try entry.required("items").list()
    guard (3...8).contains(listed.count) else { throw entry.problem("expected 3 to 8 items") }
    let listing = try entry["listing"]?.string()
    let items = shuffled(listed)
    var moments: [(id: String, moment: Question.Moment)] = []
    for (id, item) in items {
      try item.only("text", "event", "line", "synonyms")
      synonyms.append(try item["synonyms"]?.lines() ?? [])
      options.append(try Prose(item.required("text")))
      reasons.append(nil)
      if let event = item["event"] {
        moments.append((id, .event(try EventPattern(event))))
      } else if let line = try item["line"]?.string(), let listing {
        moments.append((id, .line(line.split(separator: " ").map(String.init), of: listing)))
      }
    }
    // The file lists the items in the correct order.
    let letters = listed.compactMap { item in items.first { $0.entry.path == item.path }?.id }
    stated = letters
    guard moments.isEmpty else {
      guard moments.count == items.count else {
        throw entry.problem("give event or line (with listing) to every item, or to none")
      }
      return .order(moments)
    }
    return .known(letters.joined(separator: " "))
  }

  // MARK: Pairs

  private mutating func match(_ entry: Entry) throws(LessonProblem) -> Question.AnswerSource {
    let pairs = try entry.required("pairs").list()
    guard (3...8).contains(pairs.count) else { throw entry.problem("expected 3 to 8 pairs") }
    let items = shuffled(pairs)
    for pair in pairs {
      try pair.only("left", "right")
      places.append(try Prose(pair.required("left")))
    }
    for (_, item) in items {
      options.append(try Prose(item.required("right")))
      reasons.append(nil)
    }
    let letters = pairs.compactMap { pair in items.first { $0.entry.path == pair.path }?.id }
    return .known(letters.joined(separator: " "))
  }
}

extension Entry {
  /// The command that a choice consists of.
  fileprivate func command() throws(LessonProblem) -> String {
    try required("run").lines().joined(separator: "; ")
  }
}
