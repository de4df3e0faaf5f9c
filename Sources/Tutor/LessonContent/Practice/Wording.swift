/// A text as a sequence of words, for keyword matching. Each Chinese character is one word.
struct Wording: Sendable {
  struct Word: Sendable {
    let text: String
    let stem: String
    let isHan: Bool
  }

  let words: [Word]

  private static let ignored: Set<String> = ["a", "an", "the", "的", "了"]

  init(_ text: String) {
    var words = [Word]()
    var current = ""
    func endWord(isHan: Bool = false) {
      defer { current = "" }
      guard !current.isEmpty, !Self.ignored.contains(current) else { return }
      words.append(Word(text: current, stem: isHan ? current : Self.stem(current), isHan: isHan))
    }
    for character in text.narrowed.lowercased() {
      if character.isHan {
        endWord()
        current = String(character)
        endWord(isHan: true)
      } else if character.isLetter || character.isNumber {
        current.append(character)
      } else if character != "'" && character != "’" {
        endWord()
      }
    }
    endWord()
    self.words = words
  }

  /// Whether the words of `phrase` occur in a row. Inflection and word breaks are ignored, so
  /// `kube-proxy` occurs in `kubeproxy`, and `load balancer` in `load-balancing`.
  func contains(_ phrase: Wording) -> Bool {
    guard let last = phrase.words.last else { return false }
    let stems = phrase.words.map(\.stem).joined()
    let compound = phrase.words.dropLast().map(\.text).joined() + last.stem
    let initial = phrase.words[0].text.utf8.first
    return words.indices.contains { start in
      words[start].text.utf8.first == initial
        && (spells(stems, from: start, \.stem) || spells(compound, from: start, \.text))
    }
  }

  /// Whether the words from `start` on spell `target`: the last by its stem, the others by `form`.
  private func spells(_ target: String, from start: Int, _ form: (Word) -> String) -> Bool {
    var rest = target[...]
    for word in words[start...] {
      if rest == word.stem { return true }
      guard rest.hasPrefix(form(word)) else { return false }
      rest = rest.dropFirst(form(word).count)
    }
    return false
  }

  // MARK: Stems

  /// English endings and their replacements. The first match of each group applies.
  private static let endings: [[(String, String)]] = [
    [("ies", "y"), ("ied", "y"), ("ss", "ss"), ("us", "us"), ("s", "")],
    [("iness", "y"), ("ness", ""), ("ally", ""), ("ly", "l"), ("ment", "")],
    [("iation", ""), ("ion", ""), ("ing", ""), ("ed", "")],
    [("er", ""), ("or", ""), ("e", "")],
    [("at", ""), ("iz", "is"), ("al", ""), ("ll", "l"), ("nn", "n"), ("pp", "p"), ("tt", "t")],
  ]

  /// A form shared by a word's inflections: `schedules`, `scheduler` and `scheduling` give `schedul`.
  private static func stem(_ word: String) -> String {
    var stem = word
    for group in endings {
      guard let (ending, replacement) = group.first(where: { stem.hasSuffix($0.0) }) else {
        continue
      }
      let shorter = String(stem.dropLast(ending.count)) + replacement
      if shorter.count >= 3 { stem = shorter }
    }
    return stem
  }
}
