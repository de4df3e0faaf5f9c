/// The numbers that one answer of a numerical question accepts.
package struct NumericRange {
  private let middle: Double
  private let tolerance: Double
  /// How the answer is shown: the number without its tolerance, or the range.
  let label: String

  /// Reads `N`, `N:TOLERANCE`, `MIN..MAX` or `*`.
  package init?(_ text: String) {
    if text == "*" {
      middle = 0
      tolerance = .infinity
      label = text
    } else if let dots = text.firstRange(of: "..") {
      let first = text[..<dots.lowerBound].trimmed
      let last = text[dots.upperBound...].trimmed
      guard let low = Self.number(first), let high = Self.number(last) else { return nil }
      middle = low / 2 + high / 2
      tolerance = abs(high / 2 - low / 2)
      label = first + ".." + last
    } else {
      let parts = text.split(separator: ":", maxSplits: 1).map(\.trimmed)
      guard let first = parts.first, let value = Self.number(first),
        let margin = parts.count > 1 ? Self.number(parts[1]) : 0
      else { return nil }
      middle = value
      tolerance = abs(margin)
      label = first
    }
  }

  /// Like Moodle, allows for rounding errors in the 14th digit.
  func contains(_ value: Double) -> Bool {
    abs(value - middle) <= tolerance + 1e-14 * max(tolerance, abs(middle))
  }

  /// A finite decimal number, with an optional exponent.
  package static func number(_ text: String) -> Double? {
    guard text.utf8.allSatisfy({ $0.isASCIIDigit || "+-.eE".utf8.contains($0) }),
      let value = Double(text), value.isFinite
    else { return nil }
    return value
  }

  /// Removes thousands separators, as in `6,443`, or converts a decimal comma, as in `0,5`. Nil if
  /// the result is not a number.
  static func normalized(_ text: String) -> String? {
    let groups = text.split(separator: ",", omittingEmptySubsequences: false)
    let hasThousands =
      Int(groups[0]).map { $0 != 0 } == true
      && groups.dropFirst().allSatisfy { $0.prefix { $0 != "." }.count == 3 }
    let result = groups.joined(separator: hasThousands ? "" : ".")
    return number(result) == nil ? nil : result
  }
}

/// One answer of a short-answer question: `*` matches any text, `\*` an asterisk, and case is ignored.
struct WildcardPattern {
  /// The literal text between the wildcards.
  private let segments: [[UInt8]]

  init(_ pattern: String) {
    var segments: [[UInt8]] = [[]]
    for byte in Self.folded(pattern) {
      let last = segments.count - 1
      if byte != UInt8(ascii: "*") {
        segments[last].append(byte)
      } else if segments[last].last == UInt8(ascii: "\\") {
        segments[last][segments[last].count - 1] = byte
      } else {
        segments.append([])
      }
    }
    self.segments = segments
  }

  /// The pattern that matches only this text.
  static func escaping(_ text: String) -> String { text.replacing("*", with: "\\*") }

  var isLiteral: Bool { segments.count == 1 }
  var matchesEverything: Bool { !isLiteral && segments.allSatisfy(\.isEmpty) }

  func matches(_ answer: String) -> Bool {
    var rest = Self.folded(answer)[...]
    guard !isLiteral else { return rest.elementsEqual(segments[0]) }
    guard rest.starts(with: segments[0]) else { return false }
    rest = rest.dropFirst(segments[0].count)
    for segment in segments.dropFirst().dropLast() where !segment.isEmpty {
      guard let found = rest.firstRange(of: segment) else { return false }
      rest = rest[found.upperBound...]
    }
    return rest.reversed().starts(with: segments[segments.count - 1].reversed())
  }

  private static func folded(_ text: String) -> [UInt8] {
    Array(text.narrowed.lowercased().squeezed.utf8)
  }
}
