import Cluster

/// Validates image references by the grammar of distribution/reference.
enum ReferenceGrammar {
  static func hasTag(_ name: String) -> Bool {
    let last = name.split(separator: "/", omittingEmptySubsequences: false).last ?? ""
    return last.contains(":")
  }

  /// Why a reference is invalid; nil if it is valid.
  static func problem(_ text: String) -> String? {
    if isValid(text) { return nil }
    guard isValid(text.lowercased()) else { return "invalid reference format" }
    let name = text.prefix { $0 != ":" && $0 != "@" }
    let path = name.contains("/") ? String(name) : "library/" + name
    return "invalid reference format: repository name (\(path)) must be lowercase"
  }

  /// Checks an optional name for a new image.
  static func check(_ text: String) throws(Halt) {
    if !text.isEmpty, let problem = problem(text) { throw .failure(problem) }
  }

  /// True if the repository's path components are lowercase names, and any tag has at most 128
  /// valid characters. The registry and the digest are not checked.
  static func isValid(_ text: String) -> Bool {
    let nameAndDigest = text.split(separator: "@", maxSplits: 1, omittingEmptySubsequences: false)
    var parts = nameAndDigest[0].split(separator: "/", omittingEmptySubsequences: false).map(
      String.init)
    guard var last = parts.popLast() else { return false }
    if let colon = last.firstIndex(of: ":") {
      let tag = last[last.index(after: colon)...]
      guard !tag.isEmpty, tag.utf8.count <= 128, tag.first != ".", tag.first != "-",
        tag.unicodeScalars.allSatisfy({
          isLowercaseAlphanumeric($0) || "_.-".unicodeScalars.contains($0)
            || ("A"..."Z").contains($0)
        })
      else { return false }
      last = String(last[..<colon])
    }
    // The first of several components may be a registry host, with an optional port.
    let names =
      parts.first.map { $0.contains(".") || $0.contains(":") || $0 == "localhost" } == true
      ? parts.dropFirst() + [last] : parts[...] + [last]
    return names.allSatisfy { name in
      !name.isEmpty && isLowercaseAlphanumeric(name.unicodeScalars.first ?? "-")
        && isLowercaseAlphanumeric(name.unicodeScalars.last ?? "-")
        && name.unicodeScalars.allSatisfy {
          isLowercaseAlphanumeric($0) || "_.-".unicodeScalars.contains($0)
        }
    }
  }

  private static func isLowercaseAlphanumeric(_ scalar: Unicode.Scalar) -> Bool {
    ("a"..."z").contains(scalar) || ("0"..."9").contains(scalar)
  }
}
