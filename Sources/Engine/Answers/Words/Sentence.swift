/// A line parsed into clauses of *terms*. A term is a concept of the `Thesaurus`, the root of any
/// other word, or a pair of adjacent unknown Chinese characters.
package struct Sentence {
  /// How a clause is joined to the one before it.
  enum Link: String, CaseIterable { case comma, and, but, or, then, so, because, condition, except }

  struct Term: Hashable {
    let text: String
    let isNegated: Bool

    var opposite: Term { Term(text: text, isNegated: !isNegated) }
  }

  struct Clause {
    var link: Link = .comma
    var tokens: [String] = []
    var terms: [String] = []
    /// The numbers in digits, however they were written.
    var numbers: [String] = []
    /// The letters of choices that the clause names.
    var letters: [String] = []
    var negations: Int = 0

    var isNegated: Bool { negations > 0 }
    var signedTerms: [Term] { terms.map { Term(text: $0, isNegated: isNegated) } }
    var isEmpty: Bool { terms.isEmpty && numbers.isEmpty && letters.isEmpty && !isNegated }
  }

  private(set) var clauses: [Clause] = []
  private var current = Clause()
  /// The current run of Chinese characters that are in no word list.
  private var unknown: [String] = []

  /// True to use the `Lexicon` too, and to make every number and unknown Chinese character a term.
  private let isDetailed: Bool

  /// - Parameter letters: the letters of the question's choices.
  package init(_ text: String, letters: [String] = []) {
    self.init(tokens: Self.tokens(in: text), letters: letters, isDetailed: false)
  }

  init(tokens: [String], letters: [String] = [], isDetailed: Bool) {
    self.isDetailed = isDetailed
    let roots: [String] = tokens.map { $0.allSatisfy(\.isLetter) ? $0.root : $0 }
    var index: Int = 0
    while index < tokens.count { index += read(tokens, roots, at: index, letters: letters) }
    begin(.comma)
  }

  package var terms: [String] { clauses.flatMap(\.terms) }

  /// The clauses that state the answer, without those that give a reason for it.
  var claims: [Clause] {
    var isReason: Bool = false
    return clauses.enumerated().filter { index, clause in
      if clause.link == .because { isReason = index > 0 }
      if clause.link == .so || clause.link == .but { isReason = false }
      return !isReason
    }.map(\.element)
  }

  /// Consumes the longest link, negation, concept, number or filler at an index, or else one token.
  /// Returns the number of tokens that it consumed.
  private mutating func read(
    _ tokens: [String], _ roots: [String], at index: Int, letters: [String]
  ) -> Int {
    let token: String = tokens[index]
    let longest = { (list: PhraseList) -> Int in list.lengths(in: tokens, at: index).max() ?? 0 }
    let concept: (name: String, length: Int)? = Thesaurus.concept(in: roots, at: index)
    let number: (number: String, length: Int)? = Numeral.leading(tokens[index...])
    let link: (link: Link, words: PhraseList)? = Self.links.max {
      longest($0.words) < longest($1.words)
    }
    let linked = link.map { longest($0.words) } ?? 0
    let negation = longest(Self.negations)
    let filler: Int = longest(Self.fillers)
    let length: Int = max(1, concept?.length ?? 0, number?.length ?? 0, linked, negation, filler)
    if token == "," {
      begin(.comma)
      return 1
    }
    // In `文件里没有就删掉`, the negation ends where the consequence starts.
    let isResult: Bool = isDetailed && token == "就" && !tokens[index...].starts(with: ["就", "绪"])
    let hasCause: Bool = isResult && current.tokens.contains("没")
    if hasCause, ![nil, "immediately"].contains(current.terms.last) { begin(.so) }
    if isDetailed, let entry = Lexicon.entry(in: roots, at: index), entry.length >= length {
      for term in entry.terms {
        if term == "," { begin(.comma) } else if term == "not" { current.negations += 1 }
        if term != ",", term != "not" { current.terms.append(term) }
      }
      current.tokens += tokens[index..<index + entry.length]
      return entry.length
    }
    if let link, linked == length {
      begin(link.link)
      if negation == length { current.negations += 1 }
      return length
    }
    // `除了内核都是` and `没有容忍度也能运行` are two clauses each.
    if token == "都" && current.link == .except || token == "也" && current.isNegated && length == 1 {
      begin(.comma)
    }
    let isKnown: Bool = [concept?.length, number?.length, negation, filler].contains(length)
    if isKnown || !token.hasHan { endUnknown() }
    if negation == length {
      current.negations += 1
    } else if letters.contains(token), token != "a" || Self.isLetter(tokens, at: index) {
      current.letters.append(token)
    } else if let concept, concept.length == length {
      current.terms.append(concept.name)
    } else if let number, number.length == length, filler < length {
      let isCount: Bool = !Self.isNoCount(token, after: current.tokens)
      if isCount { current.numbers.append(number.number) }
      if isDetailed {
        if isCount || token != "one" { current.terms.append(number.number) }
      } else if token.first?.isASCII == true, token.first?.isNumber == true {
        current.terms.append(token)
      }
    } else if filler < length {
      if token.hasHan, !isDetailed {
        unknown.append(token)
      } else {
        current.terms.append(roots[index])
      }
    }
    current.tokens += tokens[index..<index + length]
    return length
  }

  /// Ends the current clause, and starts one with this link.
  private mutating func begin(_ link: Link) {
    endUnknown()
    // `都发现不了` means "none detects it", so a negated "all" becomes "none".
    if isDetailed, current.isNegated, current.tokens.contains("都"), !current.tokens.contains("是") {
      current.terms = current.terms.map { ["all", "both"].contains($0) ? "none" : $0 }
    }
    // An action that is refused or fails does not happen, so it moves to a negated clause.
    let prevented: [String] = isDetailed ? current.terms.flatMap { Lexicon.prevents[$0] ?? [] } : []
    let refused: [String] = current.terms.filter(prevented.contains)
    if !current.isNegated, !refused.isEmpty {
      current.terms.removeAll(where: refused.contains)
      clauses.append(current)
      current = Clause(terms: refused, negations: 1)
    }
    if current.isEmpty {
      // `, and so` is one link.
      current = Clause(link: link == .comma ? current.link : link)
    } else {
      clauses.append(current)
      current = Clause(link: link)
    }
  }

  /// Converts the run of unknown Chinese characters to terms: overlapping pairs, or a single
  /// character.
  private mutating func endUnknown() {
    current.terms += unknown.count == 1 ? unknown : zip(unknown, unknown.dropFirst()).map(+)
    unknown = []
  }

  /// True if `a` is the letter of a choice rather than an article.
  private static func isLetter(_ tokens: [String], at index: Int) -> Bool {
    guard let next = tokens.dropFirst(index + 1).first else { return true }
    return next.hasHan || next.isLetterChoice
      || [",", "and", "is", "or", "because", "since", "then", "it", "the"].contains(next)
  }

  /// True for a number that is not a count: the pronoun in `a new one`, or the total in
  /// `1 of the 3`.
  private static func isNoCount(_ token: String, after tokens: [String]) -> Bool {
    let words: [String] = tokens.filter { $0 != "the" }
    if words.last == "of" { return words.dropLast().contains { Numeral.leading([$0]) != nil } }
    return token == "one"
      && ["new", "old", "each", "that", "this", "first", "second", "third", "fourth", "last"]
        .contains(words.last)
  }

  /// Tokens with flags, paths and compounds reduced to their words.
  static func tokens(in text: String) -> [String] {
    var text: String = text.narrowed
    for arrow in ["->", "=>", "→", " > "] { text = text.replacing(arrow, with: " then ") }
    text = text.replacing("./", with: " relative ").replacing("、", with: " and ")
    return Phrase(text).tokens.flatMap { token -> [String] in
      var word: Substring = token.trimmingPrefix("http://").drop { "/<".contains($0) }
      if word.dropFirst().first?.isNumber != true { word = word.drop { $0 == "-" } }
      if word.hasSuffix(">") { word.removeLast() }
      if word.hasSuffix("'s"), !fillers.contains([token]) { word.removeLast(2) }
      guard !word.isEmpty, !word.contains("!=") else { return [token] }
      return word.split(separator: "=").flatMap { part -> [String] in
        let pieces: [String] = part.split(separator: "-", omittingEmptySubsequences: false)
          .map(String.init)
        let isWord = { (piece: String) -> Bool in !piece.isEmpty && piece.allSatisfy(\.isLetter) }
        if pieces.allSatisfy(isWord) { return pieces }
        if pieces.count == 2, isWord(pieces[0]), Int(pieces[1]) != nil { return [pieces.joined()] }
        return [String(part)]
      }
    }
  }

  private static let links: [(link: Link, words: PhraseList)] = Link.allCases.map {
    ($0, Vocabulary.list("link " + $0.rawValue))
  }

  private static let negations: PhraseList = Vocabulary.list("sentence negations")

  private static let fillers: PhraseList = Vocabulary.list("sentence fillers")
}
