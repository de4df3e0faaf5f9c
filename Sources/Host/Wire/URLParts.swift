/// The components of a URL, without decoding (RFC 3986, section 3).
///
/// Like curl, it assumes that a URL without a scheme starts with its host. It rejects nothing,
/// because each program has its own rules and messages.
package struct URLParts: Hashable, Sendable {
  /// In lowercase, without `://`.
  package private(set) var scheme: String?
  /// `NAME` or `NAME:PASSWORD`.
  package private(set) var user: String?
  /// An IPv6 address keeps its brackets.
  package let host: String
  /// What follows the host's colon, which need not be a number.
  package private(set) var port: String?
  package let path: String
  package private(set) var query: String?

  package init(_ text: some StringProtocol) {
    var rest: Substring = String(text).prefix { $0 != "#" }
    let name: Substring = rest.prefix {
      $0.isASCII && ($0.isLetter || $0.isNumber) || "+-.".contains($0)
    }
    if !name.isEmpty, rest[name.endIndex...].hasPrefix("://") {
      scheme = name.lowercased()
      rest = rest[name.endIndex...].dropFirst(3)
    }
    if let mark = rest.firstIndex(of: "?") {
      query = String(rest[mark...].dropFirst())
      rest = rest[..<mark]
    }
    var authority: Substring = rest.prefix { $0 != "/" }
    path = String(rest[authority.endIndex...])
    if let mark = authority.lastIndex(of: "@") {
      user = String(authority[..<mark])
      authority = authority[mark...].dropFirst()
    }
    let bracket: Substring.Index? = authority.hasPrefix("[") ? authority.firstIndex(of: "]") : nil
    if let colon = authority[(bracket ?? authority.startIndex)...].firstIndex(of: ":") {
      port = String(authority[colon...].dropFirst())
      authority = authority[..<colon]
    }
    host = String(authority)
  }

  package var isHTTP: Bool { scheme == "http" || scheme == "https" }
  package var password: String? {
    user.flatMap { user in user.firstIndex(of: ":").map { String(user[$0...].dropFirst()) } }
  }
  /// The host with its port.
  package var authority: String { host + (port.map { ":" + $0 } ?? "") }
  /// The path with its query.
  package var target: String { path + (query.map { "?" + $0 } ?? "") }

  /// The target of a client's request: never empty, and without `.` and `..` (RFC 3986, section
  /// 5.2.4).
  package var requestTarget: String {
    var segments: [Substring] = []
    let rawSegments: [Substring] = path.split(separator: "/", omittingEmptySubsequences: false)
    for segment in rawSegments.dropFirst() where segment != "." {
      if segment == ".." { _ = segments.popLast() } else { segments.append(segment) }
    }
    if rawSegments.last == "." || rawSegments.last == ".." { segments.append("") }
    return "/" + segments.joined(separator: "/") + (query.map { "?" + $0 } ?? "")
  }
}
