import Resources

/// Answers questions from the glossary, the steps, the interview answers and the command examples.
package struct CourseSearch: Sendable {
  package enum Result {
    case found([SearchEntry], isCertain: Bool, link: StudyLink?, related: [String] = [])
    /// The answer would give something away.
    case withheld
    case nothing
  }

  package let index: SearchIndex
  /// The course that links lead into.
  package let course: Course?

  /// - Parameters:
  ///   - courses: the learner's course, then the built-in one if that is another.
  ///   - language: the language of the answers.
  package init(_ courses: [Course], language: Language) {
    var entries: [SearchEntry] = []
    for course in courses {
      let sources = SearchSources(course: course, language: language)
      entries += sources.glossary + (course.present.map(\.id) + ["tutor"]).flatMap(sources.examples)
      let phrasings: [String: [String]] = sources.phrasings
      for item in course.present {
        for var entry in sources.interview(of: item) {
          entry.phrasings += entry.id.flatMap { phrasings[$0] } ?? []
          entries.append(entry)
        }
        entries += sources.steps(of: item)
      }
    }
    let words: [String] = courses.reversed().compactMap { try? $0.files.text("search/words.txt") }
    index = SearchIndex(entries, SearchVocabulary(words.joined(separator: "\n")))
    course = courses.first
  }

  private static let certainScore: Double = 0.68
  private static let lowestScore: Double = 0.36

  package func result(for query: SearchIndex.Query, avoiding spoilers: Spoilers) -> Result {
    // `why is it restarting` is about the open question.
    if spoilers.isQuestionOpen, query.kind == .why, query.cues.contains(.mine) { return .withheld }
    let all: [SearchIndex.Match] = index.matches(query)
    let matches: [SearchIndex.Match] = all.prefix(40).filter { !spoilers.isAhead(entry($0)) }
    guard let best = matches.first, best.score >= Self.lowestScore || best.recall > 0.5 else {
      return .nothing
    }
    let linked: [SearchEntry] = matches.filter { $0.recall > 0.55 }.map(entry)
      .filter { $0.link != nil && $0.context == nil }
    let nearestLink: StudyLink? = linked.first?.link
    let named: [SearchEntry] = namedTerms(in: query, all)
    let definitions: Result =
      spoilers.isRevealed(byDefining: named, in: index)
      ? .withheld : .found(named, isCertain: true, link: nearestLink)
    let wantsDefinition: Bool = query.kind == nil || query.kind == .define
    // An alias or a part of the question is weaker evidence than the same question.
    let isName: Bool =
      named.first?.term?.names.contains { index.vocabulary.analyze($0).terms == query.terms }
      == true
    let scoreToBeat: Double = isName ? 0.99 : 0.94
    if named.count == 1, wantsDefinition, best.score < scoreToBeat { return definitions }
    let isCompared: Bool = best.score >= (best.isSameKind ? 0.7 : 0.76)
    if named.count > 1, query.kind == .compare, !isCompared { return definitions }
    if spoilers.isRevealed(by: best.index, in: index) {
      return named.count == 1 && wantsDefinition ? definitions : .withheld
    }
    let answer: SearchEntry = entry(best)
    let isCertain: Bool =
      best.score >= Self.certainScore && best.recall > 0.78
      && (answer.source != .glossary || query.kind != .compare && query.kind != .how)
    let related: [String] = matches.dropFirst().prefix(isCertain ? 0 : 5).filter {
      $0.score > best.score * 0.8 && entry($0).source != .step && entry($0).context == nil
        && !spoilers.isRevealed(by: $0.index, in: index)
    }.prefix(2).map { entry($0).plainTitle }
    return .found(
      [answer], isCertain: isCertain, link: answer.source == .glossary ? nearestLink : answer.link,
      related: related)
  }

  private func entry(_ match: SearchIndex.Match) -> SearchEntry { index.entries[match.index] }

  /// The glossary entries whose names make up the whole question.
  private func namedTerms(in query: SearchIndex.Query, _ matches: [SearchIndex.Match])
    -> [SearchEntry]
  {
    var missing = Set(query.terms)
    var found: [SearchEntry] = []
    let names: [(entry: SearchEntry, terms: Set<SearchVocabulary.Term>, rank: Int)] =
      matches
      .filter { $0.precision == 1 }.map(entry).filter { $0.source == .glossary }.flatMap { entry in
        entry.phrasings.enumerated().map { (entry, Set(index.vocabulary.analyze($1).terms), $0) }
      }
    for name in names.sorted(by: { ($1.terms.count, $0.rank) < ($0.terms.count, $1.rank) })
    where name.terms.isSubset(of: query.terms) && !name.terms.isDisjoint(with: missing) {
      missing.subtract(name.terms)
      if !found.contains(where: { $0.title == name.entry.title }) { found.append(name.entry) }
    }
    let isCovered: Bool = missing.allSatisfy { index.vocabulary.weight(of: $0) < 0.4 }
    return isCovered && found.count <= 3 ? found : []
  }
}
