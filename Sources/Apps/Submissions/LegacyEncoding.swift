import Platform

/// Tells GB18030 from Windows-1252, the encodings of Excel's plain CSV in China and in the West.
///
/// Many files are valid in both. In Western names, non-ASCII bytes are accented letters among ASCII
/// ones. In Chinese names, they form runs of two-byte characters, most of which are in GB 2312.
enum LegacyEncoding {
  private static let sampleWords: Int = 10_000

  /// Returns the name for iconv, or nil if the evidence is mixed or fits neither encoding.
  static func guess(_ bytes: [UInt8]) -> String? {
    var chinese = 0
    var western = 0
    var seen = 0
    var rest = bytes[...]
    while seen < sampleWords, let high = rest.firstIndex(where: { $0 >= 0x80 }) {
      let start = rest[..<high].lastIndex { !isLetter($0) }.map { $0 + 1 } ?? rest.startIndex
      let word = rest[start...].prefix { $0 >= 0x80 || isLetter($0) }
      rest = rest[word.endIndex...]
      seen += 1
      if isChinese(word) {
        chinese += 1
      } else if isWestern(word) {
        western += 1
      }
    }
    let isValid = { (name: String) in Bytes.convert(bytes, from: name, to: "UTF-8") != nil }
    if chinese > 2 * western { return isValid("GB18030") && !isAlphabetic(bytes) ? "GB18030" : nil }
    let isClear = western > 2 * chinese || chinese == 0 && !isValid("GB18030")
    // UTF-8 with a few damaged bytes would otherwise pass as Windows-1252.
    return isClear && isValid("WINDOWS-1252") && !isMostlyUTF8(bytes) ? "WINDOWS-1252" : nil
  }

  private static func isLetter(_ byte: UInt8) -> Bool { (0x61...0x7A).contains(byte | 0x20) }

  /// Whether a word, read as GB18030, is one GB 2312 character without letters, or has a run of
  /// two-byte characters that includes one.
  private static func isChinese(_ word: ArraySlice<UInt8>) -> Bool {
    var run = 0
    var hasCommon = false
    var hasLetters = false
    var rest = word
    while let lead = rest.popFirst() {
      guard lead >= 0x80, let trail = rest.popFirst() else {
        run = 0
        hasCommon = false
        hasLetters = true
        continue
      }
      run += 1
      hasCommon = hasCommon || (0xA1...0xF7).contains(lead) && trail >= 0xA1
      if run >= 2, hasCommon { return true }
    }
    return hasCommon && !hasLetters
  }

  private static func isWestern(_ word: ArraySlice<UInt8>) -> Bool {
    // In Windows-1252: the letters below 0xC0, apostrophes, dashes and the no-break space.
    let others: [UInt8] = [0x8A, 0x8C, 0x8E, 0x9A, 0x9C, 0x9E, 0x9F, 0x92, 0xB4, 0x96, 0x97, 0xA0]
    return word.contains(where: isLetter)
      && word.allSatisfy { $0 < 0x80 || $0 >= 0xC0 || others.contains($0) }
  }

  /// Detects the Windows code pages for Cyrillic, Greek and Hebrew. Their lowercase letters are at
  /// 0xE0 and above, where GB18030 has only rare characters.
  private static func isAlphabetic(_ bytes: [UInt8]) -> Bool {
    let high = bytes.prefix(1 << 20).filter { $0 >= 0x80 }
    return high.count > 6 && high.count { $0 >= 0xE0 } * 4 > high.count * 3
  }

  private static func isMostlyUTF8(_ bytes: [UInt8]) -> Bool {
    let scalars = String(decoding: bytes.prefix(1 << 20), as: UTF8.self).unicodeScalars
    let damaged = scalars.count { $0 == "\u{FFFD}" }
    return scalars.count { !$0.isASCII } - damaged >= max(1, damaged)
  }
}
