/// Ranks choices by their likeness to a line. The result is only ever offered, so it can use the
/// loose synonyms of `Lexicon`.
struct ChoiceRanking {
  private typealias Term = Sentence.Term

  private static let minimumScore: Double = 0.5
  private static let minimumLead: Double = 0.02
  private static let denial = Term(text: "(denial)", isNegated: true)

  /// The terms of each wording of each choice.
  private let choices: [[[Term]]]
  /// The terms of each choice's texts.
  private let stated: [Set<Term>]
  private let all: [Set<Term>]
  private let asked: Set<String>
  /// The words by which misspellings are corrected.
  private let spellings: [String]

  /// - Parameter choices: the wordings of each choice.
  init(_ choices: [[KnownWording]], prompts: [String]) {
    let parse = { (text: String) -> [Term] in
      Self.clauses(Self.tokens(in: text)).flatMap(\.terms)
    }
    let parsed: [[[Term]]] = choices.map { $0.map { parse($0.text) } }
    self.choices = parsed
    stated = zip(choices, parsed).map { Set(zip($0, $1).filter(\.0.isChoiceText).flatMap(\.1)) }
    all = parsed.map { Set($0.joined()) }
    asked = Set(prompts.flatMap(parse).map(\.text))
    spellings = (choices.joined().filter(\.isChoiceText).map(\.text) + prompts).flatMap(
      Lexicon.tokens)
  }

  /// The choice that is most like the line; nil if none stands out.
  func best(for line: String) -> Int? {
    var scores: [Double] = scores(for: line)
    if let reply = impliedReply(in: line) {
      for index in scores.indices where stated[index].contains(reply) {
        scores[index] += Self.minimumScore
      }
    }
    guard let top = scores.max(), top >= Self.minimumScore,
      scores.count(where: { $0 > top - Self.minimumLead }) == 1
    else { return nil }
    return scores.firstIndex(of: top).flatMap { contradicts(line, choice: $0) ? nil : $0 }
  }

  /// The yes or no in a statement such as `it won't have one` or `不会断`.
  private func impliedReply(in line: String) -> Term? {
    guard let first = Self.clauses(Self.tokens(in: line)).first?.terms else { return nil }
    let isDenial: Bool = first.contains(Self.denial)
    let failures: [String] = ["fail", "reject", "timeout", "block", "stop"]
    let isFailure: Bool = first.contains { failures.contains($0.text) && !asked.contains($0.text) }
    guard
      isDenial || isFailure
        || first.contains(where: { asked.contains($0.text) || Lexicon.successes.contains($0.text) })
    else { return nil }
    return Term(text: isDenial == isFailure ? "yes" : "no", isNegated: false)
  }

  /// True for `add a RoleBinding` beside "Deleting the RoleBinding": only the nouns are alike.
  private func contradicts(_ line: String, choice: Int) -> Bool {
    let fits: [[Double]] = Self.clauses(Self.tokens(in: line)).map { clause in
      clause.terms.filter {
        Lexicon.isVerb($0.text)
          && (!$0.isNegated || stated[choice].contains($0.opposite) || all[choice].contains($0))
      }.map { term in
        let fit: Double = fit(of: term, to: choice)
        // The rival verb can also be in a listed phrase, as `added` is for "plain gets a label".
        let hasRival: Bool = (Lexicon.rivals[term.text] ?? []).contains {
          all[choice].contains(Term(text: $0, isNegated: term.isNegated))
        }
        return fit == 0 && hasRival ? -0.5 : fit
      }
    }
    return fits.count == 1 && fits[0].contains { $0 < 0 } && fits[0].allSatisfy { $0 < 0.5 }
  }

  /// Each choice's likeness to a line. A word that only one choice has is worth about 1.
  func scores(for line: String) -> [Double] {
    let clauses: [(terms: [Term], weight: Double)] = Self.clauses(
      Lexicon.respell(Self.tokens(in: line), as: spellings))
    var scores: [Double] = choices.map { _ in 0 }
    var said: Set<Term> = []
    for (terms, weight) in clauses {
      for term in terms where said.insert(term).inserted {
        let fits: [Double] = choices.indices.map { fit(of: term, to: $0) }
        let owners: Double = max(1, fits.filter { $0 > 0 }.reduce(0, +))
        for index in scores.indices {
          scores[index] += weight * self.weight(of: term) * fits[index] / owners
        }
      }
    }
    let typedRuns: Set<[Term]> = Self.runs(in: clauses.flatMap(\.terms))
    // Saying all of one wording counts for more than saying a little of many.
    for index in scores.indices {
      let shares: [Double] = choices[index].map { terms in
        let covered: Double = terms.filter(said.contains).map(weight).reduce(0, +)
        return covered / (terms.map(weight).reduce(0, +) + 0.5)
      }
      scores[index] += 1.5 * (shares.max() ?? 0)
      // The order tells `port 80, target port 8000` from the reverse.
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

  /// Every two and three terms in a row.
  private static func runs(in terms: [Term]) -> Set<[Term]> {
    Set(
      terms.indices.dropLast().flatMap {
        [Array(terms[$0...].prefix(2)), Array(terms[$0...].prefix(3))]
      })
  }

  /// A yes or no counts most. Single Chinese characters, common words and the question's own count little.
  private func weight(of term: Term) -> Double {
    guard term != Self.denial else { return 0.25 }
    let base: Double =
      ["yes", "no"].contains(term.text)
      ? 2 : term.text.hasHan ? 0.4 : Lexicon.ignored.contains(term.text) ? 0.3 : 1
    return asked.contains(term.text) ? base * 0.6 : base
  }

  /// From 1 for a term of the choice's text to below 0 for one that contradicts it.
  private func fit(of term: Term, to index: Int) -> Double {
    let has = { (related: [String]?, isNegated: Bool, terms: Set<Term>) -> Bool in
      (related ?? []).contains { terms.contains(Term(text: $0, isNegated: isNegated)) }
    }
    if stated[index].contains(term) { return 1 }
    if all[index].contains(term) { return 0.8 }
    // In `the kubelet doesn't restart it`, only the verb is negated.
    if all[index].contains(term.opposite) { return Lexicon.isVerb(term.text) ? -0.7 : 0.2 }
    if has(Lexicon.opposites[term.text], !term.isNegated, all[index]) { return 0.7 }
    if has(Lexicon.near[term.text], term.isNegated, stated[index]) { return 0.6 }
    if has(Lexicon.rivals[term.text], false, stated[index]) { return term.isNegated ? 0.2 : -0.5 }
    return has(Lexicon.near[term.text], term.isNegated, all[index]) ? 0.3 : 0
  }

  /// The terms of each clause. The first clause counts most, and a reason least.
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
        clauses.isEmpty
        ? 1
        : clause.link == .because ? 0.4 : clause.link == .comma ? 0.6 : clause.link == .so ? 1.3 : 1
      // Two statements that both start with a denial are a little alike.
      let denial: [Term] = clause.isNegated && clauses.isEmpty ? [Self.denial] : []
      clauses.append((clause.signedTerms + denial, weight))
    }
    return clauses
  }
}
