/// Reads free-text answers: a word, a phrase, a command or a list of names. `candidates` holds the
/// question's known answers, both right and wrong. `askedWords` holds the words of the sentence
/// that asks the question, in each language. `form` is the kind of answer expected.
extension AnswerReader {
  /// The known answer that has exactly these words, normalized for comparison by `literal`.
  package func candidate(equalTo phrase: Phrase) -> String? {
    let words = phrase.words
    return candidates.first { !words.isEmpty && Phrase($0).words == words }.map(Self.literal)
  }

  /// True if the expected answer is a command line, so that typed commands are judged instead of
  /// run.
  package func asksForCommand(isCommand: (String) -> Bool) -> Bool {
    let isNamed = askedWords.contains { $0.contains("command") || $0.contains(["命", "令"]) }
    return form == .word
      && candidates.contains { candidate in
        let words = candidate.split(separator: " ")
        return words.first.map { isCommand(String($0)) } == true && (words.count > 1 || isNamed)
      }
  }

  /// True if a line that could run as a command is an answer instead. If the expected answer is a
  /// program's name, such as `kubelet`, other single names are answers too, but longer commands
  /// still run.
  func takesAsAnswer(command words: [String], isCommand: (String) -> Bool) -> Bool {
    if asksForCommand(isCommand: isCommand) { return true }
    guard words.count == 1 else { return false }
    if words[0].hasPrefix("/") { return candidates.contains { $0.hasPrefix("/") } }
    let exploringCommands = [
      "ls", "pwd", "clear", "history", "map", "why", "undo", "back", "step", "basics",
    ]
    return !exploringCommands.contains(words[0])
      && candidates.contains { !$0.contains("/") && isCommand($0) }
  }

  /// Extracts the answer from a phrase. Nil means that the phrase gives no recognizable answer, not
  /// that it is wrong. Known answers are tried before each rejection, so that one that resembles a
  /// filler or a qualifier is still accepted.
  func word(in phrase: Phrase) -> String? {
    // The phrase with any number of filler words trimmed from its ends, longest first.
    let cores = phrase.cores
    if let known = cores.lazy.compactMap(candidate(equalTo:)).first { return known }
    // Reject several clauses, pure filler, a question, and "I don't know" (`isShrug`).
    guard phrase.clauses.count == 1, !phrase.isFiller, let core = cores.last,
      !Vocabulary.questions.occurs(in: core.words), !Self.isShrug(phrase.text)
    else { return nil }
    let known = candidates.map { Phrase($0).words }
    let isKnown = { (word: String) in known.contains { $0.contains(word) } }
    var words = removingAskedWords(from: phrase.words, keeping: isKnown)
    words = Phrase(tokens: words).removing(Vocabulary.leading, Vocabulary.trailing).words
    // Drop generic nouns in this order until one word remains: `the default is latest` gives
    // `latest`, and `the default one` gives `default`.
    for noun in ["one", "a", "value", "值", "name", "default"] where words.count > 1 {
      if !isKnown(noun) { words.removeAll { $0 == noun } }
    }
    if let known = candidate(equalTo: Phrase(tokens: words)) { return known }
    guard !Vocabulary.qualifiers.occurs(in: core.words) else { return nil }
    // One remaining word is the answer, unless it is a choice's letter, an operator or punctuation.
    if words.count == 1, !words[0].hasHan {
      let isOperator = words[0].first.map("!~<>=≠".contains) == true
      let isOnlyPunctuation = !words[0].contains { $0.isLetter || $0.isNumber }
      return words[0].isLetterChoice || isOperator || isOnlyPunctuation ? nil : words[0]
    }
    if core.words.count == 1, !core.text.hasHan { return core.text }
    // Several unknown words are an answer only if the known answers are phrases or patterns too.
    let takesPhrases = candidates.contains { candidate in
      candidate.contains("*")
        || Phrase(candidate).words.count > 1 && candidate.hasHan == core.text.hasHan
    }
    // A known answer among other words is ambiguous, so it is not read as a new phrase.
    let hasLeftovers = known.contains { !$0.isEmpty && core.words.contains($0) }
    return takesPhrases && !hasLeftovers ? core.text : nil
  }

  /// The names in a list, sorted. Nil if the phrase is more than a plain list: it qualifies, asks,
  /// gives a reason, says "everything", or corrects itself, as in `a, actually b`.
  func names(in phrase: Phrase) -> [String]? {
    let known = candidates.flatMap { Phrase($0).words }
    let words = removingAskedWords(from: phrase.words, keeping: known.contains)
    let kept = Phrase(tokens: words)
      .removing(Vocabulary.leading, Vocabulary.trailing, Vocabulary.conjunctions).words
    let names = words.filter { known.contains($0) || kept.contains($0) }
    let unknown = names.filter { !known.contains($0) }
    let lists = [
      Vocabulary.qualifiers, Vocabulary.questions, Vocabulary.corrections, Vocabulary.reasons,
      Vocabulary.everything,
    ]
    guard !names.isEmpty, !unknown.contains(where: \.hasHan), !Self.isShrug(phrase.text),
      !lists.contains(where: { $0.occurs(in: unknown) }), !words.dropFirst().contains("actually")
    else { return nil }
    return Set(names).sorted { $0.precedes($1) }
  }
}
