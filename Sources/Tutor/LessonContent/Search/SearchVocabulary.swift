import Hashing

/// Turns English and Chinese text into search terms. A term is the hash of a word's stem, or of the
/// canonical form of a listed synonym. Unlisted Chinese text becomes overlapping character pairs.
///
/// `search/words.txt` describes its own format.
package struct SearchVocabulary: Sendable {
  package typealias Term = UInt64

  /// The kind of question that a word such as "why" signals. Earlier cases take precedence.
  package enum Cue: String, CaseIterable, Sendable {
    case compare, why, how, define
  }

  package struct Analysis: Sendable {
    package var terms: [Term] = []
    package var cues: [Cue] = []

    package var kind: Cue? { Cue.allCases.first(where: cues.contains) }
  }

  /// A word, a flag or a Chinese character.
  private struct Token {
    let hash: Term
    let isHan: Bool
    let followsHan: Bool
  }

  /// The index in `meanings` for each phrase, or -1 if it only begins a longer one.
  private var phrases = SearchTable()
  private var meanings: [Analysis] = []
  private var weakTerms: Set<Term> = []

  /// Parses lines of the form `TERMS: PHRASE, PHRASE`, where each phrase stands for the terms. A
  /// term with `?` is a cue, and one with `~` is weak and weighs less.
  init(_ text: String) {
    for line in text.utf8.split(separator: UInt8(ascii: "\n")) where line.first != UInt8(ascii: "#")
    {
      guard let colon = line.firstIndex(of: UInt8(ascii: ":")) else { continue }
      var meaning = Analysis()
      for word in Substring(line[..<colon]).split(separator: " ") {
        if word.hasPrefix("?") {
          if let cue = Cue(rawValue: String(word.dropFirst())) { meaning.cues.append(cue) }
          continue
        }
        let terms: [Term] = Self.tokens(in: Array(word.utf8)).map(\.hash)
        meaning.terms += terms
        if word.hasPrefix("~") { weakTerms.formUnion(terms) }
      }
      for phrase in line[colon...].split(separator: UInt8(ascii: ",")) {
        var key: Term = 0
        for token in Self.tokens(in: Array(phrase)) {
          key = Self.joined(key, token.hash)
          if phrases[key] == nil { phrases.set(-1, for: key) }
        }
        phrases.set(meanings.count, for: key)
      }
      meanings.append(meaning)
    }
  }

  /// Character pairs overlap, so each counts for less than a word.
  package func weight(of term: Term) -> Double {
    let isCharacterPair: Bool = term & 1 == 1
    if isCharacterPair { return 0.45 }
    return weakTerms.contains(term) ? 0.35 : 1
  }

  func analyze(_ text: String) -> Analysis {
    let tokens: [Token] = Self.tokens(in: Array(text.utf8))
    var result = Analysis()
    result.terms.reserveCapacity(tokens.count)
    var index: Int = 0
    var followsUnlisted: Bool = false
    while index < tokens.count {
      if let (end, meaning) = longestPhrase(in: tokens, at: index) {
        for term in meanings[meaning].terms { result.terms.append(term) }
        for cue in meanings[meaning].cues { result.cues.append(cue) }
        index = end
        followsUnlisted = false
        continue
      }
      let token: Token = tokens[index]
      if !token.isHan {
        result.terms.append(token.hash)
      } else if token.followsHan, followsUnlisted {
        result.terms.append(Self.joined(tokens[index - 1].hash, token.hash) | 1)
      }
      followsUnlisted = true
      index += 1
    }
    return result
  }

  private func longestPhrase(in tokens: [Token], at start: Int) -> (end: Int, meaning: Int)? {
    var found: (end: Int, meaning: Int)?
    var key: Term = 0
    var index: Int = start
    while index < tokens.count {
      key = Self.joined(key, tokens[index].hash)
      guard let meaning = phrases[key] else { break }
      index += 1
      if meaning >= 0 { found = (index, meaning) }
    }
    return found
  }

  private static func joined(_ first: Term, _ second: Term) -> Term {
    ((first ^ (first >> 29)) &* 0x9E37_79B9_7F4A_7C15 &+ second) &* 0x0100_0000_01B3
  }

  private static func tokens(in text: [UInt8]) -> [Token] {
    var bytes: [UInt8] = text
    var tokens: [Token] = []
    tokens.reserveCapacity(bytes.count / 3)
    var index: Int = 0
    var endOfHan: Int = -1
    while index < bytes.count {
      let start: Int = index
      // These lead bytes cover the CJK Unified Ideographs.
      if bytes[index] >= 0xE4, bytes[index] <= 0xE9, index + 3 <= bytes.count {
        index += 3
        tokens.append(
          Token(hash: hash(bytes, start, index), isHan: true, followsHan: endOfHan == start))
        endOfHan = index
        continue
      }
      while index < bytes.count, isAlphanumeric(bytes[index]) {
        bytes[index] |= 0x20
        index += 1
      }
      guard index > start else {
        index += 1
        continue
      }
      // Keep the hyphen of a flag such as `-n`, so that it differs from a word.
      let isShortFlag: Bool =
        index - start <= 2 && start > 0 && bytes[start - 1] == UInt8(ascii: "-")
        && (start == 1 || !isAlphanumeric(bytes[start - 2]))
      let end: Int = stem(&bytes, start, index)
      let term: Term = hash(bytes, isShortFlag ? start - 1 : start, end)
      tokens.append(Token(hash: term, isHan: false, followsHan: false))
    }
    return tokens
  }

  private static func isAlphanumeric(_ byte: UInt8) -> Bool {
    (byte | 0x20) &- UInt8(ascii: "a") < 26 || byte &- UInt8(ascii: "0") < 10
  }

  /// Removes a word's inflection in place, and returns its new end.
  private static func stem(_ bytes: inout [UInt8], _ start: Int, _ wordEnd: Int) -> Int {
    var end: Int = wordEnd
    func ends(_ letter: Unicode.Scalar, _ distance: Int = 1) -> Bool {
      bytes[end - distance] == UInt8(ascii: letter)
    }
    if end - start > 3, ends("s"), !ends("s", 2) { end -= 1 }
    if end - start > 5, ends("i", 3), ends("n", 2), ends("g") {
      end -= 3
    } else if end - start > 4, ends("e", 2), ends("d") {
      end -= 2
    } else if end - start > 3, ends("e") {
      end -= 1
    }
    if end - start > 3, bytes[end - 1] == bytes[end - 2] { end -= 1 }
    if ends("y") { bytes[end - 1] = UInt8(ascii: "i") }
    return end
  }

  /// FNV-1a. The lowest bit is left for marking character pairs.
  private static func hash(_ bytes: [UInt8], _ start: Int, _ end: Int) -> Term {
    let hash: Term = FNV.hash64(bytes[start..<end])
    return hash << 1
  }
}
