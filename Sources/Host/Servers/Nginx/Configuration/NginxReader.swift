/// Takes a configuration file apart into words (`ngx_conf_read_token`).
struct NginxReader {
  let file: String
  private let bytes: [UInt8]
  private var place = 0
  private(set) var line = 1

  init(_ text: [UInt8], file: String) {
    bytes = text
    self.file = file
  }

  /// The end of a run of words.
  enum End: Hashable { case semicolon, opening, closing, file }

  private func problem(_ text: String) -> NginxProblem {
    NginxProblem(text, in: file, line: line)
  }

  /// The next words up to `;`, `{`, `}` or the end.
  mutating func words() throws(NginxProblem) -> (words: [String], end: End) {
    var words: [String] = []
    while place < bytes.count {
      let byte = bytes[place]
      place += 1
      switch byte {
      case 10: line += 1
      case 32, 9, 13: continue
      case UInt8(ascii: "#"):
        while place < bytes.count, bytes[place] != 10 { place += 1 }
      case UInt8(ascii: ";"), UInt8(ascii: "{"):
        let isEnd = byte == UInt8(ascii: ";")
        if words.isEmpty { throw problem("unexpected \"\(isEnd ? ";" : "{")\"") }
        return (words, isEnd ? .semicolon : .opening)
      case UInt8(ascii: "}"):
        if !words.isEmpty { throw problem("unexpected \"}\"") }
        return ([], .closing)
      case UInt8(ascii: "\""), UInt8(ascii: "'"): words.append(try quoted(byte))
      default:
        place -= 1
        words.append(plain())
      }
    }
    if !words.isEmpty { throw problem("unexpected end of file, expecting \";\" or \"}\"") }
    return ([], .file)
  }

  private mutating func quoted(_ mark: UInt8) throws(NginxProblem) -> String {
    let start = place
    let firstLine = line
    while place < bytes.count, bytes[place] != mark {
      if bytes[place] == 10 { line += 1 }
      place += bytes[place] == UInt8(ascii: "\\") ? 2 : 1
    }
    guard place < bytes.count else {
      // The buffer of 4096 bytes is full before the end of a long file is reached.
      if bytes.count - start > 4095 {
        line = firstLine
        throw problem(
          "too long parameter, probably missing terminating \"\(Character(Unicode.Scalar(mark)))\" character"
        )
      }
      throw problem("unexpected end of file, expecting \";\" or \"}\"")
    }
    let word = unescaped(bytes[start..<place])
    place += 1
    guard place < bytes.count else { return word }
    let next = bytes[place]
    // A parenthesis behind the quote is a word of its own: `if ($a = "b")`.
    if ![32, 9, 13, 10, UInt8(ascii: ";"), UInt8(ascii: "{"), UInt8(ascii: ")")].contains(next) {
      throw problem("unexpected \"\(Character(Unicode.Scalar(next)))\"")
    }
    return word
  }

  private mutating func plain() -> String {
    let start = place
    var isVariable = false
    while place < bytes.count {
      let byte = bytes[place]
      if byte == UInt8(ascii: "{"), isVariable {
        place += 1
        continue
      }
      isVariable = byte == UInt8(ascii: "$")
      if byte == UInt8(ascii: "\\") {
        place += 2
        continue
      }
      if [32, 9, 13, 10, UInt8(ascii: ";"), UInt8(ascii: "{")].contains(byte) { break }
      place += 1
    }
    place = min(place, bytes.count)
    return unescaped(bytes[start..<place])
  }

  private func unescaped(_ word: ArraySlice<UInt8>) -> String {
    var result: [UInt8] = []
    var place = word.startIndex
    while place < word.endIndex {
      if word[place] == UInt8(ascii: "\\"), place + 1 < word.endIndex {
        switch word[place + 1] {
        case UInt8(ascii: "\""), UInt8(ascii: "'"), UInt8(ascii: "\\"): place += 1
        case UInt8(ascii: "t"):
          result.append(9)
          place += 2
          continue
        case UInt8(ascii: "r"):
          result.append(13)
          place += 2
          continue
        case UInt8(ascii: "n"):
          result.append(10)
          place += 2
          continue
        default: break
        }
      }
      result.append(word[place])
      place += 1
    }
    return String(decoding: result, as: UTF8.self)
  }
}
