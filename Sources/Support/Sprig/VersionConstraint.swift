import Tree

/// A version range of Masterminds/semver v3, such as `>=1.21-0, <2 || ^3.1` or `1.2 - 1.4`.
package struct VersionConstraint: Sendable {
  private let alternatives: [[Comparison]]

  /// The error message for text that `init` rejects.
  package static func invalidMessage(_ text: String) -> String {
    "improper constraint: \(goQuoted(text))"
  }

  package init?(_ text: String) {
    var alternatives: [[Comparison]] = []
    for alternative in text.pieces(separatedBy: "||") {
      var words: ArraySlice<Substring> = alternative.split { $0 == "," || $0.isWhitespace }[...]
      var group: [Comparison] = []
      while let word: Substring = words.popFirst() {
        var symbol: Substring = word.prefix { "=!<>~^".contains($0) }
        var version: Substring = word.dropFirst(symbol.count)
        if version.isEmpty { version = words.popFirst() ?? "" }
        if symbol.isEmpty, words.first == "-" {
          words.removeFirst()
          guard let lower = Comparison(">=", version) else { return nil }
          group.append(lower)
          symbol = "<="
          version = words.popFirst() ?? ""
        }
        guard let comparison = Comparison(symbol, version) else { return nil }
        group.append(comparison)
      }
      guard !group.isEmpty else { return nil }
      alternatives.append(group)
    }
    self.alternatives = alternatives
  }

  /// A prerelease matches only an alternative that names a prerelease.
  package func allows(_ version: SemanticVersion) -> Bool {
    alternatives.contains { group in
      (version.prerelease.isEmpty || group.contains { !$0.bound.prerelease.isEmpty })
        && group.allSatisfy { $0.allows(version) }
    }
  }
}

private struct Comparison: Sendable {
  let symbol: Substring
  let bound: SemanticVersion
  /// The number of components before the first wildcard or omitted one: 2 for `1.2.x`.
  let precision: Int

  init?(_ symbol: Substring, _ text: Substring) {
    let symbols: [Substring] = ["", "=", "!=", ">", "<", ">=", "=>", "<=", "=<", "~", "~>", "^"]
    let wildcards: [Substring] = ["x", "X", "*"]
    guard symbols.contains(symbol), let parts = VersionParts(String(text)),
      parts.numbers.allSatisfy({ wildcards.contains($0) || UInt64($0) != nil })
    else { return nil }
    let numbers: [UInt64] = parts.numbers.prefix { !wildcards.contains($0) }.compactMap {
      UInt64($0)
    }
    self.symbol = symbol
    bound = SemanticVersion(numbers, parts, original: String(text))
    precision = numbers.count
  }

  func allows(_ version: SemanticVersion) -> Bool {
    let sameMajor: Bool = version.major == bound.major
    let sameMinor: Bool = sameMajor && version.minor == bound.minor
    let isAbove: Bool =
      switch precision {
      case 1: version.major > bound.major
      case 2: (version.major, version.minor) > (bound.major, bound.minor)
      default: version > bound
      }
    switch symbol {
    case ">": return isAbove
    case "<": return version < bound
    case ">=", "=>": return version >= bound
    case "<=", "=<":
      return precision == 0 ? (version.major, version.minor) == (0, 0) : !isAbove
    case "!=":
      if precision == 1 { return !sameMajor }
      if precision == 2 { return !sameMinor || version.prerelease != bound.prerelease }
      return version != bound
    case "^":
      guard version >= bound else { return false }
      if bound.major > 0 || precision == 1 { return sameMajor }
      return sameMinor && (bound.minor > 0 || precision == 2 || version.patch == bound.patch)
    default:
      if precision == 3, !symbol.hasPrefix("~") { return version == bound }
      guard version >= bound else { return false }
      let isZero: Bool = (bound.major, bound.minor, bound.patch) == (0, 0, 0)
      if isZero, precision == 0 || precision == 3 { return true }
      return precision == 1 ? sameMajor : sameMinor
    }
  }
}
