/// Typed text as lowercase tokens: words, single Chinese characters, and `,` between clauses.
package struct Phrase: Hashable, Sendable {
  var tokens: [String]

  package init(tokens: some Sequence<String>) { self.tokens = Array(tokens) }

  package init(_ text: String) {
    let characters = Array(text.narrowed.lowercased().map { $0 == "’" ? "'" : $0 })
    var tokens = [String]()
    var word = ""
    func endWord() {
      while let last = word.last, "'_".contains(last) { word.removeLast() }
      while let first = word.first, "'_".contains(first) { word.removeFirst() }
      if ["-", "--", "—", "——", "–"].contains(word) { word = "," }
      if !word.isEmpty, word != "," || tokens.last ?? "," != "," { tokens.append(word) }
      word = ""
    }
    for (index, character) in characters.enumerated() {
      let rest = characters[(index + 1)...]
      let continues = rest.first.map { $0.isASCII && !" .,!?)\"'`".contains($0) } ?? false
      // Punctuation is part of a word in `1,450`, `10.0.0.1`, `nginx:1.27` and `!=`, but not in
      // `b.`.
      let isInWord =
        switch character {
        case ",":
          word.last?.isNumber == true && rest.prefix(4).prefix(while: \.isNumber).count == 3
        case ".": continues && (word.isEmpty ? rest.first?.isNumber == true : !word.isLetterChoice)
        case ":": continues && !word.isEmpty && !word.isLetterChoice
        case "!": continues && word.isEmpty
        default: !character.isHan && !character.isWhitespace && !Self.marks.contains(character)
        }
      if isInWord {
        word.append(character)
        continue
      }
      endWord()
      if ",.:;!?、…()".contains(character) {
        word = ","
      } else if character.isHan, !Self.marks.contains(character) {
        word = String(character)
      }
      endWord()
    }
    endWord()
    if tokens.last == "," { tokens.removeLast() }
    self.tokens = tokens
  }

  private static let marks: Set<Character> = Set(";?、…()[]\"`“”‘「」『』【】《》")

  var isEmpty: Bool { tokens.isEmpty }
  package var clauses: [Phrase] { tokens.split(separator: ",").map { Phrase(tokens: $0) } }
  /// The tokens without the breaks between clauses.
  package var words: [String] { tokens.filter { $0 != "," } }

  /// The words as text, with spaces only between those that are not Chinese.
  package var text: String {
    words.reduce("") { text, word in
      text + (text.last?.isHan == false && !word.hasHan ? " " : "") + word
    }
  }

  /// Every phrase that results from removing any number of fillers from the two ends, longest
  /// first.
  var cores: [Phrase] {
    let words = words
    var starts = [0]
    var ends = [words.count]
    for start in words.indices where starts.contains(start) {
      starts += Vocabulary.leading.lengths(in: words, at: start).map { start + $0 }
    }
    for start in words.indices.reversed()
    where Vocabulary.trailing.lengths(in: words, at: start).contains(where: {
      ends.contains(start + $0)
    }) {
      ends.append(start)
    }
    let ranges = (0..<words.count).filter(starts.contains).flatMap { start in
      ends.filter { $0 > start }.map { start..<$0 }
    }
    return ranges.sorted { $0.count > $1.count }.map { Phrase(tokens: words[$0]) }
  }

  /// Removes the phrases that are in any of the lists. The longest entry wins at each position.
  package func removing(_ lists: PhraseList...) -> Phrase {
    var kept = [String]()
    var index = 0
    while index < tokens.count {
      let length = lists.flatMap { $0.lengths(in: tokens, at: index) }.max()
      if length == nil { kept.append(tokens[index]) }
      index += length ?? 1
    }
    return Phrase(tokens: kept)
  }

  /// True when the phrase has only fillers.
  var isFiller: Bool { removing(Vocabulary.leading, Vocabulary.trailing).words.isEmpty }
}

/// A set of phrases to search for in tokens. Its source text separates them with `|` or newlines.
package struct PhraseList: Sendable {
  private let entries: [String: [[String]]]

  package init(_ text: String) {
    let phrases = text.split { $0 == "|" || $0 == "\n" }.map { Phrase(String($0)).words }
    entries = Dictionary(grouping: phrases.filter { !$0.isEmpty }) { $0[0] }
  }

  /// The lengths of the entries that start at a position.
  package func lengths(in tokens: [String], at index: Int) -> [Int] {
    (entries[tokens[index]] ?? []).filter { tokens[index...].starts(with: $0) }.map(\.count)
  }

  /// True if the tokens are exactly one of the entries.
  package func contains(_ tokens: [String]) -> Bool {
    tokens.first.flatMap { entries[$0] }?.contains(tokens) ?? false
  }

  /// The range of the first entry that occurs in the tokens. The longest entry at that position
  /// wins.
  package func firstRange(in tokens: [String]) -> Range<Int>? {
    for index in tokens.indices {
      if let length = lengths(in: tokens, at: index).max() { return index..<index + length }
    }
    return nil
  }

  package func occurs(in tokens: [String]) -> Bool { firstRange(in: tokens) != nil }
}

extension String {
  /// True for a single letter from a to z.
  var isLetterChoice: Bool { utf8.count == 1 && ("a"..."z").contains(self) }
  /// The word without the final `s` of a plural or a third-person verb. Use it only for comparison.
  var stem: String { count > 3 && hasSuffix("s") ? String(dropLast()) : self }

  /// The word without its inflection: `restarts`, `restarted` and `restarting` have the same root.
  var root: String {
    var root: Substring = self[...]
    if let ending = ["ing", "ed", "es", "s"].first(where: hasSuffix),
      count >= ending.count + 3
    {
      root.removeLast(ending.count)
    }
    if root.count > 3, root.last == "e" || root.last == root.dropLast().last,
      root.last?.isLetter == true
    {
      root.removeLast()
    }
    return String(root)
  }

  /// The text without surrounding punctuation and quotes.
  package var bare: String {
    let marks = ".,!?;:()'\"`“”‘’「」 、"
    var text = self[...]
    while let last = text.last, marks.contains(last) { text.removeLast() }
    while let first = text.first, marks.contains(first) { text.removeFirst() }
    return String(text)
  }
}
