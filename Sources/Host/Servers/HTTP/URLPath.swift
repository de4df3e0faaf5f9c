import Wire

/// The path of a request: decoded, and with its dots and doubled slashes resolved.
package enum URLPath {
  /// Path and query of a target; the path decoded and normalised as nginx does. Nil where it leaves the root.
  package static func parse(_ target: String) -> (String, String)? {
    let url = URLParts(target)
    let raw: String = url.path.isEmpty ? "/" : url.path
    let query: String = url.query ?? ""
    guard let path = normalised(decoded(raw)) else { return nil }
    return (path, query)
  }

  private static func normalised(_ path: String) -> String? {
    guard path.contains("/.") || path.contains("//") else { return path }
    var parts: [Substring] = []
    let pieces = path.split(separator: "/", omittingEmptySubsequences: false).dropFirst()
    for (place, piece) in pieces.enumerated() {
      let isLast = place == pieces.count - 1
      switch piece {
      case ".": if isLast { parts.append("") }
      case "..":
        guard !parts.isEmpty else { return nil }
        parts.removeLast()
        if isLast { parts.append("") }
      case "" where !isLast: continue
      default: parts.append(piece)
      }
    }
    return "/" + parts.joined(separator: "/")
  }

  /// Replaces `%41` by its byte.
  package static func decoded(_ text: String) -> String {
    guard text.utf8.contains(UInt8(ascii: "%")) else { return text }
    var result: [UInt8] = []
    let bytes = Array(text.utf8)
    var place = 0
    while place < bytes.count {
      if bytes[place] == UInt8(ascii: "%"), place + 2 < bytes.count,
        let value = UInt8(
          String(decoding: bytes[(place + 1)...(place + 2)], as: UTF8.self), radix: 16)
      {
        result.append(value)
        place += 3
      } else {
        result.append(bytes[place])
        place += 1
      }
    }
    return String(decoding: result, as: UTF8.self)
  }

  /// Escapes what may not stand in a URL, as nginx does in links and redirects.
  package static func encoded(_ text: String) -> String {
    var result = ""
    for byte in text.utf8 {
      let isPlain = byte > 32 && byte < 127 && !"%?#\"<>\\^`{|}".utf8.contains(byte)
      if isPlain {
        result.unicodeScalars.append(Unicode.Scalar(byte))
      } else {
        result += "%" + (byte < 16 ? "0" : "") + String(byte, radix: 16, uppercase: true)
      }
    }
    return result
  }
}

extension String {
  func prefixed(upTo mark: Character) -> String {
    firstIndex(of: mark).map { String(self[..<$0]) } ?? self
  }
}
