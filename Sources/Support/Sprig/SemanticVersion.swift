/// A version as Masterminds/semver v3 reads it: the `v` prefix, the minor and the patch number are optional.
///
/// No Swift library has Helm's constraints and error messages.
package struct SemanticVersion: Sendable, Comparable, CustomStringConvertible {
  package var major: UInt64
  package var minor: UInt64
  package var patch: UInt64
  package var prerelease: String
  package var metadata: String
  package let original: String

  /// The error message for text that `init` rejects.
  package static let invalidMessage: String = "invalid semantic version"

  package init?(_ text: String) {
    guard let parts = VersionParts(text) else { return nil }
    let numbers: [UInt64] = parts.numbers.compactMap { UInt64($0) }
    guard numbers.count == parts.numbers.count else { return nil }
    self.init(numbers, parts, original: text)
  }

  init(_ numbers: [UInt64], _ parts: VersionParts, original: String) {
    let padded: [UInt64] = numbers + [0, 0, 0]
    major = padded[0]
    minor = padded[1]
    patch = padded[2]
    prerelease = parts.prerelease
    metadata = parts.metadata
    self.original = original
  }

  package var description: String {
    "\(major).\(minor).\(patch)" + (prerelease.isEmpty ? "" : "-" + prerelease)
      + (metadata.isEmpty ? "" : "+" + metadata)
  }

  /// Build metadata does not affect precedence.
  package static func == (left: Self, right: Self) -> Bool { !(left < right) && !(right < left) }

  package static func < (left: Self, right: Self) -> Bool {
    if (left.major, left.minor, left.patch) != (right.major, right.minor, right.patch) {
      return (left.major, left.minor, left.patch) < (right.major, right.minor, right.patch)
    }
    if left.prerelease.isEmpty || right.prerelease.isEmpty { return !left.prerelease.isEmpty }
    return left.prerelease.split(separator: ".").lexicographicallyPrecedes(
      right.prerelease.split(separator: ".")
    ) { first, second in
      switch (number(first), number(second)) {
      case (let first?, let second?): first < second
      case (nil, nil): first < second
      case (let first, _): first != nil
      }
    }
  }

  private static func number(_ identifier: Substring) -> UInt64? {
    identifier.first == "-" ? nil : UInt64(identifier)
  }
}

/// The syntax that versions and constraints share: `v1.2.x-rc.1+build`.
struct VersionParts {
  let numbers: [Substring]
  let prerelease: String
  let metadata: String

  init?(_ text: String) {
    var rest: Substring = text.dropFirst(text.first == "v" ? 1 : 0)
    guard let metadata: String = Self.suffix(of: &rest, after: "+"),
      let prerelease: String = Self.suffix(of: &rest, after: "-")
    else { return nil }
    self.metadata = metadata
    self.prerelease = prerelease
    numbers = rest.split(separator: ".", omittingEmptySubsequences: false)
    let hasLeadingZero: Bool = prerelease.split(separator: ".").contains {
      $0.count > 1 && $0.first == "0" && $0.allSatisfy(\.isNumber)
    }
    guard numbers.count <= 3, !numbers.contains(""), !hasLeadingZero else { return nil }
  }

  /// Removes and returns the identifiers after a separator. Nil if they are invalid.
  private static func suffix(of text: inout Substring, after separator: Character) -> String? {
    guard let index: String.Index = text.firstIndex(of: separator) else { return "" }
    let suffix: Substring = text[index...].dropFirst()
    text = text[..<index]
    let isValid: Bool = suffix.split(separator: ".", omittingEmptySubsequences: false).allSatisfy {
      !$0.isEmpty && $0.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || $0 == "-") }
    }
    return isValid ? String(suffix) : nil
  }
}
