/// Reads an answer in ordinary prose by comparing its terms with those of the question.
///
/// It gives no reading when the line supports two answers, or has a negation or a verdict that the
/// reading does not explain. Which answer is right has no effect on the reading of a choice.
struct Paraphrase {
  typealias Clause = Sentence.Clause
  typealias Subject = AnswerReader.Subject

  let reader: AnswerReader
  let subject: Subject
  let sentence: Sentence
  let meanings: [Meaning]
  /// The terms of the whole question.
  let context: [String]
  /// The terms of the sentence that asks.
  let asked: [String]

  init(_ line: String, reader: AnswerReader, subject: Subject) {
    self.reader = reader
    self.subject = subject
    sentence = Sentence(
      reader.form == .number ? Self.spellingArithmetic(line) : line,
      letters: subject.choices.isEmpty ? [] : reader.letters)
    meanings = Meaning.all(subject.choices, synonyms: subject.synonyms)
    context = reader.prompts.flatMap { Sentence($0).terms }
    asked = reader.askedWords.flatMap { Sentence($0.joined(separator: " ")).terms }
  }

  var answer: [String]? {
    guard !sentence.clauses.isEmpty, !isInDoubt else { return nil }
    let places: [Int]?
    switch reader.form {
    case .number: return number.map { [$0] }
    case .word: return word.map { [$0] }
    case .list: return names
    case .choice: places = choice.map { [$0] }
    case .choices: places = selection(among: meanings)
    case .order: places = order
    case .match: places = pairs
    }
    return places?.map(AnswerReader.letter)
  }

  /// True for `the last one` where that describes a choice and is also a position.
  var isAmbiguousPosition: Bool {
    guard sentence.terms.count == 1, Self.ordinals.contains(sentence.terms[0]) else { return false }
    return subject.synonyms.joined().contains { Sentence($0).terms == sentence.terms }
  }

  /// True when the line asks, rejects or corrects instead of stating.
  private var isInDoubt: Bool {
    let tokens: [String] = sentence.clauses.flatMap(\.tokens)
    return sentence.claims.contains { $0.terms.contains("doubt") || $0.negations > 1 }
      || sentence.terms.contains("wrong") && !meanings.contains { $0.has("wrong") }
      || Self.retractions.occurs(in: Array(tokens.dropFirst()))
      // `The liveness probe? No.`
      || sentence.clauses.dropFirst().contains { clause in
        clause.isNegated && clause.terms.isEmpty && clause.letters.isEmpty
          && clause.numbers.isEmpty && clause.link != .so
      }
  }

  /// The number of words that the known terms leave unexplained.
  func unknownCount(in clause: Clause, isKnown: (String) -> Bool) -> Int {
    let unknown: [String] = clause.terms.filter { !isKnown($0) && !Thesaurus.weak.contains($0) }
    // Pairs of Chinese characters overlap.
    return unknown.count { !$0.hasHan } + (unknown.count(where: \.hasHan) + 1) / 2
  }

  static let ordinals: [String] = ["first", "second", "third", "fourth", "fifth", "last"]

  static let retractions: PhraseList = Vocabulary.list("paraphrase retractions")
}
