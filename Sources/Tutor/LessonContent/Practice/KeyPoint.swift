import CourseFormat
import Messages

/// A point that a good answer makes. Its keywords serve only to replay transcripts of 0.5.0.
///
/// In an interview, learners compare their answer with these points. Release 0.5.0 instead searched
/// the answer for keywords. A `Wording` is a text as a sequence of stemmed words.
package struct KeyPoint: Sendable {
  /// Matches when at least `needed` of its terms occur. A term is a list of synonyms.
  private struct Rule {
    let terms: [[String]]
    let needed: Int

    func matches(_ answer: Wording) -> Bool {
      terms.filter { $0.contains { answer.contains(Wording($0)) } }.count >= max(1, needed)
    }
  }

  package let text: Prose
  /// The author's rules. Without any, rules are derived from the text.
  private let rules: [Rule]

  /// Prose with optional `keywords`: one rule or a list of them, such as `a|b + c|d`.
  init(_ entry: Entry) throws(LessonProblem) {
    guard entry.value.object != nil, let keywords = entry["keywords"] else {
      text = try Prose(entry)
      rules = []
      return
    }
    var prose = entry.value
    prose["keywords"] = nil
    text = try Prose(Entry(value: prose, path: entry.path, file: entry.file))
    rules = try keywords.lines().mapping { rule throws(LessonProblem) in
      let terms = rule.split(separator: "+", omittingEmptySubsequences: false).map {
        $0.split(separator: "|", omittingEmptySubsequences: false).map(String.init)
      }
      guard terms.joined().allSatisfy({ $0.contains { $0.isLetter || $0.isNumber } }) else {
        throw keywords.problem("a keyword needs a letter or a digit: \(rule)")
      }
      return Rule(terms: terms, needed: terms.count)
    }
  }

  func isMentioned(in answer: Wording, asked question: Prose) -> Bool {
    (rules.isEmpty ? derivedRules(question) : rules).contains { $0.matches(answer) }
  }

  /// One rule for each language, which requires half of the point's terms that are not in the
  /// question.
  private func derivedRules(_ question: Prose) -> [Rule] {
    let asked = Wording(Language.allCases.map(question.plainLine).joined(separator: " "))
    return Language.allCases.map { language in
      var terms: [String] = []
      for term in Self.terms(of: text.plainLine(in: language))
      where !terms.contains(term) && !asked.contains(Wording(term)) {
        terms.append(term)
      }
      return Rule(terms: terms.map { [$0] }, needed: (terms.count + 1) / 2)
    }
  }

  /// The content words of a text. Chinese has no word breaks, so it gives pairs of characters.
  private static func terms(of text: String) -> [String] {
    let clauses = text.split { "，。、；：（）和与或是在把由都".contains($0) }
    return clauses.flatMap { clause in
      let words = Wording(String(clause)).words
      return words.indices.compactMap { index -> String? in
        let word = words[index]
        guard word.isHan else { return functionWords.contains(word.text) ? nil : word.text }
        guard index + 1 < words.count, words[index + 1].isHan else { return nil }
        return word.text + words[index + 1].text
      }
    }
  }

  private static let functionWords: Set<String> = Set(
    """
    about all also and any are as at be been but by can do does dont doesnt each for from has have \
    how i if in into is isnt it its may no not of on one only or so such than that their them then \
    there they this through to use uses was what when which while will with you your
    """.split(separator: " ").map(String.init))
}

extension Prose {
  /// The words without styles, on one line.
  package func plainLine(in language: Language) -> String {
    self[language].map { $0.inlines.map(\.words).joined() }.joined(separator: " ")
  }
}
