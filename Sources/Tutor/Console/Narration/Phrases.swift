/// Sentences that were put together in English, said in another language: each `%` stands for what was filled in.
package struct Phrases: Sendable {
  private let patterns: [(english: String, other: String)]

  package init(_ patterns: [(String, String)]) { self.patterns = patterns.map { ($0.0, $0.1) } }

  /// nil where none of the patterns fits.
  package func translated(_ english: String) -> String? {
    for (pattern, other) in patterns {
      if let parts = Self.parts(of: english, pattern) { return Self.filled(other, parts) }
    }
    return nil
  }

  /// The substrings that match each `%` of a pattern; nil when the text does not match.
  private static func parts(of text: String, _ pattern: String) -> [String]? {
    let fixed = pattern.split(separator: "%", omittingEmptySubsequences: false)
    guard let first = fixed.first, let last = fixed.last, text.hasPrefix(first) else { return nil }
    guard fixed.count > 1 else { return text == pattern ? [] : nil }
    var rest = text.dropFirst(first.count)
    var parts: [String] = []
    for piece in fixed.dropFirst().dropLast() {
      guard let found = rest.firstRange(of: piece) else { return nil }
      parts.append(String(rest[..<found.lowerBound]))
      rest = rest[found.upperBound...]
    }
    guard rest.hasSuffix(last) else { return nil }
    return parts + [String(rest.dropLast(last.count))]
  }

  private static func filled(_ pattern: String, _ parts: [String]) -> String {
    let fixed = pattern.split(separator: "%", omittingEmptySubsequences: false)
    var text = ""
    for (place, piece) in fixed.enumerated() {
      text += piece
      if place < fixed.count - 1, parts.indices.contains(place) { text += parts[place] }
    }
    return text
  }
}
