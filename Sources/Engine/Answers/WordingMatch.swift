/// Decides whether the known wordings of a question account for every meaningful word of a line.
///
/// The line must consist of wordings, compared word for word by their `Gist`. A wording may be
/// shortened only by words that do not change its meaning.
struct WordingMatch {
  /// An accepted sequence of words: a whole wording, or a shortened one.
  private struct Form {
    let words: [String]
    let answer: [String]
    /// True if it omits a subject that the question does not name. A line may not replace that
    /// subject with `it`, which would refer to something in the question.
    var isFragment: Bool = false
  }

  private var forms: [Form] = []

  /// - Parameter asked: the question's sentence, in each language.
  init(_ wordings: [KnownWording], asked: [String]) {
    let gists: [Gist] = wordings.map { Gist($0.text) }
    let questionWords = Set(asked.flatMap { Gist($0).words })
    let whole: [Form] = zip(gists, wordings).map { Form(words: $0.words, answer: $1.answer) }
    forms = whole.filter { !$0.words.isEmpty }
    for (wording, gist) in zip(wordings, gists) {
      let others: [[String]] = zip(wordings, whole)
        .filter { $0.0.answer != wording.answer && $0.0.isChoiceText }.map(\.1.words)
      var variants: [Form] = [
        Form(words: Array(gist.words.drop(while: Gist.isOptional)), answer: wording.answer)
      ]
      if wording.isChoiceText, !gist.tokens.contains(where: { Gist.isEssential($0) || $0 == "," }) {
        variants.append(Form(words: ["only"] + gist.words, answer: wording.answer))
      }
      for statement in wording.isChoiceText ? Self.statements(in: gist) : [] {
        variants += Self.parts(
          of: statement, for: wording.answer, questionWords: questionWords, beside: others)
      }
      // Drop the variants that could also mean another answer.
      let rivals: [[String]] = whole.filter { $0.answer != wording.answer }.map(\.words)
      forms += variants.filter { form in
        !form.words.isEmpty && !rivals.contains(form.words)
          && !(form.isFragment ? rivals : others).contains { $0.contains(form.words) }
      }
    }
  }

  /// The shortened forms of a choice's statement that still identify the choice.
  ///
  /// - Parameter others: the words of the other choices.
  private static func parts(
    of statement: [String], for answer: [String], questionWords: Set<String>,
    beside others: [[String]]
  ) -> [Form] {
    let isKnown = { (word: String) -> Bool in questionWords.contains(word) || Gist.isOptional(word)
    }
    var parts: [Form] = []
    for start in statement.indices.prefix(while: { $0 == 0 || !Gist.isEssential(statement[$0 - 1]) }
    ) {
      let isFragment: Bool = !statement[..<start].allSatisfy(isKnown)
      // A fragment must be most of the choice, or its object with or without the verb.
      let hasObject: Bool = [start - 1, start].filter(statement.indices.dropLast().contains)
        .contains { verb in
          Sentence(statement[verb]).terms.contains(where: Lexicon.isVerb)
            && Sentence(statement[verb + 1]).terms.contains(where: Lexicon.isThing)
        }
      guard !isFragment || hasObject || start * 2 < statement.count else { continue }
      for end in isFragment ? [statement.count] : ends(of: statement, beside: others)
      where end > start {
        let words = Array(statement[start..<end])
        // A part has to say something that the question does not.
        let added: [String] = words.filter { !isKnown($0) && !Gist.prepositions.contains($0) }
        guard !Gist.prepositions.contains(statement[end - 1]),
          words == statement || added.count > 1 || added.contains(where: { !$0.hasHan })
        else { continue }
        parts.append(Form(words: words, answer: answer, isFragment: isFragment))
      }
    }
    return parts
  }

  /// The answers that the parts of a line give, in order; nil if any word is unmatched, or if a
  /// part matches two answers.
  ///
  /// - Parameter links: the words that may separate two parts, besides a comma.
  func answers(in line: String, links: Set<String>) -> [[String]]? {
    let tokens: [String] = Gist(line).tokens
    let hasPronoun: Bool = Self.pronouns.occurs(in: Phrase(line).words)
    let isBreak = { (token: String) -> Bool in token == "," || links.contains(token) }
    var found: [[String]] = []
    var start: Int = 0
    while start < tokens.count {
      let ends: [Int] = (start + 1...tokens.count).filter {
        $0 == tokens.count || isBreak(tokens[$0])
      }
      let parts: [(end: Int, answers: Set<[String]>)] = ends.map { end in
        let words: [String] = tokens[start..<end].filter { $0 != "," }
        return (
          end,
          Set(forms.filter { $0.words == words && !($0.isFragment && hasPronoun) }.map(\.answer))
        )
      }
      if let part = parts.last(where: { !$0.answers.isEmpty }) {
        guard part.answers.count == 1 else { return nil }
        found += part.answers
        start = part.end
      } else if isBreak(tokens[start]) {
        start += 1
      } else {
        return nil
      }
    }
    return found.isEmpty ? nil : found
  }

  private static let pronouns: PhraseList = Gist.list("pronouns")

  /// The statements in a choice: its words without the reason and, if it opens with yes or no, that
  /// opening and the rest separately.
  private static func statements(in gist: Gist) -> [[String]] {
    let claim: [String] = Array(gist.tokens.prefix { $0 != "because".root })
    var all: [[String]] = [claim]
    if let comma = claim.firstIndex(of: ","),
      AnswerReader.polarity(of: Array(claim[..<comma])) != nil
    {
      all += [Array(claim[..<comma]), Array(claim[comma...])]
    }
    return all.map { $0.filter { $0 != "," } }
  }

  /// The indexes at which a statement may be cut: before a detail such as `from the Service`,
  /// before an ending that another choice shares, and at its end.
  private static func ends(of statement: [String], beside others: [[String]]) -> [Int] {
    statement.indices.filter { end in
      let rest: ArraySlice<String> = statement[end...]
      return !rest.contains(where: Gist.isEssential)
        && (Gist.prepositions.contains(statement[end])
          || others.contains { $0.suffix(rest.count) == rest })
    } + [statement.count]
  }
}
