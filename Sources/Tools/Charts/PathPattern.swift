import Patterns

/// A pattern for paths in `.helmignore` and `.Files.Glob`, where `*` and `?` do not match a slash.
struct PathPattern {
  private enum Piece {
    case literal(Unicode.Scalar)
    case one(Glob)
    case many(crossesFolders: Bool)
  }

  private static let maximumSize: Int = 2_000

  private var alternatives: [[Piece]] = [[]]

  /// Matching costs this much for each character of the path.
  var size: Int { alternatives.reduce(0) { $0 + $1.count } }

  /// - Parameter isExtended: whether `**` and `{a,b}` are special.
  /// - Returns: nil for unclosed brackets, nested braces and very long patterns.
  init?(_ text: String, isExtended: Bool) {
    var rest: ArraySlice<Unicode.Scalar> = Array(text.unicodeScalars)[...]
    while let scalar: Unicode.Scalar = rest.popFirst() {
      var choices: [[Piece]]
      switch scalar {
      case "*":
        let isDouble: Bool = isExtended && rest.first == "*"
        if isDouble { rest.removeFirst() }
        choices = [[.many(crossesFolders: isDouble)]]
      case "?": choices = [[.one(Glob("[!/]"))]]
      case "\\": choices = [[.literal(rest.popFirst() ?? scalar)]]
      case "[":
        guard let end: Int = rest.firstIndex(of: "]") else { return nil }
        choices = [[.one(Glob([scalar] + rest[...end]))]]
        rest = rest[(end + 1)...]
      case "{" where isExtended:
        guard let end: Int = rest.firstIndex(of: "}") else { return nil }
        choices = []
        for part in String(String.UnicodeScalarView(rest[..<end])).components(",") {
          guard let inner = PathPattern(part, isExtended: true) else { return nil }
          choices += inner.alternatives
        }
        rest = rest[(end + 1)...]
      default: choices = [[.literal(scalar)]]
      }
      guard alternatives.count * choices.count <= Self.maximumSize else { return nil }
      alternatives = alternatives.flatMap { start in choices.map { start + $0 } }
      guard size <= Self.maximumSize else { return nil }
    }
  }

  func matches(_ path: String) -> Bool {
    let text: [Unicode.Scalar] = Array(path.unicodeScalars)
    return alternatives.contains { pieces in
      // The positions, in ascending order, at which the pieces so far can end.
      var ends: [Int] = [0]
      for piece in pieces {
        if ends.isEmpty { return false }
        switch piece {
        case .literal(let scalar):
          ends = ends.filter { $0 < text.count && text[$0] == scalar }.map { $0 + 1 }
        case .one(let glob):
          ends = ends.filter { $0 < text.count && glob.matches([text[$0]]) }.map { $0 + 1 }
        case .many(let crossesFolders):
          var reached: [Int] = []
          for start in ends where start > reached.last ?? -1 {
            let stop: Int? = crossesFolders ? nil : text[start...].firstIndex(of: "/")
            reached += start...(stop ?? text.count)
          }
          ends = reached
        }
      }
      return ends.last == text.count
    }
  }
}
