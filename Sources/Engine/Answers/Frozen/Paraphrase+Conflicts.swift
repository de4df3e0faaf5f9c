import Scoring

/// What the rest of a line says against the choice that some of its terms name.
extension Paraphrase {
  /// The terms of the part of the question that asks: `what exists`, without `after helm uninstall`.
  var predicate: [String] {
    guard reader.rules.readsQualifiers else { return asked }
    let terms: [String] = reader.askingSentences.flatMap { text in
      Phrase(text).tokens.split { $0 == "," || Self.subordinators.contains($0) }
        .filter { Vocabulary.questions.occurs(in: Array($0)) }
        .flatMap { Sentence($0.joined(separator: " ")).terms }
    }
    return terms.isEmpty ? asked : terms
  }

  /// True when a clause contradicts the choice, or has one of its terms in a statement about something else.
  func conflicts(_ claims: [Clause], with index: Int, isKnown: (String) -> Bool) -> Bool {
    let meaning: Meaning = meanings[index]
    let stated: [Sentence.Term] = subject.choices[index].flatMap {
      Sentence($0).clauses.flatMap(\.signedTerms)
    }
    let evidence: [Sentence.Term] = claims.flatMap(\.signedTerms).filter {
      !$0.isWeak && meaning.terms.contains($0)
    }
    return claims.contains { clause in
      let terms: [Sentence.Term] = clause.signedTerms
      if isAboutOther(clause, stated, meaning) { return true }
      guard terms.contains(where: evidence.contains) else { return denies(clause, stated, meaning) }
      let unknown: Int = unknownCount(in: clause) { isKnown($0) || Self.remedies.contains($0) }
      // `It has a request` and `HTTP requests` are not `no CPU request`.
      if !clause.isNegated, evidence.allSatisfy({ !stated.contains($0) }),
        evidence.contains(where: { stated.contains($0.opposite) })
      {
        return unknown > 0 || Self.possession.occurs(in: clause.tokens)
      }
      guard Set(evidence).count == 1, let keyword = evidence.first?.text else { return false }
      // `The Service is deleted`, where the question mentions none.
      let hasOtherSubject: Bool = clause.terms.prefix { $0 != keyword }.contains {
        !isKnown($0) && Thesaurus.isThing($0)
      }
      return unknown > 1
        || hasOtherSubject && Thesaurus.isConcept(keyword) && !Thesaurus.isThing(keyword)
    }
  }

  /// True for `the label stays`, where the choice says that of the pod.
  func isAboutOther(than index: Int) -> Bool {
    let (meaning, claims) = (meanings[index], sentence.claims.filter { !$0.tokens.contains("oom") })
    return isAmbiguousPosition || claims.contains { isAboutOther($0, meaning.terms, meaning) }
  }

  /// True when the clause has the choice's verb, but another actor, subject, object or place.
  private func isAboutOther(_ clause: Clause, _ stated: [Sentence.Term], _ meaning: Meaning) -> Bool
  {
    let isNoun = { (term: String) -> Bool in term == "pod" || Thesaurus.isThing(term) }
    let verbs: [String] = clause.signedTerms.filter(meaning.terms.contains).map(\.text)
      .filter { Thesaurus.isConcept($0) && !isNoun($0) }
    guard !clause.isNegated, let verb = verbs.first else { return false }
    let actors: [String] = clause.terms.filter(Self.components.contains)
    if stated.contains(where: { Self.components.contains($0.text) }), !actors.isEmpty,
      !actors.contains(where: { meaning.has($0) || context.contains($0) })
    {
      return true
    }
    guard verb == "same" || reader.askedWords.contains(where: Self.outcomes.occurs) else {
      return false
    }
    let isElsewhere: Bool = ["other", "different"].contains {
      verb != "create" && clause.terms.contains($0) && !meaning.has($0)
    }
    if isElsewhere || Self.manually.occurs(in: clause.tokens) { return true }
    // A question is about the first noun that it mentions, and about those in the part that asks.
    let topics: [String] =
      predicate
      + reader.prompts.prefix(1).compactMap {
        Sentence($0).terms.first { isNoun($0) || !Thesaurus.isConcept($0) && !$0.hasHan }
      }
    let isOwn = { (term: String) -> Bool in meaning.has(term) || topics.contains(term) }
    let others: [String] = context.filter { isNoun($0) && !isOwn($0) }
    // `The controller recreates the pods`, where the question is about their EndpointSlice.
    if clause.terms.dropLast().last == verb, clause.terms.suffix(1).allSatisfy(others.contains) {
      return !Self.prepositions.occurs(in: clause.tokens)
    }
    return verb != "same" && !Self.references.occurs(in: clause.tokens)
      && !clause.terms.contains { isOwn($0) && (isNoun($0) || !Thesaurus.isConcept($0)) }
      && clause.terms.prefix { $0 != verb }.contains(where: others.contains)
  }

  /// True for `but not its pods` and `the pods stay`, where the choice says that they are deleted.
  private func denies(_ clause: Clause, _ stated: [Sentence.Term], _ meaning: Meaning) -> Bool {
    let terms: [Sentence.Term] = clause.signedTerms
    if clause.isNegated {
      return !terms.isEmpty
        && terms.allSatisfy { stated.contains($0.opposite) && !meaning.terms.contains($0) }
    }
    guard !clause.terms.contains(where: ["first", "other", "old"].contains) else { return false }
    let pairs = Vocabulary.words("opposites").map { $0.split(separator: " ").map(String.init) }
    return pairs.flatMap { [($0[0], $0[1]), ($0[1], $0[0])] }.contains { said, meant in
      clause.terms.contains(said) && !meaning.has(said)
        && stated.contains(Sentence.Term(text: meant, isNegated: false))
    }
  }

  /// Verbs that turn a missing thing into its fix, as in `add a request`.
  private static let remedies: [String] = ["add", "apply", "install"]
  private static let components: [String] =
    Sentence("API server, kubelet, scheduler, controller, kube-proxy, etcd").terms
  private static let outcomes = PhraseList("what happens|会怎样|发生什么")
  private static let manually: PhraseList = Vocabulary.list("manually")
  /// Words after which a noun need not be the subject: `the taint evicts it`, `从节点上被驱逐`.
  private static let references: PhraseList = Vocabulary.list("references")
  private static let prepositions = PhraseList("at|by|for|from|in|of|off|on|to|with|在|到|出|于|上")
  private static let subordinators: [String] = ["after", "before", "if", "once", "while"]
  private static let possession = PhraseList("has|have|there's|there is|有")
}
