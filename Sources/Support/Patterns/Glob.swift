/// A pattern of file names, `case` and `${x%…}`: `*`, `?`, `[…]`; what was quoted means itself.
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

  /// - Parameter quoted: whether each scalar means itself; none does where it is nil.
  package init(_ scalars: [Unicode.Scalar], quoted: [Bool]? = nil) {
    var place = 0
    while place < scalars.count {
      let scalar = scalars[place]
      let isPlain = quoted?[place] ?? false
      place += 1
      switch scalar {
      case "*" where !isPlain:
        isPattern = true
        if case .star? = pieces.last { continue }
        pieces.append(.star)
      case "?" where !isPlain:
        isPattern = true
        pieces.append(.any)
      case "[" where !isPlain:
        if let (set, end) = CharacterClass.parse(scalars, at: place, negation: "!^") {
          isPattern = true
          pieces.append(.set(set))
          place = end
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

  /// The same for a part of a text; at most the product of both lengths in steps, and no more than are left.
  package func matches(_ text: ArraySlice<Unicode.Scalar>, _ effort: inout Effort) -> Bool {
    var place = text.startIndex
    var piece = 0
    var retry: (place: Int, piece: Int)?
    var steps = 0
    defer { effort.spend(steps / 8) }
    while place < text.endIndex || piece < pieces.count {
      steps += 1
      if steps > 8 * effort.limit { return false }
      if piece < pieces.count {
        if case .star = pieces[piece] {
          retry = (place, piece)
          piece += 1
          continue
        }
        if place < text.endIndex, fits(pieces[piece], text[place]) {
          place += 1
          piece += 1
          continue
        }
      }
      guard let back = retry, back.place < text.endIndex else { return false }
      retry = (back.place + 1, back.piece)
      place = back.place + 1
      piece = back.piece + 1
    }
    return true
  }

  package func matches(_ text: String) -> Bool { matches(Array(text.unicodeScalars)) }

  private func fits(_ piece: Piece, _ scalar: Unicode.Scalar) -> Bool {
    switch piece {
    case .literal(let literal): literal == scalar
    case .any, .star: true
    case .set(let set): set.contains(scalar)
    }
  }
}
