import Scoring

/// Reads answers for lessons, quizzes and interviews.
///
/// A line is an answer only if every meaningful word is accounted for. For any other line,
/// `offer(for:)` finds a reading for the learner to confirm. Neither knows which choice is right.
package struct AnswerReader: Sendable {
  package enum Reading: Hashable, Sendable {
    /// An answer, in the shape in which answers are compared.
    case answer([String])
    /// An answer that only rewords a choice or a listed phrase. A person confirms it first.
    case reworded([String])
    /// Meant as an answer, but not one that can be given here: it counts as no attempt.
    case notOffered
    /// A line that is something else, such as a command.
    case none

    /// The answer, if the line is one.
    package var words: [String]? {
      switch self {
      case .answer(let words), .reworded(let words): words
      case .notOffered, .none: nil
      }
    }
  }

  /// What a quiz question offers for comparison. Each text is given in every language.
  package struct Subject: Sendable {
    package var choices: [[String]] = []
    /// Other wordings of each choice.
    package var synonyms: [[String]] = []
    /// The items of a matching question.
    package var places: [[String]] = []
    package var explanation: [String] = []
    /// The known words that are the same answer.
    package var equivalents: [String] = []

    package init(
      choices: [[String]] = [], synonyms: [[String]] = [], places: [[String]] = [],
      explanation: [String] = [], equivalents: [String] = []
    ) {
      self.choices = choices
      self.synonyms = synonyms
      self.places = places
      self.explanation = explanation
      self.equivalents = equivalents
    }
  }

  /// What a line can be, judging by its first word and its syntax. The default is an answer.
  struct LineKind {
    var mayBeCommand: Bool = false
    var mayBeProse: Bool = true
    /// True unless it starts with a program that it may call.
    var isStatement: Bool = true
  }

  package let form: AnswerForm
  /// The letters on offer, for a choice.
  package let letters: [String]
  /// The number of items to be matched with a letter each.
  package let places: Int
  /// The texts of the choices, in the order of their letters.
  package var wordings: [String]
  /// The question, in each language. An answer may repeat the words of the sentence that asks.
  package var prompts: [String] = []
  /// The right and wrong answers that are known for a word or a list, which are never fillers.
  package var candidates: [String] = []
  /// The texts of the choices in each language. An answer may use the words of any.
  package var translations: [[String]] = []
  /// The letters of the choices that are code.
  package var codeLetters: [String] = []
  package var subject: Subject?
  /// The question's entries in `phrases.yaml`.
  package var listed: [ListedPhrases] = []
  package var rules: Rules = .current
  /// The words that tell `k get pods` from a sentence.
  package var kubectlVerbs: @Sendable () -> [String] = { [] }

  package var isFrozen: Bool { !rules.scoresOnlyCertainAnswers }

  /// The most tokens that are searched for an answer.
  static let maximumTokens: Int = 120

  package init(
    _ form: AnswerForm, letters: [String] = [], places: Int = 0, wordings: [String] = []
  ) {
    self.form = form
    self.places = places
    self.wordings = wordings
    self.letters = letters.isEmpty ? ["a", "b", "c", "d", "e", "f", "g", "h"] : letters
  }

  /// Reads a line that may as well be a command; `isCommand` knows the words that begin one.
  ///
  /// - Parameter isMisspelled: true for a word that `isCommand` only takes for a misspelled command.
  package func read(
    line: String, isCommand: (String) -> Bool, isMisspelled: (String) -> Bool = { _ in false }
  ) -> Reading {
    let text: String = expandingShortcut(in: line.narrowed.trimmed)
    if let marked = Self.afterAnswerVerb(text) {
      return marked.hasPrefix("= ")
        ? read(verbatim: String(marked.dropFirst(2))) : read(expandingShortcut(in: marked))
    }
    let words = text.split(separator: " ").map(String.init)
    guard let first = words.first else { return .none }
    // A letter is meant as an answer, though `b` and `c` are also debugger verbs.
    let isLetter =
      words.count == 1 && ("a"..."h").contains(first.lowercased().bare)
      && first.bare.count == 1
    let hasShellSyntax = text.contains { "|&;<>$`=".contains($0) }
    if form == .word, let candidate = candidate(equalTo: Phrase(text)) {
      return .answer([candidate])
    }
    if let answer = quotedAnswer(in: text) { return .answer(answer) }
    let isKnown = isCommand(first)
    if form == .word, isKnown, !isLetter, takesAsAnswer(command: words, isCommand: isCommand) {
      return .answer([Self.literal(text)])
    }
    let isProse = Self.startsLikeProse(Phrase(text), isCommand: isKnown)
    let mayBeCommand = !isLetter && !isProse && (isKnown || hasShellSyntax)
    let kind = LineKind(
      mayBeCommand: mayBeCommand,
      mayBeProse: isProse || Self.isSentence(text, startsWithCommand: isKnown),
      isStatement: !isKnown || isProse || isMisspelled(first) || Lexicon.isStatement(text))
    if let reading = reading(of: text, as: kind) { return reading }
    // `b is wrong` and `yes or no` are neither answers nor commands, but `b 3` goes back.
    if words.count > 1, !hasShellSyntax, Int(words[1]) == nil,
      startsWithLetterOrReply(Phrase(text))
    {
      return .notOffered
    }
    // `8472/udp` is not the path of a program.
    if form == .number, !isFrozen, first.first?.isNumber == true, !hasShellSyntax {
      return .notOffered
    }
    if mayBeCommand { return .none }
    if words.count > 1, Vocabulary.questions.contains([first.lowercased()]) { return .none }
    let isText = form == .word || form == .list
    let isSentence = isProse || text.hasHan || text.contains("'") || words.contains("is")
    return words.count == 1 || isSentence || isText ? .notOffered : .none
  }

  /// Reads a text that is an answer, and nothing else.
  package func read(_ text: String) -> Reading {
    quotedAnswer(in: text).map(Reading.answer) ?? reading(of: text, as: LineKind()) ?? .notOffered
  }

  /// Reads `k get pods` as `kubectl get pods`, unless the author lists it as typed.
  private func expandingShortcut(in text: String) -> String {
    guard rules.hasKubectlShortcut, text.hasPrefix("k "), candidate(equalTo: Phrase(text)) == nil,
      quotedAnswer(in: text) == nil
    else { return text }
    let verbs: [String] = kubectlVerbs()
    let isCall: Bool = text.split(separator: " ").contains { verbs.contains(String($0)) }
    return isCall ? "kubectl" + text.dropFirst() : text
  }

  private func reading(of text: String, as kind: LineKind) -> Reading? {
    isFrozen
      ? frozenAnswer(in: text, as: kind).map(Reading.answer) : certainReading(of: text, as: kind)
  }

  /// The line that gives an answer without any interpretation.
  package func input(for answer: [String]) -> String {
    // An item without a letter has no pair to write.
    "answer = "
      + form.written(answer).split(separator: " ").filter { form != .match || $0.last != "-" }
      .joined(separator: " ")
  }

  /// Reads the text of `answer = TEXT`, in which no word is a filler.
  private func read(verbatim text: String) -> Reading {
    switch form {
    case .word: .answer([Self.literal(text)])
    case .list:
      .answer(
        text.split { " ,".contains($0) }.map { Self.literal(String($0)) }.sorted { $0.precedes($1) }
      )
    default: read(text)
    }
  }

  /// A word or a phrase as it is compared: lowercase, with single spaces and no punctuation around it.
  package static func literal(_ text: String) -> String {
    text.narrowed.lowercased().split(whereSeparator: \.isWhitespace).joined(separator: " ").bare
  }

  /// True unless the line looks like a command. `restart the Deployment` does not.
  private static func isSentence(_ text: String, startsWithCommand: Bool) -> Bool {
    guard !text.contains(where: "|$".contains), !text.contains("&&") else { return false }
    return !startsWithCommand || text.hasHan || Vocabulary.grammar.occurs(in: Phrase(text).words)
  }

  /// True for `helm uninstall web`, which is a command even where a choice says that Helm uninstalls web.
  static func isCall(_ phrase: Phrase) -> Bool {
    Lexicon.isAboutProgram(phrase.words.prefix(1) + phrase.words.dropFirst().map { $0 + "s" })
  }

  /// The letters, the number or the word in a line, with any hedge, correction or reason.
  func plainAnswer(in phrase: Phrase, mayBeCommand: Bool) -> [String]? {
    guard !phrase.isEmpty else { return nil }
    guard phrase.tokens.count <= Self.maximumTokens else { return nil }
    guard mayBeCommand else { return resolve(phrase) }
    switch form {
    case .word, .list: return nil
    case .choice:
      // `kubectl get pods` is a command even if one choice mentions it.
      return startsWithLetterOrReply(phrase) ? resolve(phrase) : nil
    case .number:
      // `sleep 5` is a command even if the question mentions sleep.
      var plain = self
      if number(in: Phrase(tokens: phrase.tokens.prefix(1))) == nil { plain.prompts = [] }
      return plain.resolve(phrase)
    case .choices, .order, .match: return resolve(phrase)
    }
  }

  /// True when the first word is one that sentences start with. `wait` and `which` are commands,
  /// but the test for a command also takes `maybe` for a misspelled one.
  private static func startsLikeProse(_ phrase: Phrase, isCommand: Bool) -> Bool {
    guard let first = phrase.tokens.first else { return false }
    if first.hasHan || !Vocabulary.leading.lengths(in: phrase.tokens, at: 0).isEmpty { return true }
    if ["not", "all", "anything", "either", "neither", "none", "both"].contains(first) {
      return true
    }
    return !isCommand
      && (first.isLetterChoice || first.first?.isNumber == true
        || Vocabulary.qualifiers.contains([first]))
  }

  /// What follows a leading `answer`; nil when the line does not start with it.
  package static func afterAnswerVerb(_ line: String) -> String? {
    guard line.lowercased().hasPrefix("answer") else { return nil }
    let rest = line.dropFirst("answer".count)
    if let next = rest.first, next.isLetter && next.isASCII { return nil }
    return String(rest.drop { $0 == ":" || $0.isWhitespace })
  }

  var askedWords: [[String]] { askingSentences.map { Phrase($0).words } }

  /// The sentence that asks, in each language.
  var askingSentences: [String] {
    prompts.map { prompt in
      var text = prompt.trimmed
      if let mark = text.lastIndex(where: { "?？".contains($0) }) { text = String(text[..<mark]) }
      for end in [". ", "。", "\n"] { text = String(text.split(separator: end).last ?? "") }
      return text
    }
  }

  /// The words of a clause that the question does not use. A Chinese character counts as used only
  /// together with a neighbor.
  func removingAskedWords(from words: [String], keeping isKept: (String) -> Bool) -> [String] {
    let asked = askedWords
    return words.indices.filter { index in
      let word = words[index]
      if isKept(word) || Vocabulary.qualifiers.contains([word]) { return true }
      if Vocabulary.questions.contains([word]) { return true }
      guard word.hasHan else { return !asked.contains { $0.contains { $0.stem == word.stem } } }
      return ![index - 1, index].contains { start in
        start >= 0 && start + 1 < words.count
          && asked.contains { $0.firstRange(of: words[start...start + 1]) != nil }
      }
    }.map { words[$0] }
  }
}
