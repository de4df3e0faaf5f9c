import Answers
import CourseFormat
import Messages
import Tree

/// Reads an entry of a question file as a card, without running or expanding anything.
///
/// An `Entry` is a YAML node, and a `QuestionCard` is a question in the form that banks such as
/// Moodle's use. Only a question whose answer is stated in the file can become one.
package struct CardDecoder {
  /// The translation to take from `{en: …, zh-Hans: …}`. If nil, such a mapping is an error.
  package let language: Language?

  package init(language: Language?) {
    self.language = language
  }

  private static let clusterFields: [String] = [
    "vars", "world", "before", "run", "reach", "listing", "marks",
  ]

  /// Decodes an entry with `grading: moodle`.
  package func graded(_ entry: Entry) throws(LessonProblem) -> QuestionCard {
    try entry.only(
      "id", "lesson", "step", "name", "category", "grading", "form", "ask", "explain", "source",
      "answers", "choices", "pairs")
    guard try entry.required("grading").string() == "moodle" else {
      throw try entry.required("grading").problem("unsupported value; expected moodle")
    }
    return try card(entry)
  }

  /// Decodes any entry whose answer is stated in the file and needs no cluster.
  package func card(_ entry: Entry) throws(LessonProblem) -> QuestionCard {
    if let field = Self.clusterFields.first(where: { entry[$0] != nil }) {
      throw entry.problem("\(field) needs a cluster; use --lessons instead of --import")
    }
    let id = try entry.required("id").word()
    let name = try entry["name"]?.word() ?? id
    var card = QuestionCard(
      name: name.withoutControlCharacters, text: try text(entry.required("ask")),
      content: try content(entry))
    card.category = try entry["category"]?.word().withoutControlCharacters.squeezed ?? ""
    card.feedback = try text(entry["explain"])
    if let problem = card.problem { throw entry.problem(problem[language ?? .english]) }
    return card
  }

  private func text(_ entry: Entry?) throws(LessonProblem) -> FormattedText {
    guard let entry else { return .empty }
    guard let fields = entry.value.object else {
      return FormattedText(try entry.literal(), .markdown)
    }
    if fields.names.count == 1, let format = FormattedText.Format(rawValue: fields.names[0]) {
      return FormattedText(try entry.required(format.rawValue).literal(), format)
    }
    guard let language else {
      throw entry.problem("expected a string, or one of the keys plain, markdown, html and moodle")
    }
    return FormattedText(try entry.translation(language).string(), .markdown)
  }

  private func content(_ entry: Entry) throws(LessonProblem) -> QuestionCard.Content {
    let form = try entry.required("form").choice(AnswerForm.self)
    switch form {
    case .number: return .numbers(try patterns(entry))
    case .word: return .words(try patterns(entry))
    case .choice, .choices: return try choices(entry, isSingle: form == .choice)
    case .match:
      return .pairs(
        try entry.required("pairs").list().mapping { pair throws(LessonProblem) in
          try pair.only("left", "right")
          return QuestionCard.Pair(
            left: try text(pair["left"]), right: try text(pair.required("right")))
        })
    case .order:
      // A card has no ordering form, so match each position's number with its item.
      let items = Array(try entry.required("items").list().enumerated())
      return .pairs(
        try items.mapping { item throws(LessonProblem) in
          QuestionCard.Pair(
            left: FormattedText(String(item.offset + 1)),
            right: try text(item.element.only("text").required("text")))
        })
    case .list: throw entry.problem("the form list cannot be imported")
    }
  }

  /// The weighted `answers` of a card, or else a quiz question's `answer`, `synonyms` and `wrong`.
  private func patterns(_ entry: Entry) throws(LessonProblem) -> [QuestionCard.Answer] {
    guard entry["grading"] == nil, entry["answers"] == nil else {
      return try entry.required("answers").list().mapping { item throws(LessonProblem) in
        try item.only("text", "weight", "because")
        return QuestionCard.Answer(
          FormattedText(try item.required("text").literal()),
          weight: try item["weight"]?.weight() ?? QuestionCard.Answer.whole,
          feedback: try text(item["because"]))
      }
    }
    let accepted = try [entry.required("answer").literal()] + (entry["synonyms"]?.lines() ?? [])
    var answers = accepted.map {
      QuestionCard.Answer(literal: $0, weight: QuestionCard.Answer.whole)
    }
    for item in try entry["wrong"]?.list() ?? [] where item["because"] != nil {
      answers.append(
        QuestionCard.Answer(
          literal: try item.required("answer").literal(), weight: 0,
          feedback: try text(item["because"])))
    }
    return answers
  }

  private func choices(_ entry: Entry, isSingle: Bool) throws(LessonProblem) -> QuestionCard.Content
  {
    let items = try entry.required("choices").list()
    let share =
      QuestionCard.Answer.whole / (isSingle ? 1 : max(1, items.count { $0.value["right"] == true }))
    let hasWeights = items.contains { $0["weight"] != nil }
    // With several answers and no explicit weights, a wrong choice cancels a right one.
    let wrongWeight = isSingle || hasWeights ? 0 : -share
    let choices = try items.mapping { item throws(LessonProblem) in
      try item.only("text", "right", "weight", "because")
      let isRight = try item["right"]?.flag() ?? false
      return QuestionCard.Answer(
        try text(item.required("text")),
        weight: try item["weight"]?.weight() ?? (isRight ? share : wrongWeight),
        feedback: try text(item["because"]))
    }
    if isSingle, !choices.contains(where: { $0.weight == QuestionCard.Answer.whole }) {
      throw entry.problem("one choice must be right or have the weight 100")
    }
    return .choices(choices, isSingle: isSingle)
  }
}

extension QuestionCard.Answer {
  /// A typed answer in which `*` is not a wildcard.
  package init(literal text: String, weight: Int, feedback: FormattedText = .empty) {
    self.init(FormattedText(WildcardPattern.escaping(text)), weight: weight, feedback: feedback)
  }
}

extension Entry {
  /// Any scalar as text.
  fileprivate func literal() throws(LessonProblem) -> String {
    if case .decimal(let text) = value { text } else { try word() }
  }

  fileprivate func weight() throws(LessonProblem) -> Int {
    guard let weight = QuestionCard.Answer.weight(percent: try literal()) else {
      throw problem("expected a percentage between -100 and 100")
    }
    return weight
  }
}
