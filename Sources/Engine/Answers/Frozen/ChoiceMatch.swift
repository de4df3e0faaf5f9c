/// Compares a line with every choice, term by term. It does not know which choice is right.
///
/// A line names a choice when some of its terms set that choice apart, none contradicts it, and
/// the choice or the question explains nearly all of the others.
struct ChoiceMatch {
  typealias Clause = Sentence.Clause
  typealias Term = Sentence.Term

  private let options: [Option]
  private let sentence: Sentence
  private var claims: [Clause]
  /// The terms of the whole question, and of the sentence that asks.
  private let context: [String]
  private let asked: [String]
  private let isPolar: Bool

  init(_ line: String, reader: AnswerReader) {
    let parse = { (text: String) in Sentence(tokens: Lexicon.tokens(in: text), isDetailed: true) }
    let texts: [[String]] = reader.wordings.prefix(reader.letters.count).enumerated().map {
      [$1] + (reader.subject?.choices ?? reader.translations).dropFirst($0).prefix(1).joined()
    }
    let known: [String] = (texts.joined() + reader.prompts).flatMap(Lexicon.tokens)
    context = reader.prompts.flatMap { parse($0).terms }
    asked = reader.askingSentences.flatMap { parse($0).terms }
    let tokens: [String] = Lexicon.respell(Lexicon.tokens(in: line), as: known)
    var polar: AnswerReader = reader
    if !reader.hasYesOrNoChoices { polar.wordings = texts.map { $0.count > 1 ? $0[1] : $0[0] } }
    isPolar = polar.hasYesOrNoChoices
    let (reply, sentence) = Option.parse(tokens, for: polar)
    (self.sentence, claims) = (sentence, reply + sentence.claims)
    let isTimed: Bool = sentence.terms.contains(where: (Lexicon.times + ["wait"]).contains)
    // `Web works, but kubectl doesn't`.
    let isElided: Bool = claims.count == 2 && claims[1].isNegated && claims[1].terms.count == 1
    if isElided, claims[0].terms.contains("work") { claims[1].terms.append("work") }
    let isSaid = { [claims] (part: Clause) -> Bool in
      !part.terms.isEmpty
        && claims.contains { part.signedTerms.allSatisfy($0.signedTerms.contains) }
    }
    options = texts.map { texts in
      let others: [String] = Lexicon.paraphrases(of: texts, in: reader.prompts)
      return Option(texts + others.filter { parse($0).claims.allSatisfy(isSaid) }, isTimed: isTimed)
    }
    // To "what happens?", `nothing` means that nothing changes.
    let hasNone: Bool = options.flatMap(\.terms).contains { $0.text == "none" }
    let asksOutcome: Bool = !hasNone && reader.askedWords.contains(where: Lexicon.outcomes.occurs)
    if asksOutcome, claims.first?.terms == ["none"] { claims[0].terms.append("change") }
    if reply.isEmpty { readEcho() }
  }

  /// `It won't` and `they take effect` repeat the question as a statement.
  private mutating func readEcho() {
    guard let first = claims.first, first.negations < 2 else { return }
    let usual: [String] = asked.contains(where: Lexicon.successes.contains) ? Lexicon.successes : []
    let added = first.terms.filter { !(asked + Lexicon.ignored + usual + ["keep"]).contains($0) }
    let isOpposite: Bool = added == ["fail"] && !usual.isEmpty
    let isReply: Bool = first.terms.contains { first.isNegated || Lexicon.isVerb($0) }
    if isPolar, isReply, added.isEmpty || isOpposite {
      claims[0] = Clause(terms: [first.isNegated != isOpposite ? "no" : "yes"])
    } else if !isPolar, added.isEmpty, first.isNegated, !first.terms.contains(where: Lexicon.isNoun)
    {
      claims[0].terms.append("none")
    }
  }

  /// The choice that the line names.
  var choice: Int? { isInDoubt ? nil : named ?? concluded ?? explained }

  /// The choice that the end of the line names, after a reason: `the name changed, so it restarts`.
  private var concluded: Int? {
    guard let turn = claims.lastIndex(where: { $0.link == .so }), turn > 0 else { return nil }
    var (reason, rest) = (self, self)
    (reason.claims, rest.claims) = (Array(claims[..<turn]), Array(claims[turn...]))
    return rest.named.flatMap { reason.named ?? $0 == $0 ? $0 : nil }
  }

  /// The choice that one side of a comma names, where the other side only gives a reason.
  private var explained: Int? {
    guard (2...4).contains(claims.count) else { return nil }
    var found: [Int] = []
    for turn in 1..<claims.count where [.comma, .so].contains(claims[turn].link) {
      var (head, tail) = (self, self)
      (head.claims, tail.claims) = (Array(claims[..<turn]), Array(claims[turn...]))
      tail.readEcho()
      // Chinese puts the reason first, so an unread end is probably the answer itself.
      let mayLead: Bool = !tail.claims.contains { $0.link != .comma || $0.tokens.joined().hasHan }
      found += [tail.named(given: head), mayLead ? head.named(given: tail) : nil].compactMap { $0 }
    }
    return found.allSatisfy { $0 == found[0] } ? found.first : nil
  }

  /// The named choice, if the reason is about something and states no outcome of its own.
  private func named(given reason: ChoiceMatch) -> Int? {
    guard let index = named, !reason.contradicts(index), !isPart(of: index) else { return nil }
    let isReason: Bool = reason.claims.allSatisfy { clause in
      let others: [Term] = clause.signedTerms.filter { options[index].support(for: $0) == 0 }
      let isOutcome: Bool = others.contains { term in
        !term.isNegated && Lexicon.isVerb(term.text) && Lexicon.decisive.contains(term.text)
          || !term.isMinor && options.contains { $0.support(for: term) == 2 }
            && (Lexicon.isVerb(term.text) || !context.contains(term.text) || clause.terms.count < 3)
      }
      return !isOutcome && clause.terms.contains(where: Lexicon.isNoun)
        && clause.signedTerms.count { !$0.isMinor } > 1
    }
    return isReason && (reason.named ?? reason.nearest ?? index) == index ? index : nil
  }

  private var named: Int? {
    let fitting: [Int] = options.indices.filter { !contradicts($0) && fits($0) }
    // A choice that the line says all of rules out the longer ones.
    let covered: [Int] = fitting.filter { options[$0].isCovered(by: terms) }
    return (best(of: fitting) ?? bestCovered(of: fitting))
      .flatMap { isEnough(for: $0) && (covered.isEmpty || covered.contains($0)) ? $0 : nil }
  }

  /// True when the line has just the terms of one of a choice's wordings.
  func restates(_ index: Int) -> Bool {
    options[index].versions.contains { $0.flatMap(\.signedTerms) == terms }
  }

  /// The choice that shares the most with the line, unless the line contradicts it.
  var nearest: Int? {
    guard claims.allSatisfy({ $0.letters.isEmpty && $0.negations < 2 }) else { return nil }
    return best(of: options.indices.filter { !contradicts($0) && weight(evidence(for: $0)) > 1 })
  }

  /// True when the line names only a part of a choice, or takes a part of it back.
  func isPart(of index: Int) -> Bool {
    let (option, first) = (options[index], claims.first ?? Clause())
    let isWhole = { (term: Term) in !term.isNegated && ["all", "both"].contains(term.text) }
    let isTakenBack: Bool = claims.dropFirst().contains { clause in
      // `All three, not preview`, `web fails, but api is up` for "Both fail", `no, a pod replies`.
      let isLeftOut: Bool = clause.isNegated && clause.terms.allSatisfy(Lexicon.isNoun)
      let isContrast: Bool = clause.link == .but && !terms.contains(where: isWhole)
      if option.terms.contains(where: isWhole) { return isLeftOut || isContrast }
      let isYes = !clause.isNegated && clause.terms.contains(where: Lexicon.successes.contains)
      return first.terms == ["no"] && isYes && clause.terms.allSatisfy((asked + ["pod"]).contains)
    }
    // `One is rejected`, where the question is about two.
    let isOne: Bool = first.tokens.first == "one" || first.tokens.contains(["one", "of"])
    let hasCount: Bool = option.terms.contains { Int($0.text) != nil }
    return isTakenBack || isOne && asked.contains("2") && !hasCount
      || !evidence(for: index).isEmpty && !option.hasEveryPart(in: terms, ofStatements: false)
  }

  private var terms: [Term] { claims.flatMap(\.signedTerms) }

  /// True when the line asks, hedges between answers, or withdraws what it said.
  private var isInDoubt: Bool {
    let hasOr: Bool = options.contains { $0.versions.joined().contains { $0.link == .or } }
    return Paraphrase.retractions.occurs(in: Array(sentence.clauses.flatMap(\.tokens).dropFirst(2)))
      || (claims + sentence.clauses.dropFirst()).contains { $0.isNegated && $0.terms.isEmpty }
      || Vocabulary.rejections.occurs(in: Array(sentence.clauses.flatMap(\.tokens).suffix(4)))
        && !options.contains { $0.asides.contains("wrong") }
      || claims.contains { clause in
        clause.negations > 1 || !clause.letters.isEmpty || clause.terms.contains("doubt")
          || [.condition, .except].contains(clause.link) || clause.link == .or && !hasOr
      }
  }

  /// The terms that a choice supports and at least one other choice does not.
  private func evidence(for index: Int) -> [Term] {
    terms.filter { term in
      let support: Int = options[index].support(for: term)
      return support > 0 && options.contains { $0.support(for: term) < support }
    }
  }

  /// Two for each word. A Chinese character that no table knows is half a word.
  private func weight(_ terms: [Term]) -> Int { terms.reduce(0) { $0 + ($1.text.hasHan ? 1 : 2) } }

  private func best(of indices: [Int]) -> Int? {
    let scores: [Int] = indices.map { index in
      terms.reduce(0) { $0 + options[index].support(for: $1) * ($1.isMinor ? 1 : 3) }
    }
    let winners: [Int] = indices.indices.filter { scores[$0] == scores.max() }
    return winners.count == 1 ? indices[winners[0]] : nil
  }

  /// `The node` names "the node's address" rather than "the address of the node's bridge".
  private func bestCovered(of indices: [Int]) -> Int? {
    let covered: [Int] = indices.filter { index in
      indices.allSatisfy { options[index].isCovered(by: terms, or: options[$0].terms) }
    }
    return covered.count == 1 && terms.contains(where: options[covered[0]].terms.contains)
      ? covered[0] : nil
  }

  private func contradicts(_ index: Int) -> Bool {
    claims.contains { options[index].isContradicted(by: $0) }
      || options[index].isReordered(by: claims)
  }

  /// True when the terms that the choice lacks are few, and none could change the answer.
  private func fits(_ index: Int) -> Bool {
    let option: Option = options[index]
    let isList: Bool =
      claims.contains { $0.link == .and }
      || claims.count > 1 && !terms.contains { Lexicon.isVerb($0.text) }
    var extra: [Term] = []
    for (place, clause) in claims.enumerated() {
      // `No, the address is virtual` and `no route, so 404` give a reason without `because`.
      let isAside: Bool = place > 0 && clause.link == .comma && option.isLed(by: claims[0])
      let isCause: Bool = claims.dropFirst(place + 1).contains { $0.link == .so }
      let isReason = isCause || isAside && !clause.terms.allSatisfy((asked + ["work"]).contains)
      let isNew: Bool = !options.flatMap(\.terms).contains(where: clause.signedTerms.contains)
      if isReason, isNew, option.terms.map(\.text).allSatisfy({ $0 == "no" }) { continue }
      let isRelevant = clause.signedTerms.contains { $0.text != "1" && option.support(for: $0) > 0 }
      // `Not deleted` rules out another choice.
      let excludes: Bool = clause.isNegated && options.contains { $0.isContradicted(by: clause) }
      if excludes, !isRelevant, !option.isCollective || claims[0].isNegated { continue }
      for term in clause.signedTerms where option.support(for: term) == 0 {
        let (text, isForeign) = (term.text, options.contains { $0.support(for: term) == 2 })
        // `Web and api` is not "Only api".
        let adds = term.isNegated ? text != "none" || isForeign : isList && Lexicon.isNoun(text)
        if adds, !isRelevant, !isReason || option.isCollective { return false }
        if Lexicon.ignored.contains(text) || option.asides.contains(text) { continue }
        let isTopic: Bool = context.contains(text) && !Lexicon.isVerb(text)
        if asked.contains(text) ? isTopic || !isForeign : isTopic && !isForeign { continue }
        if Lexicon.decisive.contains(text) || text.contains(where: "0123456789".contains) {
          return false
        }
        if isForeign, !isTopic, !text.hasHan, text != "keep", text != "new" { return false }
        if isForeign || !isReason && !Lexicon.harmless.contains(text) { extra.append(term) }
      }
    }
    let shared: [Term] = terms.filter { option.support(for: $0) > 0 }
    // A verb alone allows no other noun: `the taint is deleted` is not "it is deleted".
    let isVerbOnly: Bool = shared.allSatisfy {
      Lexicon.isVerb($0.text) || $0.isMinor
    }
    let hasOtherNoun: Bool = extra.map(\.text).contains {
      Lexicon.isThing($0) || !Lexicon.isConcept($0) && !option.isCovered(by: terms)
    }
    return !shared.isEmpty && !(isVerbOnly && hasOtherNoun)
      && weight(extra) <= min(weight(shared), 4)
  }

  /// True when the line says enough of the choice, and not only words of the question.
  private func isEnough(for index: Int) -> Bool {
    let (option, found) = (options[index], evidence(for: index))
    let isShared: Bool = options.indices.contains { other in
      other != index && options[other].isCollective
        && terms.contains { Lexicon.isVerb($0.text) && options[other].support(for: $0) > 0 }
    }
    guard option.hasEveryPart(in: terms, ofStatements: isShared) else { return false }
    // `It isn't deleted` leaves open what happens instead.
    let denials = found.filter {
      $0.isNegated && $0.text != "change" && option.support(for: $0) < 2
    }
    if !found.isEmpty, denials == found, options.indices.count(where: { !contradicts($0) }) > 1 {
      return false
    }
    // `The pod` is an answer where the choices are things.
    let isThing: Bool =
      !option.terms.contains { Lexicon.isVerb($0.text) } || sentence.terms == ["1"]
    let telling: [Term] = found.filter { $0.isMinor || asked.contains($0.text) ? isThing : true }
    return weight(telling) > 1 || weight(found) > 2 || option.isCovered(by: terms)
  }
}
