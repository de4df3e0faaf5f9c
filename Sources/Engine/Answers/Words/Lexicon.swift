import Messages

/// The loose synonyms and the relations between concepts in `Data/choices.txt`, which extend the
/// `Thesaurus`. That file describes each of the word lists below.
package enum Lexicon {
  /// The longest entry that starts at an index, with the number of words that it covers.
  ///
  /// - Parameter roots: the `root` of each word.
  static func entry(in roots: [String], at index: Int) -> (terms: [String], length: Int)? {
    entries[roots[index]]?.filter { roots[index...].starts(with: $0.roots) }
      .max { $0.roots.count < $1.roots.count }.map { ($0.terms, $0.roots.count) }
  }

  static func isConcept(_ term: String) -> Bool {
    Thesaurus.isConcept(term) || concepts.contains(term)
  }

  static func isThing(_ term: String) -> Bool { Thesaurus.isThing(term) || things.contains(term) }

  static func isVerb(_ term: String) -> Bool {
    isConcept(term) && !isNoun(term) && !ignored.contains(term)
  }

  /// True for a known noun, or an unknown word in Latin letters, which is taken to be a name.
  static func isNoun(_ term: String) -> Bool {
    isThing(term)
      || !isConcept(term) && !term.hasHan && term.first?.isLetter == true
  }

  /// True if a line that starts with a program's name is a statement about the program rather than
  /// a command, as in `helm deletes a pod`.
  package static func isStatement(_ line: String) -> Bool {
    let words: [String] = Phrase(line).words
    // `1/2` is not a path.
    if line.first?.isNumber == true { return true }
    guard words.count > 1 else { return words.allSatisfy(programs.contains) }
    // `on node-1` is a location, because it has no command to run there.
    let isPlace: Bool = words.count == 2 || words[2].stem == "node" || Int(words[2]) != nil
    if words[0] == "on", isPlace { return true }
    return !line.contains(" -")
      && (line.hasHan || Vocabulary.grammar.occurs(in: words) || isPredicate(words[1]))
  }

  /// True for a program's name followed by a predicate, as in `docker restarts it`, which no
  /// program would accept as a command.
  package static func isAboutProgram(_ words: [String]) -> Bool {
    words.count > 1 && actors.contains(words[0]) && isPredicate(words[1])
  }

  private static func isPredicate(_ word: String) -> Bool {
    if predicates.contains(word) || word.hasHan { return true }
    // Most commands return here, which avoids building the table of entries.
    guard word.hasSuffix("s") else { return false }
    return isVerb(Sentence(tokens: [word], isDetailed: true).terms.first ?? "pod")
  }

  /// The tokens of a text, with units split from their numbers and tags from their images.
  static func tokens(in text: String) -> [String] {
    var text: String = text
    if text.contains("over ") {
      for digit in 0...9 { text = text.replacing("over \(digit)", with: "above \(digit)") }
    }
    return Sentence.tokens(in: text)
      .flatMap { token -> [String] in
        if ["1st", "2nd", "3rd", "4th"].contains(token) { return [token] }
        let isMeasure: Bool = token.first?.isNumber == true && token.last?.isLetter == true
        return token.split { $0 == ":" || $0 == "-" && isMeasure }
          .flatMap { AnswerReader.separatingUnit(String($0)) }
      }
  }

  /// Corrects tokens to the question's spelling: `node 2` becomes `node2`, and `pendng` becomes
  /// `pending`.
  static func respell(_ tokens: [String], as known: [String]) -> [String] {
    tokens.reduce(into: []) { result, token in
      if let last = result.last, !token.hasHan, known.contains(last + token) {
        return result[result.count - 1] += token
      }
      let terms: [String] = Sentence(tokens: [token], isDetailed: true).terms
      let isUnknown: Bool =
        token.count > 4 && token.allSatisfy(\.isLetter) && terms == [token.root]
        && !isConcept(token.root) && !known.contains { $0.root == token.root }
      let word: String? = (isUnknown ? known + longWords : []).first {
        $0.count > 4 && $0.first == token.first && Spelling.distance($0, token) == 1
      }
      result.append(word ?? token)
    }
  }

  static let near: [String: [String]] = relation("near")
  static let opposites: [String: [String]] = relation("opposites", isMutual: true)
  static let prevents: [String: [String]] = relation("prevents")
  static let rivals: [String: [String]] = relation("rivals", isMutual: true)
  static let ignored: [String] = table.words("ignored")
  static let openings: [String] = table.words("openings")
  static let pronouns: [String] = table.words("pronouns")
  static let successes: [String] = table.words("successes")

  private static let table = WordTable("choices.txt")
  private static let actors: [String] = table.words("actors")
  private static let predicates: [String] = table.words("predicates")
  private static let programs: [String] = table.words("programs")
  private static let longWords: [String] = table.words("spellings")
  private static let things = Set(rows("things").flatMap(\.terms))
  private static let concepts = Set(entries.values.joined().flatMap(\.terms))
  private static let entries: [String: [(roots: [String], terms: [String])]] = Dictionary(
    grouping: (rows("words") + rows("things")).flatMap { terms, phrases in
      phrases.split(separator: "|").map { phrase in
        (tokens(in: String(phrase)).map { $0.allSatisfy(\.isLetter) ? $0.root : $0 }, terms)
      }
    }
  ) { $0.roots[0] }

  /// Parses the `TERMS = REST` lines of a section.
  private static func rows(_ section: String) -> [(terms: [String], rest: Substring)] {
    table[section].map { line in
      let head: Substring = line.prefix { $0 != "=" }
      return (head.split(separator: " ").map(String.init), line.dropFirst(head.count + 1))
    }
  }

  /// Maps each term on the left of a section's rows to the terms on the right, and with `isMutual`
  /// also the reverse.
  private static func relation(_ section: String, isMutual: Bool = false) -> [String: [String]] {
    rows(section).reduce(into: [:]) { found, row in
      let others: [String] = row.rest.split(separator: " ").map(String.init)
      for term in row.terms { found[term, default: []] += others }
      for other in others where isMutual { found[other, default: []] += row.terms }
    }
  }
}
