/// Ranks entries by how much of a question they cover, weighting rare terms as BM25 does.
///
/// It serves the tutor's `ask` and `docs` commands. An entry has a body and several phrasings, the
/// questions or names that it answers to. A term is a hashed word stem, and a question's kind is a
/// cue such as "why" or "how".
package struct SearchIndex: Sendable {
  package typealias Query = SearchVocabulary.Analysis

  struct Match: Sendable {
    /// The index in `entries`.
    let index: Int
    /// About 1 if one of the entry's phrasings is the question.
    let score: Double
    /// The share of the question that the entry covers.
    let recall: Double
    /// The share of the closest phrasing that the question covers.
    let precision: Double
    /// True if that phrasing is the same kind of question.
    let isSameKind: Bool
  }

  /// An entry's terms, as indices into `weights`.
  private struct Document: Sendable {
    let phrasings: [(terms: [Int], kind: SearchVocabulary.Cue?)]
    let body: [Int]
  }

  let entries: [SearchEntry]
  package let vocabulary: SearchVocabulary
  private let documents: [Document]
  /// Maps a term to its index in `weights`.
  private let termIndices: SearchTable
  private let weights: [Double]

  /// Assigns an index to each term, and counts the documents that contain it.
  private struct Census {
    var numbers = SearchTable()
    /// `last` is the last document that was counted, so that each counts once.
    var counts: [(term: SearchVocabulary.Term, documents: Int, last: Int)] = []

    mutating func add(_ terms: [SearchVocabulary.Term], of document: Int) -> [Int] {
      terms.map { term in
        let number: Int = numbers[term] ?? counts.count
        if number == counts.count {
          numbers.set(number, for: term)
          counts.append((term, 0, -1))
        }
        if counts[number].last != document { counts[number].documents += 1 }
        counts[number].last = document
        return number
      }
    }
  }

  init(_ entries: [SearchEntry], _ vocabulary: SearchVocabulary) {
    var census = Census()
    documents = entries.enumerated().map { index, entry in
      let body: String = (entry.code + entry.commands).reduce(entry.text) { $0 + "\n" + $1 }
      return Document(
        phrasings: entry.phrasings.map {
          let phrasing: Query = vocabulary.analyze($0)
          return (census.add(phrasing.terms, of: index), phrasing.kind)
        }, body: census.add(vocabulary.analyze(body).terms, of: index))
    }
    self.entries = entries
    self.vocabulary = vocabulary
    termIndices = census.numbers
    // A word that is in no question or name, such as `sure`, is rare only by chance, so it weighs
    // less.
    var importance = [Double](repeating: 0.55, count: census.counts.count)
    for (entry, document) in zip(entries, documents) where entry.source != .step {
      for phrasing in document.phrasings { for term in phrasing.terms { importance[term] = 1 } }
    }
    weights = zip(census.counts, importance).map { count, importance in
      importance * vocabulary.weight(of: count.term)
        * Self.rarity(count.documents, of: entries.count)
    }
  }

  /// The inverse document frequency. A piecewise linear logarithm gives the same result on any
  /// machine. The square root keeps one incidental rare word from outweighing a question's topic.
  private static func rarity(_ count: Int, of total: Int) -> Double {
    let ratio: Double = 2 + Double(total) / Double(count + 8)
    return (Double(ratio.exponent) + ratio.significand - 1).squareRoot()
  }

  /// Analyzes a question, and corrects its typos.
  package func query(_ question: String) -> Query {
    var text: String = question.lowercased()
    for word in text.split(whereSeparator: { !$0.isASCII || !$0.isLetter }).prefix(16)
    where (4...24).contains(word.count) {
      guard vocabulary.analyze(String(word)).terms.contains(where: { termIndices[$0] == nil }),
        let correction = correction(of: Array(word.utf8))
      else { continue }
      let corrected: String = text.replacing(word, with: correction)
      // The word may be part of a listed phrase.
      if unknownTerms(in: corrected) < unknownTerms(in: text) { text = corrected }
    }
    return vocabulary.analyze(text)
  }

  private func unknownTerms(in text: String) -> Int {
    vocabulary.analyze(text).terms.count { termIndices[$0] == nil }
  }

  /// The most common known word that is one edit away. Short words only have letters swapped.
  private func correction(of word: [UInt8]) -> String? {
    var edits: [[UInt8]] = []
    for index in word.indices.dropFirst() {
      var swapped: [UInt8] = word
      swapped.swapAt(index - 1, index)
      edits.append(swapped)
      guard word.count > 4 else { continue }
      let head = Array(word[..<index])
      let tail = Array(word[(index + 1)...])
      edits.append(head + tail)
      for letter in UInt8(ascii: "a")...UInt8(ascii: "z") {
        edits.append(head + [letter, word[index]] + tail)
        if word.count > 6 { edits.append(head + [letter] + tail) }
      }
    }
    let known: [(word: String, weight: Double)] = edits.compactMap { edit in
      let text = String(decoding: edit, as: UTF8.self)
      let analysis: Query = vocabulary.analyze(text)
      guard let term = analysis.terms.first else { return analysis.cues.isEmpty ? nil : (text, 0) }
      return termIndices[term].map { (text, weights[$0]) }
    }
    return known.min { $0.weight < $1.weight }?.word
  }

  /// Scores every entry that shares a term with the query, best first.
  func matches(_ query: Query) -> [Match] {
    // For each indexed term, its position in `queryTerms`, or -1.
    var slots = [Int](repeating: -1, count: weights.count)
    var queryTerms: [Int] = []
    var total: Double = 0
    for term in query.terms {
      guard let number = termIndices[term] else {
        // An unknown pair of Chinese characters usually just straddles two words, so it weighs
        // less.
        let weight: Double = vocabulary.weight(of: term)
        total += weight * (weight < 1 ? 0.6 : 1) * Self.rarity(20, of: entries.count)
        continue
      }
      guard slots[number] < 0 else { continue }
      slots[number] = queryTerms.count
      queryTerms.append(number)
      total += weights[number]
    }
    let kind: SearchVocabulary.Cue? = query.kind
    return documents.indices.compactMap { index -> Match? in
      let credits: [Double] = credits(in: documents[index], slots, count: queryTerms.count)
      guard credits.contains(where: { $0 > 0 }) else { return nil }
      // An entry's score is that of its best phrasing: mostly recall, adjusted by precision.
      return documents[index].phrasings.map { phrasing -> Match in
        var covered: Double = 0
        for (term, credit) in zip(queryTerms, credits) where credit > 0 {
          covered += weights[term] * (phrasing.terms.contains(term) ? 1 : credit)
        }
        let length: Double = phrasing.terms.reduce(0) { $0 + weights[$1] }
        let shared: Double = phrasing.terms.reduce(0) { $0 + (slots[$1] < 0 ? 0 : weights[$1]) }
        let precision: Double = length > 0 ? shared / length : 0
        let fit: Double = Self.fit(of: entries[index].source, phrasing.kind, to: kind)
        return Match(
          index: index, score: covered / total * (0.62 + 0.38 * precision) * fit,
          recall: covered / total, precision: precision, isSameKind: phrasing.kind == kind)
      }.max { $0.score < $1.score }
    }.sorted { $0.score > $1.score }
  }

  /// The partial credit for each query term that is not in the phrasing being scored: 0.8 if
  /// another phrasing has it, or less, depending on its frequency, if only the body does.
  private func credits(in document: Document, _ slots: [Int], count: Int) -> [Double] {
    var credits = [Double](repeating: 0, count: count)
    for term in document.body where slots[term] >= 0 { credits[slots[term]] += 1 }
    let saturation: Double = 0.25 + Double(document.body.count) / 200
    for slot in credits.indices { credits[slot] *= 0.8 / (credits[slot] + saturation) }
    for phrasing in document.phrasings {
      for term in phrasing.terms where slots[term] >= 0 { credits[slots[term]] = 0.8 }
    }
    return credits
  }

  /// A score multiplier for how well an entry's source and kind suit the kind of question asked.
  private static func fit(
    of source: SearchEntry.Source, _ kind: SearchVocabulary.Cue?, to asked: SearchVocabulary.Cue?
  ) -> Double {
    switch (source, asked) {
    case (.step, _): 0.66
    case (.glossary, .define?), (.glossary, nil): 0.86
    case (.glossary, .why?): 0.8
    case (.glossary, _): 0.72
    case (.interview, nil): 0.96
    case (.interview, _): kind == asked ? 0.98 : 0.86
    case (_, nil): 0.97
    case (_, .compare?): kind == asked ? 1 : 0.75
    default: (kind ?? .how) == asked ? 1 : 0.85
    }
  }
}
