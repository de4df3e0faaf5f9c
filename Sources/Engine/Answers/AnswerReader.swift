/// Interprets typed answers to one question of a lesson, a quiz or an interview.
///
/// `read` accepts a line as an answer only if every meaningful word is accounted for. For any other
/// line, `offer(for:)` guesses an answer for the learner to confirm. Neither knows which choice is
/// correct.
///
/// The extensions in `Plain` read letters, numbers and words. Those beside this file read the
/// learner's own words.
package struct AnswerReader: Sendable {
  package enum Reading: Hashable, Sendable {
    /// A certain answer, normalized for comparison.
    case answer([String])
    /// An answer that rewords a choice or a listed phrase. In an interactive session, the learner
    /// confirms it first.
    case reworded([String])
    /// The line is meant as an answer, but is not a valid one. It does not count as an attempt.
    case invalid
    /// The line is something else, such as a command.
    case none

    /// The answer, if the line is one.
    package var words: [String]? {
      switch self {
      case .answer(let words), .reworded(let words): words
      case .invalid, .none: nil
      }
    }
  }

  /// Extra information about a quiz or interview question; lessons have none. Each text is listed
  /// in every language.
  package struct Subject: Sendable {
    package var choices: [[String]] = []
    /// Other wordings of each choice.
    package var synonyms: [[String]] = []
    /// The numbered items of a matching question.
    package var places: [[String]] = []
    package var explanation: [String] = []
    /// The accepted spellings of the correct word, which count as one answer.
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

  /// What a line can be, judging by its first word and its syntax. The defaults describe a line
  /// that can only be an answer.
  struct LineKind {
    var mayBeCommand: Bool = false
    var mayBeProse: Bool = true
    /// False if the line starts with a program's name and may be a call of that program.
    var isStatement: Bool = true
  }

  package let form: AnswerForm
  /// The letters of the choices.
  package let letters: [String]
  /// The number of items in a matching question.
  package let places: Int
  /// The texts of the choices, in the order of their letters.
  package var wordings: [String]
  /// The question, in each language. An answer may repeat words of the question's last sentence.
  package var prompts: [String] = []
  /// The known right and wrong answers for a word or a list. They are never dropped as fillers.
  package var candidates: [String] = []
  /// The texts of the choices in each language. An answer may use the words of any.
  package var translations: [[String]] = []
  /// The letters of the choices that are code.
  package var codeLetters: [String] = []
  package var subject: Subject?
  /// The question's entries in `phrases.yaml`.
  package var listed: [ListedPhrases] = []
  /// Returns kubectl's subcommands, which distinguish `k get pods` from a sentence.
  package var kubectlVerbs: @Sendable () -> [String] = { [] }

  /// A line with more tokens than this is not searched for an answer.
  static let maximumTokens: Int = 120

  package init(
    _ form: AnswerForm, letters: [String] = [], places: Int = 0, wordings: [String] = []
  ) {
    self.form = form
    self.places = places
    self.wordings = wordings
    self.letters = letters.isEmpty ? ["a", "b", "c", "d", "e", "f", "g", "h"] : letters
  }

  /// Reads a line that may be either an answer or a command.
  ///
  /// - Parameters:
  ///   - isCommand: returns true for a word that starts a command.
  ///   - isMisspelled: returns true for a word that `isCommand` accepts only as a misspelled
  ///     command.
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
    // A single letter is an answer, although `b` and `c` are also debugger commands.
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
    if let reading = certainReading(of: text, as: kind) { return reading }
    // `b is wrong` and `yes or no` are neither answers nor commands, but `b 3` is `back 3`.
    if words.count > 1, !hasShellSyntax, Int(words[1]) == nil,
      startsWithLetterOrReply(Phrase(text))
    {
      return .invalid
    }
    // `8472/udp` is not the path of a program.
    if form == .number, first.first?.isNumber == true, !hasShellSyntax {
      return .invalid
    }
    if mayBeCommand { return .none }
    if words.count > 1, Vocabulary.questions.contains([first.lowercased()]) { return .none }
    let isText = form == .word || form == .list
    let isSentence = isProse || text.hasHan || text.contains("'") || words.contains("is")
    return words.count == 1 || isSentence || isText ? .invalid : .none
  }

  /// Reads a text that cannot be a command.
  package func read(_ text: String) -> Reading {
    quotedAnswer(in: text).map(Reading.answer) ?? certainReading(of: text, as: LineKind())
      ?? .invalid
  }

  /// Reads `k get pods` as `kubectl get pods`, unless the author lists it as typed.
  private func expandingShortcut(in text: String) -> String {
    guard text.hasPrefix("k "), candidate(equalTo: Phrase(text)) == nil,
      quotedAnswer(in: text) == nil
    else { return text }
    let verbs: [String] = kubectlVerbs()
    let isCall: Bool = text.split(separator: " ").contains { verbs.contains(String($0)) }
    return isCall ? "kubectl" + text.dropFirst() : text
  }

  /// The `answer = …` line that gives exactly this answer. Transcripts record it as the
  /// interpretation of the learner's words.
  package func input(for answer: [String]) -> String {
    // In a matching, omit the items without a letter, which are marked with `-`.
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

  /// Normalizes a word or a phrase for comparison: lowercase, with single spaces and no surrounding
  /// punctuation.
  package static func literal(_ text: String) -> String {
    text.narrowed.lowercased().split(whereSeparator: \.isWhitespace).joined(separator: " ").bare
  }

  /// True unless the line looks like a command. `restart the Deployment` is a sentence.
  private static func isSentence(_ text: String, startsWithCommand: Bool) -> Bool {
    guard !text.contains(where: "|$".contains), !text.contains("&&") else { return false }
    return !startsWithCommand || text.hasHan || Vocabulary.grammar.occurs(in: Phrase(text).words)
  }

  /// True for `helm uninstall web`, which is a command even if a choice says that Helm uninstalls
  /// web.
  static func isCall(_ phrase: Phrase) -> Bool {
    Lexicon.isAboutProgram(phrase.words.prefix(1) + phrase.words.dropFirst().map { $0 + "s" })
  }

  /// The letters, the number or the word in a line, ignoring any hedge, correction or reason.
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

  /// True if the first word is typical of sentences. This overrides `isCommand`, which accepts
  /// `wait` and `which` as commands and even `maybe` as a misspelled one.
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

  /// The text after a leading `answer`; nil if the line does not start with that word.
  package static func afterAnswerVerb(_ line: String) -> String? {
    guard line.lowercased().hasPrefix("answer") else { return nil }
    let rest = line.dropFirst("answer".count)
    if let next = rest.first, next.isLetter && next.isASCII { return nil }
    return String(rest.drop { $0 == ":" || $0.isWhitespace })
  }

  var askedWords: [[String]] { askingSentences.map { Phrase($0).words } }

  /// The sentence of the prompt that asks the question, in each language.
  var askingSentences: [String] {
    prompts.map { prompt in
      var text = prompt.trimmed
      if let mark = text.lastIndex(where: { "?？".contains($0) }) { text = String(text[..<mark]) }
      for end in [". ", "。", "\n"] { text = String(text.split(separator: end).last ?? "") }
      return text
    }
  }

  /// Removes the words that only repeat the question. Qualifiers and question words are always
  /// kept. A Chinese character is removed only if it occurs in the question together with a
  /// neighbor.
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
