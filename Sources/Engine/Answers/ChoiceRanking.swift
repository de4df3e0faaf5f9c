/// Ranks choices by their similarity to a line. The result is only offered for confirmation, never
/// scored, so it can use the loose synonyms of `Lexicon`.
struct ChoiceRanking {
  private typealias Term = Sentence.Term

  /// The score that the best choice needs, and the margin by which it must beat the others.
  private static let minimumScore: Double = 0.5
  private static let minimumLead: Double = 0.02
  /// A pseudo-term that marks a statement whose first clause is negated.
  private static let denial = Term(text: "(denial)", isNegated: true)

  /// The terms of each wording of each choice.
  private let choices: [[[Term]]]
  /// For each choice, the terms of its own text in every language.
  private let textTerms: [Set<Term>]
  /// For each choice, the terms of all its wordings, including synonyms and listed phrases.
  private let allTerms: [Set<Term>]
  /// The terms of the question.
  private let questionTerms: Set<String>
  /// The words of the question and its choices, to which misspellings are corrected.
  private let spellings: [String]

  /// - Parameter choices: the wordings of each choice.
  init(_ choices: [[KnownWording]], prompts: [String]) {
    let parse = { (text: String) -> [Term] in
      Self.clauses(Self.tokens(in: text)).flatMap(\.terms)
    }
    let parsed: [[[Term]]] = choices.map { $0.map { parse($0.text) } }
    self.choices = parsed
    textTerms = zip(choices, parsed).map { Set(zip($0, $1).filter(\.0.isChoiceText).flatMap(\.1)) }
    allTerms = parsed.map { Set($0.joined()) }
    questionTerms = Set(prompts.flatMap(parse).map(\.text))
    spellings = (choices.joined().filter(\.isChoiceText).map(\.text) + prompts).flatMap(
      Lexicon.tokens)
  }

  /// The index of the choice that is most similar to the line; nil if none stands out.
  func best(for line: String) -> Int? {
    var scores: [Double] = scores(for: line)
    if let reply = impliedReply(in: line) {
      for index in scores.indices where textTerms[index].contains(reply) {
        scores[index] += Self.minimumScore
      }
    }
    guard let top = scores.max(), top >= Self.minimumScore,
      scores.count(where: { $0 > top - Self.minimumLead }) == 1
    else { return nil }
    return scores.firstIndex(of: top).flatMap { contradicts(line, choice: $0) ? nil : $0 }
  }

  /// The yes or no that a statement implies, as in `it won't have one` or `不会断`.
  private func impliedReply(in line: String) -> Term? {
    guard let first = Self.clauses(Self.tokens(in: line)).first?.terms else { return nil }
    let isDenial: Bool = first.contains(Self.denial)
    let failures: [String] = ["fail", "reject", "timeout", "block", "stop"]
    let isFailure: Bool = first.contains {
      failures.contains($0.text) && !questionTerms.contains($0.text)
    }
    guard
      isDenial || isFailure
        || first.contains(where: {
          questionTerms.contains($0.text) || Lexicon.successes.contains($0.text)
        })
    else { return nil }
    // A negated failure means yes, as does a plain statement of what the question asks.
    return Term(text: isDenial == isFailure ? "yes" : "no", isNegated: false)
  }

  /// True if the line's verb contradicts the choice, as `add a RoleBinding` contradicts "Deleting
  /// the RoleBinding", although the nouns match.
  private func contradicts(_ line: String, choice: Int) -> Bool {
    let fits: [[Double]] = Self.clauses(Self.tokens(in: line)).map { clause in
      clause.terms.filter {
        Lexicon.isVerb($0.text)
          && (!$0.isNegated || textTerms[choice].contains($0.opposite)
            || allTerms[choice].contains($0))
      }.map { term in
        let fit: Double = fit(of: term, to: choice)
        // The rival verb can also be in a listed phrase, as `added` is for "plain gets a label".
        let hasRival: Bool = (Lexicon.rivals[term.text] ?? []).contains {
          allTerms[choice].contains(Term(text: $0, isNegated: term.isNegated))
        }
        return fit == 0 && hasRival ? -0.5 : fit
      }
    }
    return fits.count == 1 && fits[0].contains { $0 < 0 } && fits[0].allSatisfy { $0 < 0.5 }
  }

  /// Each choice's similarity to a line. A word that only one choice has is worth about 1.
  func scores(for line: String) -> [Double] {
    let clauses: [(terms: [Term], weight: Double)] = Self.clauses(
      Lexicon.respell(Self.tokens(in: line), as: spellings))
    var scores: [Double] = choices.map { _ in 0 }
    var typedTerms: Set<Term> = []
    for (terms, weight) in clauses {
      for term in terms where typedTerms.insert(term).inserted {
        let fits: [Double] = choices.indices.map { fit(of: term, to: $0) }
        let owners: Double = max(1, fits.filter { $0 > 0 }.reduce(0, +))
        for index in scores.indices {
          scores[index] += weight * self.weight(of: term) * fits[index] / owners
        }
      }
    }
    let typedRuns: Set<[Term]> = Self.runs(in: clauses.flatMap(\.terms))
    // Covering all of one wording counts for more than covering a little of many.
    for index in scores.indices {
      let shares: [Double] = choices[index].map { terms in
        let covered: Double = terms.filter(typedTerms.contains).map(weight).reduce(0, +)
        return covered / (terms.map(weight).reduce(0, +) + 0.5)
      }
      scores[index] += 1.5 * (shares.max() ?? 0)
      // Word order distinguishes `port 80, target port 8000` from the reverse.
      let runs: [Int] = choices[index].map { Self.runs(in: $0).intersection(typedRuns).count }
      scores[index] += 0.15 * Double(min(runs.max() ?? 0, 8))
    }
    return scores
  }

  /// The tokens of a text, with the parts of `WithHostNet` and `kill/start` as well.
  private static func tokens(in text: String) -> [String] {
    let words: [String] = text.split(separator: " ").map { word in
      var parts: String = ""
      for character in word {
        if character.isUppercase, parts.last?.isLowercase == true { parts += " " }
        parts.append(character == "/" && parts.last?.isLetter == true ? " " : character)
      }
      // `ReplicaSet` and `replica set` are one term anyway.
      let isKnown: Bool =
        parts == word || word.contains(where: \.isHan)
        || Sentence(String(word)).terms.contains(where: Lexicon.isConcept)
      return isKnown ? String(word) : word + " " + parts
    }
    return Lexicon.tokens(in: words.joined(separator: " ").replacing("not only", with: "both"))
  }

  /// Every sequence of two or three consecutive terms.
  private static func runs(in terms: [Term]) -> Set<[Term]> {
    Set(
      terms.indices.dropLast().flatMap {
        [Array(terms[$0...].prefix(2)), Array(terms[$0...].prefix(3))]
      })
  }

  /// A yes or no weighs most. Single Chinese characters, common words and the question's words
  /// weigh little.
  private func weight(of term: Term) -> Double {
    guard term != Self.denial else { return 0.25 }
    let base: Double =
      if ["yes", "no"].contains(term.text) {
        2
      } else if term.text.hasHan {
        0.4
      } else if Lexicon.ignored.contains(term.text) {
        0.3
      } else {
        1
      }
    return questionTerms.contains(term.text) ? base * 0.6 : base
  }

  /// How well a term fits a choice: from 1 if the choice's text has it, to below 0 if it
  /// contradicts the choice.
  private func fit(of term: Term, to index: Int) -> Double {
    let has = { (related: [String]?, isNegated: Bool, terms: Set<Term>) -> Bool in
      (related ?? []).contains { terms.contains(Term(text: $0, isNegated: isNegated)) }
    }
    if textTerms[index].contains(term) { return 1 }
    if allTerms[index].contains(term) { return 0.8 }
    // In `the kubelet doesn't restart it`, only the verb is negated.
    if allTerms[index].contains(term.opposite) { return Lexicon.isVerb(term.text) ? -0.7 : 0.2 }
    if has(Lexicon.opposites[term.text], !term.isNegated, allTerms[index]) { return 0.7 }
    if has(Lexicon.near[term.text], term.isNegated, textTerms[index]) { return 0.6 }
    if has(Lexicon.rivals[term.text], false, textTerms[index]) {
      return term.isNegated ? 0.2 : -0.5
    }
    return has(Lexicon.near[term.text], term.isNegated, allTerms[index]) ? 0.3 : 0
  }

  /// The terms of each clause, with the clause's weight. A conclusion weighs most and a reason
  /// least. An opening yes or no becomes a clause of its own.
  private static func clauses(_ tokens: [String]) -> [(terms: [Term], weight: Double)] {
    let hasSubject: Bool = tokens.dropFirst().prefix(1).contains(
      where: (Lexicon.pronouns + ["because"]).contains)
    let opening = Array(hasSubject ? tokens.prefix(1) : tokens.prefix { $0 != "," })
    let isYes: Bool? = AnswerReader.polarity(of: opening)
    let sentence = Sentence(
      tokens: Array(tokens.dropFirst(isYes == nil ? 0 : opening.count)), isDetailed: true)
    var clauses: [(terms: [Term], weight: Double)] = []
    if let isYes { clauses.append(([Term(text: isYes ? "yes" : "no", isNegated: false)], 1)) }
    for clause in sentence.clauses {
      let weight: Double =
        switch clause.link {
        case _ where clauses.isEmpty: 1
        case .because: 0.4
        case .comma: 0.6
        case .so: 1.3
        default: 1
        }
      // Two statements that both start with a negation are slightly similar.
      let denial: [Term] = clause.isNegated && clauses.isEmpty ? [Self.denial] : []
      clauses.append((clause.signedTerms + denial, weight))
    }
    return clauses
  }
}
