/// Splits a configuration file into tokens (`ngx_conf_read_token`).
struct NginxReader {
  let file: String
  private let bytes: [UInt8]
  private var position = 0
  private(set) var line = 1

  init(_ text: [UInt8], file: String) {
    bytes = text
    self.file = file
  }

  /// The token that ends a directive's words: `;`, `{`, `}` or the end of the file.
  enum End: Hashable { case semicolon, opening, closing, file }

  private func problem(_ text: String) -> NginxProblem {
    NginxProblem(text, in: file, line: line)
  }

  /// The next words up to `;`, `{`, `}` or the end.
  mutating func words() throws(NginxProblem) -> (words: [String], end: End) {
    var words: [String] = []
    while position < bytes.count {
      let byte = bytes[position]
      position += 1
      switch byte {
      case 10: line += 1
      case 32, 9, 13: continue
      case UInt8(ascii: "#"):
        while position < bytes.count, bytes[position] != 10 { position += 1 }
      case UInt8(ascii: ";"), UInt8(ascii: "{"):
        let isEnd = byte == UInt8(ascii: ";")
        if words.isEmpty { throw problem("unexpected \"\(isEnd ? ";" : "{")\"") }
        return (words, isEnd ? .semicolon : .opening)
      case UInt8(ascii: "}"):
        if !words.isEmpty { throw problem("unexpected \"}\"") }
        return ([], .closing)
      case UInt8(ascii: "\""), UInt8(ascii: "'"): words.append(try quoted(byte))
      default:
        position -= 1
        words.append(plain())
      }
    }
    if !words.isEmpty { throw problem("unexpected end of file, expecting \";\" or \"}\"") }
    return ([], .file)
  }

  private mutating func quoted(_ quote: UInt8) throws(NginxProblem) -> String {
    let start = position
    let firstLine = line
    while position < bytes.count, bytes[position] != quote {
      if bytes[position] == 10 { line += 1 }
      position += bytes[position] == UInt8(ascii: "\\") ? 2 : 1
    }
    guard position < bytes.count else {
      // nginx's 4096-byte buffer fills before it reaches the end of a long file.
      if bytes.count - start > 4095 {
        line = firstLine
        throw problem(
          "too long parameter, probably missing terminating \"\(Character(Unicode.Scalar(quote)))\" character"
        )
      }
      throw problem("unexpected end of file, expecting \";\" or \"}\"")
    }
    let word = unescaped(bytes[start..<position])
    position += 1
    guard position < bytes.count else { return word }
    let next = bytes[position]
    // A `)` may follow the quote directly, and becomes a separate word: `if ($a = "b")`.
    if ![32, 9, 13, 10, UInt8(ascii: ";"), UInt8(ascii: "{"), UInt8(ascii: ")")].contains(next) {
      throw problem("unexpected \"\(Character(Unicode.Scalar(next)))\"")
    }
    return word
  }

  private mutating func plain() -> String {
    let start = position
    var isVariable = false
    while position < bytes.count {
      let byte = bytes[position]
      if byte == UInt8(ascii: "{"), isVariable {
        position += 1
        continue
      }
      isVariable = byte == UInt8(ascii: "$")
      if byte == UInt8(ascii: "\\") {
        position += 2
        continue
      }
      if [32, 9, 13, 10, UInt8(ascii: ";"), UInt8(ascii: "{")].contains(byte) { break }
      position += 1
    }
    position = min(position, bytes.count)
    return unescaped(bytes[start..<position])
  }

  private func unescaped(_ word: ArraySlice<UInt8>) -> String {
    var result: [UInt8] = []
    var position = word.startIndex
    while position < word.endIndex {
      if word[position] == UInt8(ascii: "\\"), position + 1 < word.endIndex {
        switch word[position + 1] {
        case UInt8(ascii: "\""), UInt8(ascii: "'"), UInt8(ascii: "\\"): position += 1
        case UInt8(ascii: "t"):
          result.append(9)
          position += 2
          continue
        case UInt8(ascii: "r"):
          result.append(13)
          position += 2
          continue
        case UInt8(ascii: "n"):
          result.append(10)
          position += 2
          continue
        default: break
        }
      }
      result.append(word[position])
      position += 1
    }
    return String(decoding: result, as: UTF8.self)
  }
}
