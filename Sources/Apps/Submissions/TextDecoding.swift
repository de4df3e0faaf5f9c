import Platform
import Tree

/// Text decoding that needs iconv or a heuristic: GBK, and UTF-16 without a byte order mark. The
/// simulation's own decoding is in `String+Encoding.swift`.
package enum TextDecoding {
  enum ByteOrder { case little, big }

  private static let utf8BOM: [UInt8] = [0xEF, 0xBB, 0xBF]

  /// Decodes UTF-8, UTF-16 or GB18030, removing any byte order mark. Returns nil if none fits.
  package static func decode(_ bytes: [UInt8]) -> String? {
    if bytes.starts(with: utf8BOM) { return utf8(bytes.dropFirst(utf8BOM.count)) }
    if let order = utf16Order(bytes) {
      let text = String(utf16Bytes: bytes, isLittleEndian: order == .little)
      return bytes.count.isMultiple(of: 2) && !text.unicodeScalars.contains("\u{FFFD}") ? text : nil
    }
    return utf8(bytes[...]) ?? convert(bytes, from: "GB18030")
  }

  /// Like `decode`, but drops a final character that was cut off and replaces invalid bytes.
  static func repairedUTF8(_ bytes: [UInt8]) -> [UInt8] {
    if let order = utf16Order(bytes) {
      return Array(String(utf16Bytes: bytes, isLittleEndian: order == .little).utf8)
    }
    let body = bytes.dropFirst(bytes.starts(with: utf8BOM) ? utf8BOM.count : 0)
    let complete = droppingPartialCharacter(body)
    if utf8(complete) != nil { return Array(complete) }
    return Array((decode(bytes) ?? String(decoding: body, as: UTF8.self)).utf8)
  }

  static func utf8(_ bytes: ArraySlice<UInt8>) -> String? {
    bytes.withUnsafeBufferPointer { String(validating: $0, as: UTF8.self) }
  }

  static func convert(_ bytes: [UInt8], from encoding: String) -> String? {
    Bytes.convert(bytes, from: encoding, to: "UTF-8").flatMap {
      utf8($0.dropFirst($0.starts(with: utf8BOM) ? utf8BOM.count : 0))
    }
  }

  private static func droppingPartialCharacter(_ bytes: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
    guard let lead = bytes.suffix(3).lastIndex(where: { !UTF8.isContinuation($0) }) else {
      return bytes
    }
    let length = (~bytes[lead]).leadingZeroBitCount
    return (2...4).contains(length) && lead + length > bytes.endIndex ? bytes[..<lead] : bytes
  }

  /// Detects UTF-16 by its byte order mark or, without one, by the zero bytes of ASCII characters.
  static func utf16Order(_ bytes: [UInt8]) -> ByteOrder? {
    if bytes.starts(with: [0xFF, 0xFE]) { return .little }
    if bytes.starts(with: [0xFE, 0xFF]) { return .big }
    let units = min(bytes.count / 2, 1024)
    guard bytes.prefix(units * 2).contains(0) else { return nil }
    let little = (0..<units).count { bytes[2 * $0] != 0 && bytes[2 * $0 + 1] == 0 }
    let big = (0..<units).count { bytes[2 * $0] == 0 && bytes[2 * $0 + 1] != 0 }
    guard abs(little - big) * 32 >= units else { return nil }
    return little > big ? .little : .big
  }
}
