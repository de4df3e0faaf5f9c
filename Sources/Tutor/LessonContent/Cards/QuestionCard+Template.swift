import CourseFormat
import Tree

extension Practice {
  /// A quiz of imported questions.
  package init(_ cards: [QuestionCard]) throws(LessonProblem) {
    try self.init(imported: Practice.text(of: cards))
  }

  /// A quiz from the YAML that `text(of:)` produces.
  package init(imported text: String) throws(LessonProblem) {
    self.init(
      questions: try Practice.templates(
        in: DataFile("imported", text: text).root, "questions", LessonFiles { _ in nil }))
  }

  /// Formats cards as a `questions.yaml` that a teacher can edit, with a unique ID for each.
  package static func text(of cards: [QuestionCard]) -> String {
    var taken: Set<String> = []
    var lastSuffix: [String: Int] = [:]
    let entries = cards.map { card -> Value in
      let base = card.name.identifier
      var id = base
      while !taken.insert(id).inserted {
        let suffix = lastSuffix[base, default: 1] + 1
        lastSuffix[base] = suffix
        id = "\(base)-\(suffix)"
      }
      return card.entry(id: id)
    }
    let tree: Value = ["format": 1, "lesson": "imported", "questions": .array(entries)]
    return tree.yaml()
  }
}

extension Entry {
  /// The last part of an imported question's category, which a quiz accepts as a topic.
  var categoryTopic: String {
    self["category"]?.value.string?.split(separator: "/").last.map { String($0).identifier } ?? ""
  }
}

extension QuestionCard {
  /// The card as an item of `questions.yaml`.
  fileprivate func entry(id: String) -> Value {
    var entry: Value = ["id": .string(id), "grading": "moodle", "ask": text.entry]
    if name != id { entry["name"] = .string(name) }
    if !category.isEmpty { entry["category"] = .string(category) }
    if !feedback.isEmpty { entry["explain"] = feedback.entry }
    switch content {
    case .numbers(let answers):
      entry["form"] = "number"
      entry["answers"] = .array(answers.map { $0.entry(text: .string($0.text.source)) })
    case .words(let answers):
      entry["form"] = "word"
      entry["answers"] = .array(answers.map { $0.entry(text: .string($0.text.source)) })
    case .choices(let choices, let isSingle):
      entry["form"] = isSingle ? "choice" : "choices"
      entry["choices"] = .array(choices.map { $0.entry(text: $0.text.entry) })
    case .pairs(let pairs):
      entry["form"] = "match"
      entry["pairs"] = .array(
        pairs.map { pair in
          var item: Value = ["right": pair.right.entry]
          if !pair.left.isEmpty { item["left"] = pair.left.entry }
          return item
        })
    }
    return entry
  }
}

extension QuestionCard.Answer {
  fileprivate func entry(text: Value) -> Value {
    var item: Value = ["text": text, "weight": Int64(percent).map(Value.int) ?? .string(percent)]
    if !feedback.isEmpty { item["because"] = feedback.entry }
    return item
  }
}

extension FormattedText {
  fileprivate var entry: Value { .object(Fields([(format.rawValue, .string(source))])) }
}

extension String {
  /// An ID of lowercase letters, digits and hyphens. A name without ASCII letters or digits is
  /// encoded in hexadecimal.
  fileprivate var identifier: String {
    let words = prefix(255).lowercased().split { !($0.isASCII && ($0.isLetter || $0.isNumber)) }
    return words.isEmpty
      ? "question-" + utf8.prefix(8).map { String($0, radix: 16) }.joined()
      : words.joined(separator: "-")
  }
}
