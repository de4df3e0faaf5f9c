import Scoring

/// One choice or several, named by letter, by position or in other words.
extension Paraphrase {
  var choice: Int? {
    var claims: [Clause] = sentence.claims.filter { $0.link != .condition }
    if meanings.named(by: claims.flatMap(\.signedTerms)).isEmpty,
      claims.allSatisfy({ places(in: $0).isEmpty })
    {
      claims = sentence.clauses.filter { $0.link != .condition }
    }
    let given: [Sentence.Term] = claims.flatMap(\.signedTerms)
    let named: [Int] = meanings.named(by: given)
    let stated: [Int] = claims.filter { !$0.isNegated }.flatMap(places(in:))
    guard let index = stated.first ?? named.first,
      !claims.contains(where: { $0.isNegated && places(in: $0).contains(index) })
    else { return nil }
    let meaning: Meaning = meanings[index]
    let isExplained = { (clause: Clause) -> Bool in
      meanings.named(by: clause.signedTerms) == [index]
        || unknownCount(in: clause, isKnown: meaning.has) == 0
          && clause.terms.contains(where: meaning.has)
    }
    for (place, clause) in sentence.clauses.enumerated() where place > 0 {
      let isTurn: Bool = [.but, .then].contains(clause.link) && !clause.isNegated
      guard !isTurn && clause.link != .or || isExplained(clause) else { return nil }
      guard clause.link != .or || isExplained(sentence.clauses[place - 1]) else { return nil }
    }
    guard !claims.contains(where: { $0.link == .except }) else { return nil }
    if !stated.isEmpty {
      let isJudged: Bool = claims.contains { !$0.letters.isEmpty && hasVerdict($0, on: meaning) }
      return stated.allSatisfy { $0 == index } && (named.isEmpty || named.contains(index))
        && !isJudged ? index : nil
    }
    guard named.count == 1, !contradicts(given, meaning), !favorsOther(given, than: [index])
    else { return nil }
    let related: [String] = context + subject.explanation.flatMap { Sentence($0).terms }
    let isKnown = { (term: String) -> Bool in meaning.has(term) || related.contains(term) }
    if reader.rules.readsQualifiers, conflicts(claims, with: index, isKnown: isKnown) { return nil }
    let naming: [Clause] = claims.filter { clause in
      clause.signedTerms.contains {
        meaning.terms.contains($0) && (!$0.isWeak || $0.text == "work")
      }
    }
    let isClear: Bool = naming.allSatisfy { clause in
      // An address or a name such as node-1 that the choice lacks makes it another statement.
      !hasVerdict(clause, on: meaning) && unknownCount(in: clause, isKnown: isKnown) <= 2
        && !clause.terms.contains {
          !isKnown($0) && Int($0) == nil && $0.contains(where: \.isNumber)
        }
    }
    return isClear ? index : nil
  }

  /// The choices that apply, sorted. Every clause has to select or exclude one.
  func selection(among meanings: [Meaning]) -> [Int]? {
    let claims: [Clause] = sentence.claims
    guard !claims.contains(where: { [.or, .condition].contains($0.link) }) else { return nil }
    if claims.contains(where: { $0.link == .except }) { return exceptions(among: meanings) }
    if claims.count == 1, meansAll(claims[0], among: meanings), !claims[0].isNegated {
      return Array(meanings.indices)
    }
    var (chosen, excluded, wasChosen) = ([Int](), [Int](), nil as Bool?)
    for clause in claims {
      guard let (found, isChosen) = verdict(of: clause, among: meanings) else {
        // `The others don't` and `both work` add nothing.
        let isRest: Bool = clause.isNegated == clause.terms.contains("other")
        guard isRest, !chosen.isEmpty, clause.link != .and || clause.isNegated,
          unknownCount(in: clause, isKnown: { asked.contains($0) || $0 == "other" }) == 0,
          !clause.terms.contains(where: { term in meanings.contains { $0.has(term) } })
        else { return nil }
        continue
      }
      // In `A and B don't work`, the negation may cover both.
      if clause.link == .and, wasChosen ?? isChosen != isChosen { return nil }
      if clause.link == .but, isChosen, wasChosen == true { return nil }
      if isChosen { chosen += found } else { excluded += found }
      wasChosen = isChosen
    }
    guard !chosen.isEmpty, !chosen.contains(where: excluded.contains),
      !favorsOther(claims.filter { !$0.isNegated }.flatMap(\.signedTerms), than: chosen + excluded)
    else { return nil }
    return meanings.indices.filter(chosen.contains)
  }

  /// The names in a list, sorted.
  var names: [String]? {
    let known: [String] = Set(reader.candidates.flatMap { Phrase($0).words })
      .sorted { $0.precedes($1) }
    return selection(among: Meaning.all(known.map { [$0] }))?.map { known[$0] }
  }

  /// The choices that a clause gives by letter or by position: `b`, `the first two`, `第三个`.
  func places(in clause: Clause) -> [Int] {
    let count: Int = meanings.count
    guard clause.letters.isEmpty else {
      return clause.letters.compactMap(reader.letters.firstIndex)
    }
    let terms: [String] = clause.terms.filter { Int($0) == nil && $0 != "all" && $0 != "work" }
    let numbers: [Int] = clause.numbers.compactMap { Int($0) }
    guard count > 0, numbers.allSatisfy((1...count).contains) else { return [] }
    if reader.form == .choices, terms.count == 1, numbers.count == 1 {
      if ["first", "front"].contains(terms[0]) { return Array(0..<numbers[0]) }
      if ["last", "behind"].contains(terms[0]) { return Array(count - numbers[0]..<count) }
    }
    if reader.form == .choices, terms.isEmpty, clause.terms.count == numbers.count,
      !meanings.contains(where: { $0.terms.contains { Int($0.text) != nil } })
    {
      return numbers.map { $0 - 1 }
    }
    let found: [Int] = terms.compactMap { term in
      term == "last" ? count - 1 : Self.ordinals.firstIndex(of: term)
    }
    let isDescription: Bool = clause.terms.contains("work") && reader.form == .choice
    return found.count == terms.count && numbers.isEmpty && found.allSatisfy { $0 < count }
      && !isDescription && !terms.contains { term in meanings.contains { $0.has(term) } }
      ? found : []
  }

  /// The choices that a clause names, and whether it selects or excludes them.
  private func verdict(of clause: Clause, among meanings: [Meaning]) -> ([Int], Bool)? {
    var (found, isChosen) = (meanings.named(by: clause.signedTerms), true)
    let stated: [Int] = places(in: clause)
    if !stated.isEmpty {
      guard found.allSatisfy(stated.contains) else { return nil }
      (found, isChosen) = (stated, !clause.isNegated)
    } else if found.isEmpty {
      (found, isChosen) = (meanings.named(by: clause.signedTerms.map(\.opposite)), false)
    }
    let isOwn = { [found] (term: String) -> Bool in found.contains { meanings[$0].has(term) } }
    // Two choices in one clause need a term of their own each.
    let isDistinct: Bool = found.allSatisfy { index in
      clause.terms.contains { term in found.filter { meanings[$0].has(term) } == [index] }
    }
    guard !found.isEmpty, !stated.isEmpty || isDistinct,
      unknownCount(in: clause, isKnown: { isOwn($0) || context.contains($0) }) <= 2
    else { return nil }
    let asked: [String] = predicate
    let reversals: [String] =
      Thesaurus.verdicts + (asked.contains("delete") ? ["keep", "work"] : [])
    guard
      clause.terms.contains(where: { reversals.contains($0) && !isOwn($0) && !asked.contains($0) })
    else { return (found, isChosen) }
    let isPlain: Bool = !clause.isNegated && isChosen && !clause.terms.contains("change")
    return isPlain ? (found, false) : nil
  }

  /// `Everything except the kernel` and `除了 ping 都不行`.
  private func exceptions(among meanings: [Meaning]) -> [Int]? {
    var (found, isOnly, hasAll) = ([Int](), false, false)
    for (place, clause) in sentence.claims.enumerated() {
      if clause.link != .except, meansAll(clause, among: meanings) {
        (isOnly, hasAll) = (clause.isNegated, true)
      } else if clause.link == .except || clause.link == .and && !found.isEmpty, !clause.isNegated,
        let (named, isChosen) = verdict(of: clause, among: meanings), isChosen
      {
        found += named
        hasAll = hasAll || place == 0 && sentence.claims.allSatisfy { $0.link != .comma }
      } else {
        return nil
      }
    }
    let rest: [Int] = meanings.indices.filter { found.contains($0) == isOnly }
    return hasAll && !rest.isEmpty ? rest : nil
  }

  private func meansAll(_ clause: Clause, among meanings: [Meaning]) -> Bool {
    clause.terms.contains("all") && clause.letters.isEmpty
      && clause.numbers.allSatisfy { $0 == String(meanings.count) }
      && meanings.named(by: clause.signedTerms).isEmpty
      && clause.terms.allSatisfy { term in
        ["all", "other", "work"].contains(term) || asked.contains(term) || Int(term) != nil
      }
  }

  private func hasVerdict(_ clause: Clause, on meaning: Meaning) -> Bool {
    clause.terms.contains { term in
      Thesaurus.verdicts.contains(term) && !meaning.has(term) && !asked.contains(term)
    }
  }

  /// True when the line negates a term that sets the choice apart, or affirms one that it negates.
  private func contradicts(_ given: [Sentence.Term], _ meaning: Meaning) -> Bool {
    given.contains { term in
      !term.isWeak && !meaning.terms.contains(term) && meaning.terms.contains(term.opposite)
        && !given.contains(term.opposite) && !context.contains(term.text)
    }
  }

  /// True when the line has a term that only other choices explain.
  private func favorsOther(_ given: [Sentence.Term], than named: [Int]) -> Bool {
    guard !meanings.isEmpty else { return false }
    return given.contains { term in
      !term.isWeak && !context.contains(term.text)
        && !named.contains { meanings[$0].has(term.text) }
        && meanings.contains { $0.terms.contains(term) }
    }
  }
}
