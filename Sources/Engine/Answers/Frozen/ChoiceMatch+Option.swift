extension ChoiceMatch {
  /// What one choice says.
  struct Option {
    /// The clauses in each language, without the asides.
    let versions: [[Clause]]
    /// The terms of the choice's reason and, unless the line speaks of time, of its `until` clause.
    let asides: [String]
    let terms: [Term]

    init(_ texts: [String], isTimed: Bool) {
      var all: [Term] = []
      versions = texts.map { text in
        let (reply, sentence) = Self.parse(Lexicon.tokens(in: text))
        var main = sentence.claims.filter { !$0.terms.contains(where: Lexicon.times.contains) }
        if let first = sentence.claims.first, first.terms.contains("after") { main = [first] }
        all += sentence.clauses.flatMap(\.signedTerms)
        return reply + (isTimed || main.isEmpty && reply.isEmpty ? sentence.claims : main)
      }
      var stated: [Term] = versions.joined().flatMap(\.signedTerms)
      let isPair: Bool = versions.contains { $0.count == 2 && Self.isList($0[0], $0[1]) }
      if isPair, !all.contains(where: \.isNegated) { stated += Clause(terms: ["both"]).signedTerms }
      // "Neither, because the command is rejected" is also named by `rejected`.
      let isBare: Bool = stated.allSatisfy { $0.text == "none" || $0.isMinor }
      terms = stated + all.filter { isBare && ["reject", "timeout"].contains($0.text) }
      asides = all.map(\.text).filter { !stated.map(\.text).contains($0) }
    }

    /// The clause of a leading yes or no, and the sentence after it.
    static func parse(_ tokens: [String], for reader: AnswerReader? = nil) -> ([Clause], Sentence) {
      let hasSubject: Bool = tokens.dropFirst().prefix(1).contains(where: Lexicon.pronouns.contains)
      let opening = Array(hasSubject ? tokens.prefix(1) : tokens.prefix { $0 != "," })
      let isYes = reader?.hasYesOrNoChoices == false ? nil : AnswerReader.polarity(of: opening)
      let rest = Array(tokens.dropFirst(isYes == nil ? 0 : opening.count))
      let reply: [Clause] = isYes.map { [Clause(terms: [$0 ? "yes" : "no"])] } ?? []
      return (reply, Sentence(tokens: rest, letters: reader?.letters ?? [], isDetailed: true))
    }

    /// True for "api and worker".
    private static func isList(_ left: Clause, _ right: Clause) -> Bool {
      [.and, .or].contains(right.link) && right.terms.count(where: Lexicon.isNoun) == 1
        && (left.terms + right.terms).filter(Lexicon.isVerb).allSatisfy(Lexicon.wholes.contains)
    }

    /// True for a choice about both or neither.
    var isCollective: Bool { terms.contains { ["both", "all", "none"].contains($0.text) } }

    /// 2 if the choice has the term, 1 if it has one that is near or denies the opposite, else 0.
    func support(for term: Term) -> Int { Self.support(for: term, in: terms) }

    private static func support(for term: Term, in terms: [Term]) -> Int {
      if terms.contains(term) { return 2 }
      let isNear: Bool = terms.contains { other in
        (other.isNegated == term.isNegated ? Lexicon.near : Lexicon.opposites)[term.text]?
          .contains(other.text) == true
      }
      let hasRival: Bool = term.text == "timeout" && terms.contains { $0.text == "reject" }
      return isNear && !hasRival && !terms.contains(term.opposite) ? 1 : 0
    }

    /// True for terms that exclude each other, such as two numbers, two nodes or two components.
    private static func areRivals(_ left: String, _ right: String) -> Bool {
      let kinds: [String?] = [left, right].map { term in
        if Lexicon.components.contains(term) { return "component" }
        if ["half", "1/3", "1/4", "some"].contains(term) { return "number" }
        guard term.contains(where: \.isNumber), !term.hasHan else { return nil }
        return term.first?.isNumber == true ? "number" : String(term.prefix(while: \.isLetter))
      }
      let isSameKind: Bool = kinds[0] != nil && kinds[0] == kinds[1]
      return left != right && (isSameKind || Lexicon.rivals[left]?.contains(right) == true)
    }

    func isContradicted(by clause: Clause) -> Bool {
      // In `the kubelet stops`, it is the kubelet that stops.
      let isActor: Bool = clause.terms.count == 2 && Lexicon.components.contains(clause.terms[0])
      let isStated: Bool = versions.first?.first?.terms.starts(with: clause.terms) == true
      if isActor, !isStated, Lexicon.fates.contains(clause.tokens.last ?? "") { return true }
      let given: [Term] = clause.signedTerms
      let isCount = { (term: Term) in term == given.first && Int(terms.first?.text ?? "") != nil }
      let content: [Term] = given.filter { !$0.isMinor || $0.text == "only" || isCount($0) }
      // In `the kubelet doesn't restart it`, only the verb is negated.
      let hasVerb: Bool = content.contains { Lexicon.isVerb($0.text) && support(for: $0) > 0 }
      let isDenied: Bool = (content.isEmpty ? given : content).contains { term in
        guard support(for: term) == 0 else { return false }
        if support(for: term.opposite) > 0 { return !hasVerb || !Lexicon.isNoun(term.text) }
        return !term.isNegated
          && terms.contains { !$0.isNegated && Self.areRivals(term.text, $0.text) }
      }
      return isDenied
        || !versions.joined().contains { $0.terms == clause.terms && $0.terms.count > 2 }
          && versions.contains { isMisassembled(clause, from: $0) }
    }

    /// True when a clause has the choice's terms, but joins them differently.
    private func isMisassembled(_ clause: Clause, from parts: [Clause]) -> Bool {
      let (given, stated) = (clause.terms.filter { $0 != "only" }, parts.flatMap(\.terms))
      let order: [Int] = given.compactMap(stated.firstIndex)
      let mayCross: Bool = parts.count > 1 && (order.count < 4 || order != order.sorted())
      let subjects: [String] = parts.filter { $0.terms.contains(where: Lexicon.isVerb) }
        .compactMap { $0.terms.first { $0 != "only" } }.filter(Lexicon.isNoun)
      return parts.contains { part in
        // `New code on node-1`, where the choice has old code there and new code on node-2.
        let own = part.terms.filter { word in parts.count { $0.terms.contains(word) } == 1 }
        let shared: [String] = own.filter { given.contains($0) && !Lexicon.ignored.contains($0) }
        let isCrossed: Bool = given.filter { !part.terms.contains($0) }.contains { term in
          own.filter { other in shared.contains { $0 != other } }
            .contains { Self.areRivals(term, $0) || [term, $0].allSatisfy(subjects.contains) }
        }
        if mayCross, clause.isNegated == part.isNegated, isCrossed { return true }
        let subject: String? = part.terms.first { $0 != "only" }
        guard let subject, let first = given.first else { return false }
        // `The kubelet is restarted`, where it restarts a container.
        if given.count == 2, part.terms.starts(with: given), Lexicon.components.contains(first) {
          return Self.isPassive(clause) && !Self.isPassive(part)
        }
        // `Web fails`, where kubectl does.
        let isOther: Bool = [first, subject].allSatisfy {
          Lexicon.isNoun($0) && !Lexicon.isConcept($0)
        }
        let isSwapped: Bool = isOther && !stated.contains(first) && !given.contains(subject)
        if isSwapped, subjects.contains(subject), given.last == part.terms.last { return true }
        // `The pod deletes the operator`.
        return [subject, first].allSatisfy(Lexicon.isNoun) && first != subject
          && stated.contains(first)
          && (subjects.contains(subject) || parts.count > 1) && part.terms.count > 1
          && given.contains(subject)
          && !(clause.tokens + part.tokens).contains(where: Lexicon.passives.contains)
      }
    }

    private static func isPassive(_ clause: Clause) -> Bool {
      clause.tokens.last?.hasSuffix("ed") == true || clause.tokens.dropFirst().contains("被")
    }

    /// True for `replaced, then evicted`, where the choice has the other order.
    func isReordered(by claims: [Clause]) -> Bool {
      let turn: Int = claims.firstIndex { $0.link == .then } ?? 0
      return turn > 0
        && versions.map { $0.flatMap(\.terms) }.contains { stated in
          let places: [Int?] = claims[turn - 1...turn].map { clause in
            (clause.numbers + clause.terms.filter(Lexicon.isVerb)).compactMap(stated.firstIndex)
              .first
          }
          return places[0] ?? 0 > places[1] ?? .max
        }
    }

    /// True when the clause says all that the choice starts with.
    func isLed(by clause: Clause) -> Bool {
      let said: [Term] = clause.signedTerms + [Term(text: "change", isNegated: true)]
      return versions.contains { $0.first?.signedTerms.allSatisfy(said.contains) == true }
    }

    /// True when the terms leave out nothing that the choice says in one language.
    func isCovered(by given: [Term], or shared: [Term] = []) -> Bool {
      versions.contains { parts in
        parts.flatMap(\.signedTerms).allSatisfy { term in
          shared.isEmpty && ["pod", "container"].contains(term.text)
            || ["only", "get"].contains(term.text) || shared.contains(term)
            || given.contains { Self.support(for: $0, in: [term]) > 0 }
        }
      }
    }

    /// False for `api`, where the choice is "api and worker".
    ///
    /// - Parameter ofStatements: true to require each clause of "api works, but db fails" too.
    func hasEveryPart(in given: [Term], ofStatements: Bool) -> Bool {
      let isNamed = { (part: Clause, other: Clause) -> Bool in
        let own: [Term] = part.signedTerms.filter { !other.terms.contains($0.text) }
        return own.isEmpty || given.contains { Self.support(for: $0, in: own) > 0 }
      }
      let shared: [String] = given.filter { support(for: $0) > 0 }.map(\.text)
      if shared.contains(where: ["both", "all", "each", "schedule"].contains) { return true }
      return versions.contains { parts in
        zip(parts, parts.dropFirst()).allSatisfy { left, right in
          let needsBoth: Bool = ofStatements || Self.isList(left, right)
          if needsBoth { return isNamed(left, right) && isNamed(right, left) }
          // "It is created, but" and "to 10, then" only lead up to the point of a choice.
          if right.link == .then { return right.numbers.allSatisfy(shared.contains) }
          let leadsUp: Bool = left.terms.contains(where: Lexicon.openings.contains)
          return right.link != .but || !leadsUp || isNamed(right, left)
        }
      }
    }
  }
}
