import Wire

/// Percent-encoding and normalization of request paths.
///
/// `URLComponents` rejects the invalid URLs that real servers and clients accept.
package enum URLPath {
  /// Splits a request target into its path and query. The path is decoded and normalized as nginx
  /// does. Returns nil if `..` leads above the root.
  package static func parse(_ target: String) -> (String, String)? {
    let url = URLParts(target)
    let raw: String = url.path.isEmpty ? "/" : url.path
    let query: String = url.query ?? ""
    guard let path = normalized(raw.percentDecoded) else { return nil }
    return (path, query)
  }

  private static func normalized(_ path: String) -> String? {
    guard path.contains("/.") || path.contains("//") else { return path }
    var parts: [Substring] = []
    let pieces = path.split(separator: "/", omittingEmptySubsequences: false).dropFirst()
    for (index, piece) in pieces.enumerated() {
      let isLast = index == pieces.count - 1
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

  /// Percent-encodes the bytes that nginx escapes in links and redirects.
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
  /// The text before the first `mark`, or the whole string if there is none.
  func prefixed(upTo mark: Character) -> String {
    firstIndex(of: mark).map { String(self[..<$0]) } ?? self
  }
}
