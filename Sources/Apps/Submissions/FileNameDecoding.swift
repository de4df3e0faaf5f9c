/// Decodes file names whose encoding is not declared.
enum FileNameDecoding {
  /// Latin, Greek, Cyrillic, Armenian, Hebrew and Arabic: the scripts with two bytes in UTF-8.
  private static let scripts: [ClosedRange<UInt32>] = [
    0x80...0x36F, 0x370...0x3FF, 0x400...0x52F, 0x530...0x58F, 0x590...0x5FF, 0x600...0x6FF,
  ]

  /// Tries UTF-8, GBK and then code page 437, the default of the zip format.
  static func decode(_ bytes: [UInt8]) -> String {
    if let name = TextDecoding.utf8(bytes[...]) {
      return isMisreadGBK(name) ? TextDecoding.convert(bytes, from: "GB18030") ?? name : name
    }
    return TextDecoding.convert(bytes, from: "GB18030")
      ?? TextDecoding.convert(bytes, from: "CP437")
      ?? String(decoding: bytes, as: UTF8.self)
  }

  /// Some GBK names, such as 郑伟, are also valid UTF-8, where they read as a mix of scripts.
  private static func isMisreadGBK(_ name: String) -> Bool {
    guard name.utf8.allSatisfy({ $0 < 0x80 || (0xA1...0xDF).contains($0) }) else { return false }
    return name.unicodeScalars.split(whereSeparator: \.isASCII).contains { word in
      !scripts.contains { script in word.allSatisfy { script.contains($0.value) } }
    }
  }
}
