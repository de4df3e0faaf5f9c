/// A bracket expression: single characters, ranges and named classes.
package struct CharacterClass: Hashable, Sendable {
  package private(set) var ranges: [ClosedRange<Unicode.Scalar>] = []
  package var isNegated = false

  package init(_ ranges: [ClosedRange<Unicode.Scalar>] = [], negated: Bool = false) {
    self.ranges = ranges
    isNegated = negated
  }

  package func contains(_ scalar: Unicode.Scalar) -> Bool {
    ranges.contains { $0.contains(scalar) } != isNegated
  }

  package mutating func add(_ scalar: Unicode.Scalar) { ranges.append(scalar...scalar) }
  package mutating func add(_ range: ClosedRange<Unicode.Scalar>) { ranges.append(range) }

  /// Returns the class with the other case of each ASCII letter added.
  func foldingCase() -> CharacterClass {
    var result = self
    for range in ranges {
      for (letters, distance) in [(UInt32(97)...122, -32), (UInt32(65)...90, 32)] {
        let low = max(range.lowerBound.value, letters.lowerBound)
        let high = min(range.upperBound.value, letters.upperBound)
        guard low <= high, let first = Unicode.Scalar(UInt32(Int(low) + distance)),
          let last = Unicode.Scalar(UInt32(Int(high) + distance))
        else { continue }
        result.add(first...last)
      }
    }
    return result
  }

  package static func named(_ name: String) -> [ClosedRange<Unicode.Scalar>]? {
    switch name {
    case "alpha": ["a"..."z", "A"..."Z"]
    case "digit": ["0"..."9"]
    case "alnum": ["a"..."z", "A"..."Z", "0"..."9"]
    case "upper": ["A"..."Z"]
    case "lower": ["a"..."z"]
    case "space": [" "..." ", "\t"..."\r"]
    case "blank": [" "..." ", "\t"..."\t"]
    case "punct": ["!"..."/", ":"..."@", "["..."`", "{"..."~"]
    case "xdigit": ["0"..."9", "a"..."f", "A"..."F"]
    case "print": [" "..."~"]
    case "graph": ["!"..."~"]
    case "cntrl": ["\0"..."\u{1F}", "\u{7F}"..."\u{7F}"]
    default: nil
    }
  }

  /// Letters, digits and the underscore.
  package static let word = CharacterClass(["a"..."z", "A"..."Z", "0"..."9", "_"..."_"])
  package static let space = CharacterClass([" "..." ", "\t"..."\r"])

  /// Parses a bracket expression from just after its `[`. Returns the class and the index after its
  /// `]`, or nil if it is not closed.
  /// - Parameter negation: The characters that negate the class when they come first.
  static func parse(
    _ text: [Unicode.Scalar], at start: Int, negation: String
  ) -> (set: CharacterClass, end: Int)? {
    var set = CharacterClass()
    var position = start
    if position < text.count, negation.unicodeScalars.contains(text[position]) {
      set.isNegated = true
      position += 1
    }
    var isFirst = true
    while position < text.count, text[position] != "]" || isFirst {
      isFirst = false
      if text[position] == "[", position + 1 < text.count, text[position + 1] == ":" {
        var name = ""
        var end = position + 2
        while end < text.count, text[end] != ":" {
          name.unicodeScalars.append(text[end])
          end += 1
        }
        if end + 1 < text.count, text[end + 1] == "]", let ranges = named(name) {
          set.ranges += ranges
          position = end + 2
          continue
        }
      }
      let low = text[position]
      if position + 2 < text.count, text[position + 1] == "-", text[position + 2] != "]" {
        if low <= text[position + 2] { set.add(low...text[position + 2]) }
        position += 3
      } else {
        set.add(low)
        position += 1
      }
    }
    guard position < text.count else { return nil }
    return (set, position + 1)
  }
}
