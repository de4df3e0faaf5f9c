import Platform

/// The type of a file, judged from its first bytes.
enum FileKind: Equatable {
  case zip, emptyZip, transcript, other
  case unsupportedArchive(String)

  static let prefixLength: Int = 64 << 10

  private static let signatures: [(offset: Int, bytes: [UInt8], kind: FileKind)] = [
    (0, Array("PK\u{3}\u{4}".utf8), .zip),
    (0, Array("PK\u{5}\u{6}".utf8), .emptyZip),
    (0, Array("PK\u{7}\u{8}".utf8), .zip),
    (0, Array("Rar!\u{1A}".utf8), .unsupportedArchive("rar")),
    (0, [0x37, 0x7A, 0xBC, 0xAF], .unsupportedArchive("7z")),
    (0, [0x1F, 0x8B], .unsupportedArchive("gzip")),
    (0, Array("BZh".utf8), .unsupportedArchive("bzip2")),
    (0, [0xFD, 0x37, 0x7A, 0x58, 0x5A], .unsupportedArchive("xz")),
    (0, [0x28, 0xB5, 0x2F, 0xFD], .unsupportedArchive("zstd")),
    (257, Array("ustar\0".utf8), .unsupportedArchive("tar")),
    (257, Array("ustar  \0".utf8), .unsupportedArchive("tar")),
  ]

  init(prefix: [UInt8]) {
    let match = Self.signatures.first { prefix.dropFirst($0.offset).starts(with: $0.bytes) }
    self = match?.kind ?? (Self.isTranscript(prefix) ? .transcript : .other)
  }

  /// Recognizes an asciicast header or, if that is damaged, a kubestep record in the first lines.
  private static func isTranscript(_ prefix: [UInt8]) -> Bool {
    let text: String? = try? TextEncoding(of: prefix, declared: nil).decode(
      prefix, allowsCutEnd: true)
    let lines = (text.map { Array($0.utf8) } ?? prefix).split(maxSplits: 16) {
      $0 == 0x0A || $0 == 0x0D
    }
    guard let first = lines.first else { return false }
    return isHeader(compact(first)) || lines.contains { isKubestepEvent(compact($0.prefix(64))) }
  }

  /// Removes spaces and control characters.
  private static func compact(_ line: ArraySlice<UInt8>) -> String {
    String(decoding: line.filter { $0 > UInt8(ascii: " ") }, as: UTF8.self)
  }

  private static func isHeader(_ line: String) -> Bool {
    func has(_ key: String) -> Bool { line.hasBytes("\"\(key)\":") }
    return line.hasPrefix("{") && has("version") && (has("term") || has("width") && has("height"))
  }

  private static func isKubestepEvent(_ line: String) -> Bool {
    line.hasPrefix("[") && line.drop { $0 != "," }.hasPrefix(#","k","{"#)
  }
}
