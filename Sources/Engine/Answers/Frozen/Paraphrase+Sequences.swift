/// Orders and pairs. A reading has to use every choice exactly once.
extension Paraphrase {
  var order: [Int]? {
    let clauses: [Clause] = sentence.claims
    let tokens: [String] = clauses.flatMap(\.tokens)
    // These words can give the steps in another order than they are written in.
    guard !clauses.contains(where: { [.or, .but, .except].contains($0.link) }),
      !sentence.terms.contains("before"), !tokens.contains("after"),
      !(tokens.contains("在") && tokens.contains { ["前", "后"].contains($0) } && clauses.count < 3),
      !clauses.contains(where: { $0.tokens.contains("在") && $0.terms.contains("after") })
    else { return nil }
    var steps: [[Int]] = []
    for (place, clause) in clauses.enumerated() {
      let found: [[Int]] =
        clause.letters.isEmpty
        ? [meanings.closest(to: clause.terms)] : places(in: clause).map { [$0] }
      for step in found where !step.isEmpty && (step.count > 1 || step != steps.last) {
        steps.append(step)
      }
      for term in clause.terms where !meanings.contains(where: { $0.has(term) }) {
        guard let position = Self.ordinals.firstIndex(of: term) else { continue }
        let isInPlace: Bool =
          term == "last"
          ? place == clauses.count - 1 || steps.count == meanings.count
          : position == max(0, steps.count - 1)
        guard isInPlace else { return nil }
      }
    }
    if let order = assignment(steps) { return order }
    // Without separators, each term that belongs to one step marks its place.
    guard clauses.count == 1, !sentence.terms.contains(where: Self.ordinals.contains) else {
      return nil
    }
    steps = []
    for step in sentence.terms.map({ meanings.closest(to: [$0]) })
    where step.count == 1 && step != steps.last {
      steps.append(step)
    }
    return assignment(steps)
  }

  var pairs: [Int]? {
    guard !sentence.clauses.contains(where: { $0.link == .or }) else { return nil }
    let items: [Meaning] = Meaning.all(subject.places)
    var found: [[Int]] = items.map { _ in [] }
    var (item, terms, letters) = (nil as Int?, [String](), [String]())
    for clause in sentence.clauses {
      let isOpen: Bool = item.map { found[$0].isEmpty } ?? false
      var rest: [String] = clause.terms
      // A pair starts with the item's number or with a term of that item alone.
      let starts: [(term: String, item: Int)] = rest.compactMap { term in
        if let number = Int(term), number > 0, number <= items.count { return (term, number - 1) }
        let owners: [Int] = items.indices.filter { items[$0].has(term) }
        return owners.count == 1 && !Thesaurus.weak.contains(term) ? (term, owners[0]) : nil
      }
      let closest: [Int] = items.closest(to: rest)
      let start: Int? = starts.first?.item ?? (closest.count == 1 ? closest.first : nil)
      if let start, !isOpen, found[start].isEmpty, clause.link != .then {
        (item, terms, letters) = (start, [], [])
        if let place = rest.firstIndex(of: starts.first?.term ?? "") { rest.remove(at: place) }
      }
      guard let item else { return nil }
      terms += rest
      // In `1 is a and 2 is b`, `a` is no article.
      letters += rest.isEmpty ? clause.tokens.filter(reader.letters.contains) : clause.letters
      guard letters.count <= 1, letters.isEmpty || !clause.isNegated else { return nil }
      found[item] =
        letters.isEmpty
        ? meanings.closest(to: terms) : letters.compactMap(reader.letters.firstIndex)
    }
    return assignment(found)
  }

  /// One choice for each place, where the clear places settle the unclear ones.
  private func assignment(_ candidates: [[Int]]) -> [Int]? {
    var candidates: [[Int]] = candidates
    for _ in meanings {
      let taken: [Int] = candidates.filter { $0.count == 1 }.map { $0[0] }
      candidates = candidates.map { $0.count == 1 ? $0 : $0.filter { !taken.contains($0) } }
    }
    let found: [Int] = Array(candidates.joined())
    return candidates.allSatisfy { $0.count == 1 } && found.sorted() == Array(meanings.indices)
      ? found : nil
  }
}
