/// Other wordings of one answer, from a lesson's `phrases.yaml`.
package struct ListedPhrases: Sendable {
  /// A number, a word, or the texts of one or more choices.
  package var answer: String
  package var phrases: [String]

  package init(answer: String, phrases: [String]) {
    self.answer = answer
    self.phrases = phrases
  }
}

extension AnswerReader {
  /// The text of a choice in each language.
  func texts(ofChoice index: Int) -> [String] {
    let others: [String] = (subject?.choices ?? translations).dropFirst(index).first ?? []
    return [wordings[index]] + others.filter { $0 != wordings[index] }
  }

  /// The normalized answer that an entry lists phrases for; nil if this question has no such
  /// answer.
  package func answer(of entry: ListedPhrases) -> [String]? {
    if [.number, .word, .list].contains(form) {
      return AnswerReader(form).read(line: "answer = " + entry.answer) { _ in false }.words
    }
    let index: Int? = wordings.indices.first { texts(ofChoice: $0).contains(entry.answer) }
    return index.map { [letters[$0]] } ?? quotedAnswer(in: entry.answer)
  }

  /// Every text that the author gave for a choice or for a whole answer.
  package var knownWordings: [KnownWording] {
    var all: [KnownWording] = []
    for (index, letter) in zip(wordings.indices, letters) {
      let synonyms: [String] = subject?.synonyms.dropFirst(index).first ?? []
      all += texts(ofChoice: index).map { KnownWording($0, for: [letter], isChoiceText: true) }
      all += synonyms.map { KnownWording($0, for: [letter]) }
    }
    if form == .word { all += candidates.map { KnownWording($0, for: [Self.literal($0)]) } }
    for entry in listed {
      guard let answer = answer(of: entry) else { continue }
      all += entry.phrases.map { KnownWording($0, for: answer) }
    }
    return all
  }
}

/// A text that is known to mean an answer: a choice's text, a synonym or a listed phrase.
package struct KnownWording {
  package let text: String
  package let answer: [String]
  let isChoiceText: Bool

  init(_ text: String, for answer: [String], isChoiceText: Bool = false) {
    self.text = text
    self.answer = answer
    self.isChoiceText = isChoiceText
  }
}
