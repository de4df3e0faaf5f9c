/// A shell pattern with `*`, `?` and `[…]`, as used for file names, `case` and `${x%…}`. Quoted
/// characters are literal.
package struct Glob: Sendable {
  private enum Piece {
    case literal(Unicode.Scalar)
    case any
    case star
    case set(CharacterClass)
  }

  private var pieces: [Piece] = []
  /// True when the pattern contains anything but literal characters.
  package private(set) var isPattern = false

  package init(_ text: String) { self.init(Array(text.unicodeScalars)) }

  /// A pattern in which only `*` is special.
  package init(starsOnly text: String) {
    let scalars: [Unicode.Scalar] = Array(text.unicodeScalars)
    self.init(scalars, quoted: scalars.map { $0 != "*" })
  }

  /// A pattern in which a backslash quotes the next character.
  package init(escaped text: some StringProtocol) {
    var scalars: [Unicode.Scalar] = []
    var quoted: [Bool] = []
    var rest: ArraySlice<Unicode.Scalar> = Array(text.unicodeScalars)[...]
    while let scalar: Unicode.Scalar = rest.popFirst() {
      scalars.append(scalar == "\\" ? rest.popFirst() ?? scalar : scalar)
      quoted.append(scalar == "\\")
    }
    self.init(scalars, quoted: quoted)
  }

  /// - Parameter quoted: Whether each scalar is literal; nil if none is quoted.
  package init(_ scalars: [Unicode.Scalar], quoted: [Bool]? = nil) {
    var position = 0
    while position < scalars.count {
      let scalar = scalars[position]
      let isQuoted = quoted?[position] ?? false
      position += 1
      switch scalar {
      case "*" where !isQuoted:
        isPattern = true
        if case .star? = pieces.last { continue }
        pieces.append(.star)
      case "?" where !isQuoted:
        isPattern = true
        pieces.append(.any)
      case "[" where !isQuoted:
        if let (set, end) = CharacterClass.parse(scalars, at: position, negation: "!^") {
          isPattern = true
          pieces.append(.set(set))
          position = end
        } else {
          pieces.append(.literal(scalar))
        }
      default: pieces.append(.literal(scalar))
      }
    }
  }

  /// True when the whole text matches.
  package func matches(_ text: [Unicode.Scalar]) -> Bool {
    var effort = Effort()
    return matches(text[...], &effort)
  }

  /// Matches a slice, in steps proportional to the product of both lengths at most. Returns false
  /// if that exceeds the effort limit.
  package func matches(_ text: ArraySlice<Unicode.Scalar>, _ effort: inout Effort) -> Bool {
    var position = text.startIndex
    var piece = 0
    // The most recent `*` and where its match ends, for backtracking.
    var retry: (position: Int, piece: Int)?
    var steps = 0
    defer { effort.spend(steps / 8) }
    while position < text.endIndex || piece < pieces.count {
      steps += 1
      if steps > 8 * effort.limit { return false }
      if piece < pieces.count {
        if case .star = pieces[piece] {
          retry = (position, piece)
          piece += 1
          continue
        }
        if position < text.endIndex, accepts(pieces[piece], text[position]) {
          position += 1
          piece += 1
          continue
        }
      }
      guard let back = retry, back.position < text.endIndex else { return false }
      retry = (back.position + 1, back.piece)
      position = back.position + 1
      piece = back.piece + 1
    }
    return true
  }

  package func matches(_ text: String) -> Bool { matches(Array(text.unicodeScalars)) }

  private func accepts(_ piece: Piece, _ scalar: Unicode.Scalar) -> Bool {
    switch piece {
    case .literal(let literal): literal == scalar
    case .any, .star: true
    case .set(let set): set.contains(scalar)
    }
  }
}
