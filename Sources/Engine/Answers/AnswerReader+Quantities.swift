/// Reads numbers that come with a unit or with a calculation.
extension AnswerReader {
  private struct Unit {
    let dimension: Substring
    /// The size in the smallest unit of the dimension.
    let size: Double
    let names: PhraseList
  }

  /// The answer in a line that has only a number and its unit: the letter of the choice that states
  /// it, or the number converted to the unit that the question asks for.
  func quantity(in text: String) -> String? {
    let words: [String] = Phrase(tokens: Gist.verbatim(text).flatMap(Self.separatingUnit))
      .removing(Self.approximations).words
    if form == .choice { return letter(stating: words) }
    if form == .number, let number = bareNumber(in: words) { return number }
    guard form == .number, let (number, length) = Numeral.leading(words[...]),
      let value = Double(number),
      let askedUnit = Self.units.first(where: { unit in
        askedWords.contains { Self.asks($0, in: unit.names) }
      }),
      let typedUnit = Self.units.first(where: {
        $0.dimension == askedUnit.dimension
          && $0.names.contains(words.dropFirst(length).filter { $0 != "个" })
      })
    else { return nil }
    let thousandths: Double = (value * typedUnit.size / askedUnit.size * 1_000).rounded()
    return abs(thousandths) < 1e15 ? Numeral.leading([String(thousandths / 1_000)])?.number : nil
  }

  /// The number in `a 503`, or in `1450 bytes` where the question asks for an MTU.
  private func bareNumber(in words: [String]) -> String? {
    let rest: Phrase = Self.impliedUnits.filter { askedWords.contains(where: $0.subjects.occurs) }
      .reduce(Phrase(tokens: words)) { $0.removing($1.names) }
    return Numeral.leading(rest.words[...]).flatMap {
      $0.length == rest.words.count ? $0.number : nil
    }
  }

  /// The letter of the only choice that states this quantity without qualifying it.
  private func letter(stating words: [String]) -> String? {
    let count: String? = AnswerReader(.number).number(in: Phrase(tokens: words))
    guard let count, Self.polarity(of: words) == nil else { return nil }
    let isBare: Bool =
      Phrase(tokens: words).removing(Vocabulary.zero).isEmpty
      || Gist(words.joined(separator: " ")).words == [count]
    if isBare,
      let letter = onlyLetter(where: {
        choices[$0].clauses.first.flatMap(AnswerReader(.number).number(in:)) == count
      })
    {
      return letter
    }
    // A small number could also be the position of a choice.
    if isBare, Int(count) ?? .max <= letters.count { return nil }
    let typed: [String] = Gist(words.joined(separator: " ")).words
    let gists: [[String]] = wordings.map { Gist($0).words }
    let stating: [Int] = gists.indices.filter { !typed.isEmpty && gists[$0].contains(typed) }
    guard stating.count == 1,
      gists[stating[0]].filter(Gist.isEssential).allSatisfy([count, "after"].contains)
    else { return nil }
    return letters[stating[0]]
  }

  /// True if the phrase's number measures what the question asks for. It is false for `3 are left`
  /// if the question counts those that are removed, and for a number in a different unit.
  func isCount(_ phrase: Phrase) -> Bool {
    let claim: [String] = phrase.wordsBeforeReason
    let asked: [[String]] = askedWords
    let lastClauses: [[String]] = askingSentences.compactMap { Phrase($0).clauses.last?.words }
    if Self.remainders.occurs(in: claim), lastClauses.contains(where: Self.changes.occurs),
      !asked.contains(where: Self.remainders.occurs)
    {
      return false
    }
    if Self.changes.occurs(in: claim), !lastClauses.contains(where: Self.changes.occurs) {
      return false
    }
    let words: [String] = claim.flatMap(Self.separatingUnit).filter { $0 != "个" }
    let askedUnits: [Unit] = Self.units.filter { unit in
      asked.contains { Self.asks($0, in: unit.names) }
    }
    return askedUnits.isEmpty
      || !words.indices.dropFirst().contains { index in
        let occursHere = { (unit: Unit) -> Bool in !unit.names.lengths(in: words, at: index).isEmpty
        }
        return Numeral.leading([words[index - 1]]) != nil && Self.units.contains(where: occursHere)
          && !askedUnits.contains(where: occursHere)
      }
  }

  /// The result of a calculation, as in `1500-50=1450` or `two hops, so 62`.
  func conclusion(in text: String) -> String? {
    let tokens: [String] = Phrase(text.narrowed.replacing("=", with: " = ")).tokens
    guard !Self.doubts.occurs(in: tokens), !Self.conditions.occurs(in: tokens),
      let start = tokens.indices.last(where: {
        !Self.conclusions.lengths(in: tokens, at: $0).isEmpty
      }),
      let length = Self.conclusions.lengths(in: tokens, at: start).max(),
      // `replicas=3` is not a sum.
      tokens[start] != "=" || tokens[..<start].joined().count(where: \.isNumber) > 1
    else { return nil }
    let result = Phrase(tokens: tokens[(start + length)...])
    return isCount(result) ? number(in: result) : nil
  }

  /// Words that show that a line gives several answers, or none.
  static let doubts: PhraseList = Vocabulary.list("doubts")
  private static let conditions: PhraseList = Vocabulary.list("link condition")
  private static let conclusions: PhraseList = Gist.list("conclusions")
  private static let approximations: PhraseList = Gist.list("approximations")
  private static let remainders: PhraseList = Gist.list("remainders")
  static let changes: PhraseList = Gist.list("changes")

  private static let impliedUnits: [(subjects: PhraseList, names: PhraseList)] =
    Gist.table["implied units"].map { $0.split(separator: "=").map { PhraseList(String($0)) } }.map
  { ($0[0], $0[1]) }

  private static let units: [Unit] = Gist.table["units"].map { row in
    let fields: [Substring] = row.split(separator: " ", maxSplits: 2)
    return Unit(
      dimension: fields[0], size: Double(fields[1]) ?? 1, names: PhraseList(String(fields[2])))
  }
}
