/// A known word within a sentence, or in another spelling.
extension Paraphrase {
  var word: String? {
    let clauses: [Clause] = sentence.claims
    guard !sentence.clauses.contains(where: { [.or, .condition, .except].contains($0.link) })
    else { return nil }
    let related: [String] = context + subject.explanation.flatMap { Sentence($0).terms }
    var found: [String] = []
    for clause in clauses where !clause.isNegated {
      let named: [(word: String, terms: [String])] = candidates(in: clause)
      if named.isEmpty {
        guard found.isEmpty || ![.but, .then].contains(clause.link) else { return nil }
        continue
      }
      let own: [String] = named.flatMap(\.terms)
      let isKnown = { (term: String) -> Bool in
        own.contains(term) || related.contains(term) || Self.harmless.contains(term)
      }
      // An address or a path is hardly mentioned in passing.
      let isDistinctive: Bool = named.allSatisfy { $0.word.contains { "./-".contains($0) } }
      let last: Int = clause.terms.lastIndex(where: own.contains) ?? 0
      guard unknownCount(in: clause, isKnown: isKnown) <= (isDistinctive ? 2 : 0),
        !clause.terms[last...].contains(where: { Thesaurus.verdicts.contains($0) })
      else { return nil }
      found += named.map(\.word)
    }
    let isRight: [Bool] = found.map(subject.equivalents.map(AnswerReader.literal).contains)
    let isDenied: Bool = clauses.filter(\.isNegated).flatMap(candidates(in:))
      .contains { found.contains($0.word) }
    return isRight.allSatisfy { $0 == isRight.first } && !isDenied ? found.first : nil
  }

  /// The known answers in a clause, with the terms that give each.
  private func candidates(in clause: Clause) -> [(word: String, terms: [String])] {
    let found: [(word: String, terms: [String])] = reader.candidates.compactMap { candidate in
      let word: String = AnswerReader.literal(candidate)
      let terms: [String] = Sentence(word).terms
      if !terms.isEmpty, terms.allSatisfy(clause.terms.contains) { return (word, terms) }
      for start in clause.tokens.indices {
        for end in start..<min(start + 3, clause.tokens.count)
        where AnswerReader.isSpelling(clause.tokens[start...end].joined(), of: word) {
          return (word, Sentence(clause.tokens[start...end].joined(separator: " ")).terms)
        }
      }
      return nil
    }
    return found.filter { one in
      !found.contains { Set(one.terms).isStrictSubset(of: $0.terms) }
    }
  }

  private static let harmless: [String] = Sentence(
    "value, name, field, status, phase, label, key, class, device, interface, default, back, 网卡, 接口"
  ).terms
}
