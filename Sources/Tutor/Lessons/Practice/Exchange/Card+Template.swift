import Resources
import Tree

extension Practice {
  /// Questions that come from another program's file, to be asked like the course's own.
  package init(_ cards: [Card]) throws(LessonProblem) {
    try self.init(imported: Practice.text(of: cards))
  }

  /// The same from the text that `text(of:)` gives.
  package init(imported text: String) throws(LessonProblem) {
    self.init(
      questions: try Practice.templates(
        in: DataFile("imported", text: text).root, "questions", LessonFiles { _ in nil }))
  }

  /// A file of questions, for teachers to go on with.
  package static func text(of cards: [Card]) -> String {
    var ids: [String] = []
    let entries = cards.map { card -> Value in
      var id = card.name.identifier
      while ids.contains(id) { id += "-2" }
      ids.append(id)
      var entry = card.entry
      entry["id"] = .string(id)
      return entry
    }
    let tree: Value = ["format": 1, "lesson": "imported", "questions": .array(entries)]
    return tree.yaml()
  }
}

extension Card {
  /// The question as a file of questions has it.
  fileprivate var entry: Value {
    let plain = { (text: String) -> Value in ["plain": .string(text)] }
    var entry: Value = ["ask": plain(text), "source": "imported"]
    if !feedback.isEmpty { entry["explain"] = plain(feedback) }
    switch content {
    case .number(let number):
      entry["form"] = "number"
      entry["answer"] = .string(number)
    case .words(let words):
      entry["form"] = "word"
      entry["answer"] = .string(words[0])
      if words.count > 1 { entry["synonyms"] = .array(words.dropFirst().map(Value.string)) }
    case .truth(let isTrue):
      entry["form"] = "choice"
      entry["choices"] = .array(
        [("true", isTrue), ("false", !isTrue)].map { text, isRight in
          ["text": plain(text), "right": .bool(isRight)]
        })
    case .choices(let choices, let isSingle):
      entry["form"] = isSingle ? "choice" : "choices"
      entry["choices"] = .array(
        choices.map { choice in
          var item: Value = ["text": plain(choice.text), "right": .bool(choice.weight > 0)]
          if !choice.feedback.isEmpty { item["because"] = plain(choice.feedback) }
          return item
        })
    case .pairs(let pairs):
      entry["form"] = "match"
      entry["pairs"] = .array(pairs.map { ["left": plain($0.left), "right": plain($0.right)] })
    }
    return entry
  }
}

extension String {
  /// An id of lower-case letters, digits and hyphens; its bytes in base 16 where nothing is left of the name.
  fileprivate var identifier: String {
    let words = lowercased().split { !($0.isASCII && ($0.isLetter || $0.isNumber)) }
    return words.isEmpty
      ? "question-" + utf8.prefix(8).map { String($0, radix: 16) }.joined()
      : words.joined(separator: "-")
  }
}
