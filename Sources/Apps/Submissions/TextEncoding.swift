import Messages
import Platform
import Tree

/// The encoding of a roster, with what is needed to write the file back as it was.
package struct TextEncoding: Equatable, Sendable {
  private static let marks: [(name: String, mark: [UInt8])] = [
    ("UTF-8", [0xEF, 0xBB, 0xBF]), ("UTF-16LE", [0xFF, 0xFE]), ("UTF-16BE", [0xFE, 0xFF]),
  ]
  private static let aliases: [String: String] = [
    "utf8": "UTF-8", "utf8sig": "UTF-8", "utf16": "UTF-16LE", "utf16le": "UTF-16LE",
    "utf16be": "UTF-16BE", "gbk": "GB18030", "gb2312": "GB18030", "cp936": "GB18030",
    "cp1252": "WINDOWS-1252", "windows1252": "WINDOWS-1252", "latin1": "WINDOWS-1252",
    "iso88591": "WINDOWS-1252",
  ]

  /// The name that iconv knows.
  let name: String
  /// The file's byte order mark; empty if it has none.
  private var mark: [UInt8] = []
  /// True if `LegacyEncoding` guessed the encoding, so it may be wrong.
  private(set) var isGuess: Bool = false

  /// Returns nil if the system does not know the name.
  package init?(named name: String) {
    self.name = Self.aliases[name.alphanumericKey] ?? name.uppercased()
    // Reject names that iconv treats specially: an empty name is the locale's encoding, and a slash
    // starts lossy options such as //IGNORE.
    guard !name.alphanumericKey.isEmpty, !name.contains("/"), encode("a") != nil else { return nil }
  }

  /// A byte order mark takes precedence over `declared`.
  init(of bytes: [UInt8], declared: TextEncoding?) throws(RosterError) {
    if let known = Self.marks.first(where: { bytes.starts(with: $0.mark) }) {
      (name, mark) = known
    } else if let declared {
      name = declared.name
    } else if let order = TextDecoding.utf16Order(bytes) {
      name = order == .little ? "UTF-16LE" : "UTF-16BE"
    } else if TextDecoding.utf8(bytes[...]) != nil {
      name = "UTF-8"
    } else if let guess = LegacyEncoding.guess(bytes) {
      name = guess
      isGuess = true
    } else {
      let line = bytes.prefix { $0 < 0x80 }.count { $0 == 10 } + 1
      let message = Text(
        "the file is not UTF-8, and its encoding is unclear; name it, such as --encoding windows-1252 or --encoding gb18030, or save the file as CSV UTF-8",
        "文件不是 UTF-8 编码，且无法确定其编码；请指定编码（如 --encoding gb18030 或 --encoding windows-1252），或另存为 CSV UTF-8"
      )
      throw RosterError(line: line, message: message)
    }
  }

  /// The text as UTF-8 without a byte order mark, or nil if the bytes are invalid.
  func decode(_ bytes: [UInt8]) -> [UInt8]? {
    let body = bytes.dropFirst(mark.count)
    switch name {
    case "UTF-8": return TextDecoding.utf8(body) == nil ? nil : Array(body)
    case "UTF-16LE", "UTF-16BE":
      let text = String(utf16Bytes: bytes, isLittleEndian: name == "UTF-16LE")
      return encode(text) == bytes ? Array(text.utf8) : nil
    default: return Bytes.convert(bytes, from: name, to: "UTF-8")
    }
  }

  /// Returns nil if the encoding lacks a character of the text.
  func encode(_ text: String) -> [UInt8]? {
    switch name {
    case "UTF-8": return mark + text.utf8
    case "UTF-16LE", "UTF-16BE":
      let isLittleEndian = name == "UTF-16LE"
      var bytes = mark
      for unit in text.utf16 {
        let ordered = isLittleEndian ? unit : unit.byteSwapped
        bytes.append(UInt8(ordered & 0xFF))
        bytes.append(UInt8(ordered >> 8))
      }
      return bytes
    default: return Bytes.convert(Array(text.utf8), from: "UTF-8", to: name)
    }
  }
}
