/// The number that a line gives as its result, among those of its reasoning.
extension Paraphrase {
  var number: String? {
    let clauses: [Clause] = sentence.claims
    guard !sentence.clauses.contains(where: { [.or, .condition, .except].contains($0.link) })
    else { return nil }
    var results: [(place: Int, number: String)] = clauses.indices.compactMap { place in
      result(in: clauses[place]).map { (place, $0) }
    }
    if results.isEmpty, let place = clauses.indices.last(where: { meansZero(clauses[$0]) }),
      place == 0 || clauses[place].link == .so || clauses.allSatisfy(\.numbers.isEmpty)
    {
      results = [(place, "0")]
    }
    guard let (place, number) = results.last, results.allSatisfy({ $0.number == number }) else {
      return nil
    }
    // `2, plus the new one` and `2, but then it is replaced` go on to another result.
    let goesOn: Bool = clauses.dropFirst(place + 1).contains { clause in
      [.then, .but].contains(clause.link) && !clause.isNegated || clause.terms.first == "plus"
        || clause.link == .so && !clause.numbers.isEmpty && !clause.numbers.contains(number)
        || clause.link == .and && clauses[place].link != .so && place + 2 == clauses.count
          && !clause.isNegated && !clause.terms.contains("other")
    }
    let isAddend: Bool =
      place > 0 && clauses[place].link == .and && !clauses[place].terms.contains(where: isAsked)
    return goesOn || isAddend ? nil : number
  }

  /// Writes `=` and `-` between numbers as words, so that a result gets a clause of its own.
  static func spellingArithmetic(_ line: String) -> String {
    let characters: [Character] = Array(line.narrowed)
    let text: String = characters.indices.map { index -> String in
      let character: Character = characters[index]
      let next: Character? = characters[(index + 1)...].first { $0 != " " }
      guard "=≈-+*×/".contains(character), index > 0, next?.isNumber == true else {
        return String(character)
      }
      let previous: Character = characters[index - 1]
      if "=≈".contains(character) { return previous.isASCII && previous.isLetter ? "=" : " so " }
      guard characters[..<index].last(where: { $0 != " " })?.isNumber == true else {
        return String(character)
      }
      return character == "-" ? " minus " : " plus "
    }.joined()
    var words: [String] = Phrase(text).tokens.flatMap(AnswerReader.separatingUnit)
    let operators: [String] = ["plus", "minus", "times", "x", "加", "减", "乘"]
    if let first = words.firstIndex(where: operators.contains),
      let verb = words[first...].lastIndex(where: ["is", "makes", "gives", "是", "得"].contains),
      !words[first..<verb].contains(","), Numeral.leading(words[(verb + 1)...]) != nil
    {
      words[verb] = "so"
    }
    return words.joined(separator: " ")
  }

  /// The only number of a clause that says nothing but what the question asks.
  private func result(in clause: Clause) -> String? {
    guard clause.numbers.count == 1, let number = clause.numbers.first, !clause.isNegated else {
      return clause.terms.contains("half") && asked.contains("percent") && clause.numbers.isEmpty
        && !clause.isNegated && extraTerms(in: clause) == ["half"] ? "50" : nil
    }
    let units: [PhraseList] = Vocabulary.units.filter { unit in
      clause.tokens.indices.dropFirst().contains { index in
        Numeral.leading([clause.tokens[index - 1]]) != nil
          && !unit.lengths(in: clause.tokens, at: index).isEmpty
      }
    }
    let isAskedUnit: Bool = units.allSatisfy { unit in
      reader.askedWords.contains { AnswerReader.asks($0, in: unit) }
        || unit.contains(["%"]) && asked.contains("percent")
        || unit.contains(["byte"]) && asked.contains("mtu")
    }
    guard isAskedUnit else { return nil }
    let unitTerms: [String] = Sentence(
      clause.tokens.filter { token in
        units.contains { $0.contains([token]) } || token.hasHan && "秒钟毫核字节兆".contains(token)
      }.joined(separator: " ")
    ).terms
    let extra: [String] = extraTerms(in: clause).filter { !unitTerms.contains($0) }
    if extra.isEmpty { return number }
    let isRelative: Bool =
      extra.contains { ["more", "fewer", "plus", "minus", "each", "half", "first"].contains($0) }
      || Self.comparisons.occurs(in: clause.tokens)
    let isAlone: Bool = clause.link == .so || sentence.claims.flatMap(\.numbers).count == 1
    guard !isRelative, isAlone,
      number != "1" || extra.allSatisfy({ $0 == "new" }) && isAsked("create")
    else { return nil }
    // A code or a size that the question does not mention is no side remark.
    if number.count > 2, !context.contains(number) { return number }
    let concepts: [String] = extra.filter { Thesaurus.isConcept($0) }
    let isOnTopic: Bool = clause.terms.contains(where: isAsked) || clause.link == .so
    return concepts.allSatisfy { ["new", "old", "same"].contains($0) && isOnTopic }
      && unknownCount(in: clause, isKnown: { !extra.contains($0) }) <= 2 ? number : nil
  }

  /// True for `no pods match` and `不会重启`.
  private func meansZero(_ clause: Clause) -> Bool {
    guard clause.isNegated, clause.numbers.isEmpty, extraTerms(in: clause).isEmpty,
      !clause.tokens.contains("all") || clause.tokens.contains("at")
    else { return false }
    return Vocabulary.zero.occurs(in: clause.tokens)
      || clause.terms.contains { ["restart", "create"].contains($0) }
  }

  /// True for a term of the sentence that asks, unless it is too common to matter.
  private func isAsked(_ term: String) -> Bool {
    asked.contains(term) && !Thesaurus.weak.contains(term)
  }

  /// The terms that say more than the result.
  private func extraTerms(in clause: Clause) -> [String] {
    // Pods that keep running are not those that are created, pending or restarted.
    let countsChange: Bool = ["create", "pending", "restart", "fail"].contains(
      where: asked.contains)
    let allowed: [String] =
      Self.neutral + (countsChange ? [] : ["work", "keep", "start", "back"])
      + (asked.contains("create") ? ["more", "new"] : [])
    return clause.terms.filter { term in
      Numeral.leading([term]) == nil && !allowed.contains(term)
        && (!asked.contains(term) || ["delete", "kill", "each", "fewer"].contains(term))
    }
  }

  private static let neutral: [String] = Vocabulary.words("neutral").flatMap { Sentence($0).terms }

  private static let comparisons: PhraseList = Vocabulary.list("comparisons")
}
