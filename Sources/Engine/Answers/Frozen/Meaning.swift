/// What a choice says, as terms, and the sets of terms that are enough to name it.
struct Meaning {
  typealias Term = Sentence.Term

  /// Every term of the choice's texts and synonyms.
  let terms: [Term]
  /// The terms of each text and each synonym.
  private let cues: [[Term]]
  /// For each text, the terms that no other choice has.
  private let keys: [[Term]]

  /// - Parameter texts: each choice's text in each language.
  static func all(_ texts: [[String]], synonyms: [[String]] = []) -> [Meaning] {
    let parse = { (text: String) -> [Term] in Sentence(text).clauses.flatMap(\.signedTerms) }
    let parsed: [[[Term]]] = texts.map { $0.map(parse) }
    return parsed.indices.map { index in
      let others: [Term] = parsed.indices.filter { $0 != index }.flatMap { parsed[$0].joined() }
      let cues: [[Term]] = parsed[index] + (synonyms.dropFirst(index).first ?? []).map(parse)
      return Meaning(
        terms: Array(cues.joined()), cues: cues.filter { !$0.isEmpty },
        keys: parsed[index].map { $0.filter { !others.contains($0) && !$0.isWeak } })
    }
  }

  func has(_ text: String) -> Bool { terms.contains { $0.text == text } }

  /// True when the terms include a whole cue, or most of what sets a text apart.
  func isNamed(by given: [Term]) -> Bool {
    cues.contains { $0.allSatisfy(given.contains) }
      || keys.contains { $0.count(where: given.contains) * 2 > $0.count }
  }
}

extension Sentence.Term {
  var isWeak: Bool { Thesaurus.weak.contains(text) }
  var isMinor: Bool { Lexicon.ignored.contains(text) }
}

extension [Meaning] {
  /// The choices that the terms name, without those that another one explains better.
  func named(by given: [Sentence.Term]) -> [Int] {
    let found: [Int] = indices.filter { self[$0].isNamed(by: given) }
    let evidence: [Set<Sentence.Term>] = map { Set(given.filter($0.terms.contains)) }
    return found.filter { index in
      !found.contains { evidence[index].isStrictSubset(of: evidence[$0]) }
    }
  }

  /// The choices that share the most with the terms. A term counts less the more choices have it.
  func closest(to given: [String]) -> [Int] {
    let scores: [Int] = map { meaning in
      given.filter(meaning.has).reduce(0) { sum, term in
        sum + (Thesaurus.weak.contains(term) ? 210 : 840) / count { $0.has(term) }
      }
    }
    return indices.filter { scores[$0] > 0 && scores[$0] == scores.max() }
  }
}
