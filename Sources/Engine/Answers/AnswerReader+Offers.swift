import Messages

/// Guesses the meaning of a line that is not a certain answer. The learner must confirm a guess
/// before it is scored.
extension AnswerReader {
  /// The answer that the line probably means.
  package func offer(for line: String) -> [String]? {
    let text: String = Self.afterAnswerVerb(line.narrowed.trimmed) ?? line
    let phrase = Phrase(text)
    guard phrase.tokens.count <= Self.maximumTokens, !Self.isShrug(text) else { return nil }
    switch form {
    case .choice: return likelyChoice(in: phrase, text).map { [letters[$0]] }
    // `None are deleted` can mean 0 or all of them, depending on what the question counts.
    case .number: return nil
    case .word: return likelyWord(in: text)
    case .choices:
      return likelySelection(in: text, among: choiceWordings(for: text))?.map { letters[$0] }
    case .order, .match: return likelyOrder(in: phrase, text)?.map { letters[$0] }
    case .list:
      let names: [String] = Set(candidates.flatMap { Phrase($0).words }).sorted { $0.precedes($1) }
      // Offer only names that the line contains. Expanding `all but ann` would reveal the others.
      let choices: [[KnownWording]] = names.map {
        [KnownWording($0, for: [$0], isChoiceText: true)]
      }
      guard let selection = likelySelection(in: text, among: choices) else { return nil }
      let selected: [String] = selection.map { names[$0] }
      return selected.allSatisfy(phrase.words.contains) ? selected : nil
    }
  }

  /// True for a line with flags or a pipe, or with a misspelled tool as in `kubeclt get pods`. Such
  /// lines go to the shell.
  package static func isMistypedCommand(_ line: String) -> Bool {
    let words: [String] = line.split(separator: " ").map(String.init)
    let tools: [String] = ["kubectl", "docker", "crictl", "etcdctl", "kubeadm"]
    return words.count > 1
      && (words.contains { $0 == "|" || $0.hasPrefix("-") && $0.contains(where: \.isLetter) }
        || tools.contains { Spelling.distance(words[0], $0) == 1 })
  }

  /// The "Did you mean" question for an answer, which quotes the text of each chosen choice.
  package func question(offering answer: [String]) -> Text {
    let shown: String = form.written(answer)
    let texts: [String] = answer.compactMap { letter in
      zip(letters, wordings).first { $0.0 == letter }.map { _, text in
        text.trimmed.last.map(".。".contains) == true
          ? String(text.trimmed.dropLast()) : text.trimmed
      }
    }
    guard !texts.isEmpty else { return Text("Did you mean \(shown)?", "你是想回答 \(shown) 吗？") }
    let english: String = texts.map { "\"\($0)\"" }.joined(separator: ", ")
    let chinese: String = texts.map { "“\($0)”" }.joined()
    return Text("Did you mean \(shown), \(english)?", "你是想选 \(shown)\(chinese)吗？")
  }

  // MARK: Choices

  private func choiceWordings(for line: String) -> [[KnownWording]] {
    let known: [KnownWording] = knownWordings(for: line)
    return letters.prefix(wordings.count).map { letter in known.filter { $0.answer == [letter] } }
  }

  /// The index of the choice that a line names by its letter, or else resembles most.
  private func likelyChoice(in phrase: Phrase, _ text: String) -> Int? {
    let ranking = ChoiceRanking(choiceWordings(for: text), prompts: prompts)
    let clauses: [Sentence.Clause] = Sentence(text, letters: letters).clauses
    let named = Set(clauses.filter { !$0.isNegated }.flatMap(\.letters))
    if let letter = clauses.first?.letters.first {
      let isRejected: Bool =
        Vocabulary.rejections.occurs(in: phrase.words) || clauses[0].link == .except
      return named == [letter] && !isRejected ? letters.firstIndex(of: letter) : nil
    }
    let alternatives: [ArraySlice<String>] = phrase.words.split { ["or", "或"].contains($0) }
    let isUndecided: Bool =
      alternatives.count > 1 && phrase.clauses.count == 1
      && Set(alternatives.compactMap { ranking.best(for: $0.joined(separator: " ")) }).count > 1
    return isUndecided ? nil : ranking.best(for: text)
  }

  /// The indexes of the choices that the clauses name, except those that they exclude.
  private func likelySelection(in text: String, among choices: [[KnownWording]]) -> [Int]? {
    let ranking = ChoiceRanking(choices, prompts: prompts)
    var chosen: Set<Int> = []
    var excluded: Set<Int> = []
    var hasAll: Bool = false
    var isExcluding: Bool = false
    for clause in Sentence(text, letters: form == .list ? [] : letters).claims {
      let words: String = clause.tokens.joined(separator: " ")
      let positive: String = Phrase(tokens: clause.tokens).removing(Self.negations).tokens.joined(
        separator: " ")
      let isDenial: Bool =
        clause.isNegated
        && ranking.scores(for: positive).max() ?? 0 >= ranking.scores(for: words).max() ?? 0
      let scores: [Double] = ranking.scores(for: isDenial ? positive : words)
      let least: Double = max(0.8, 0.6 * (scores.max() ?? 0))
      let named: [Int] =
        clause.letters.isEmpty
        ? scores.indices.filter { scores[$0] >= least }
        : clause.letters.compactMap(letters.firstIndex)
      let continuesExclusion: Bool = isExcluding && [.and, .or].contains(clause.link)
      let contrastsWithChosen: Bool = clause.link == .but && (!chosen.isEmpty || hasAll)
      isExcluding = isDenial || clause.link == .except || continuesExclusion || contrastsWithChosen
      if isExcluding { excluded.formUnion(named) } else { chosen.formUnion(named) }
      hasAll =
        hasAll || clause.link == .except
        || clause.terms.contains("all") && !clause.isNegated && chosen.isEmpty
    }
    let found: [Int] = choices.indices.filter {
      hasAll ? !excluded.contains($0) : chosen.contains($0)
    }
    return found.isEmpty ? nil : found
  }

  /// The indexes of all choices: for an ordering in the order of the line's clauses, and for a
  /// matching in the order of the numbered items.
  private func likelyOrder(in phrase: Phrase, _ text: String) -> [Int]? {
    let clauses: [String] = Sentence(phrase.tokens.joined(separator: " ")).clauses.map {
      $0.tokens.joined(separator: " ")
    }
    let parts: [String] = clauses.count >= wordings.count ? clauses : phrase.words
    guard let partOfChoice = Self.assign(choiceWordings(for: text), to: parts) else { return nil }
    let inOrder = { (parts: [Int]) -> [Int] in parts.indices.sorted { parts[$0] < parts[$1] } }
    let items: [[KnownWording]] = (subject?.places ?? []).map {
      $0.map { KnownWording($0, for: [], isChoiceText: true) }
    }
    guard form == .match else { return inOrder(partOfChoice) }
    guard items.count == wordings.count else { return nil }
    let order: [Int] = Self.assign(items, to: parts).map(inOrder) ?? Array(items.indices)
    return zip(order, inOrder(partOfChoice)).sorted { $0.0 < $1.0 }.map(\.1)
  }

  /// Assigns a different part of the line to each choice, closest pairs first, and returns each
  /// choice's part. Only the last choice to be assigned may have no similarity to its part.
  private static func assign(_ choices: [[KnownWording]], to parts: [String]) -> [Int]? {
    let scores: [[Double]] = parts.map(ChoiceRanking(choices, prompts: []).scores)
    let pairs: [(part: Int, choice: Int)] = parts.indices.flatMap { part in
      choices.indices.map { (part, $0) }
    }
    var found: [Int?] = choices.map { _ in nil }
    for (part, choice) in pairs.sorted(by: {
      scores[$0.part][$0.choice] > scores[$1.part][$1.choice]
    })
    where found[choice] == nil && !found.contains(part) {
      guard scores[part][choice] > 0 || found.count(where: { $0 == nil }) == 1 else { return nil }
      found[choice] = part
    }
    return found.isEmpty || found.contains(nil) ? nil : found.compactMap(\.self)
  }

  // MARK: Words

  /// The first known answer that the line names without denying it.
  private func likelyWord(in text: String) -> [String]? {
    let known: [KnownWording] = knownWordings
    // In `from Bound to Released` and `不写的话就是 latest`, the answer follows a pivot word.
    let tokens: [String] = Phrase(text).tokens
    let afterPivot: Int = Self.pivots.firstRange(in: tokens)?.upperBound ?? 0
    let clauses: [Sentence.Clause] =
      Sentence(tokens[afterPivot...].prefix { $0 != "," }.joined(separator: " ")).claims
      + Sentence(text).claims
    for clause in clauses where !clause.isNegated {
      let named: [KnownWording] = known.filter { wording in
        let terms: [String] = Sentence(wording.text).terms
        return !terms.isEmpty && terms.allSatisfy(clause.terms.contains)
          || clause.tokens.indices.contains { start in
            (1...3).contains {
              Self.isSpelling(
                clause.tokens[start...].prefix($0).joined(), of: Self.literal(wording.text))
            }
          }
      }
      // Choose the longest rather than the first, because the order of the candidates reveals which
      // one is correct.
      if let best = named.max(by: { ($0.text.count, $0.text) < ($1.text.count, $1.text) }) {
        return best.answer
      }
    }
    return subject == nil ? plainAnswer(in: Phrase(text), mayBeCommand: false) : nil
  }

  private static let pivots = PhraseList("to|变成|变为|的话")
  private static let negations: PhraseList = Vocabulary.list("sentence negations")
}
