import Cluster
import Messages

/// Brace expansion (bash manual, 3.5.1): `web{1..3}`, `{a,b}.yaml`.
extension Word {
  private enum Atom {
    case scalar(Unicode.Scalar)
    /// Quoted text or an expansion such as `$x`, which brace expansion treats as opaque.
    case part(Part)

    var scalar: Unicode.Scalar? { if case .scalar(let scalar) = self { scalar } else { nil } }
  }

  /// Each pair of braces in a word is a level, because expansion recurses on the rest of the word.
  private static let depthLimit: Limit = .nesting(100)

  /// The words that brace expansion produces; just this word if it has no braces.
  func alternatives(_ system: inout System) throws(Halt) -> [Word] {
    guard
      parts.contains(where: {
        if case .text(let text, false) = $0 { text.contains("{") } else { false }
      })
    else { return [self] }
    let atoms = parts.flatMap { part -> [Atom] in
      if case .text(let text, false) = part {
        text.unicodeScalars.map { .scalar($0) }
      } else {
        [.part(part)]
      }
    }
    return try Self.expanded(atoms[...], depth: 0, &system).map(Self.word)
  }

  private static func word(_ atoms: [Atom]) -> Word {
    var word = Word()
    for atom in atoms {
      switch atom {
      case .part(let part): word.parts.append(part)
      case .scalar(let scalar):
        if case .text(let text, false)? = word.parts.last {
          word.parts[word.parts.count - 1] = .text(text + String(scalar), isQuoted: false)
        } else {
          word.parts.append(.text(String(scalar), isQuoted: false))
        }
      }
    }
    return word
  }

  private static func expanded(_ atoms: ArraySlice<Atom>, depth: Int, _ system: inout System)
    throws(Halt) -> [[Atom]]
  {
    guard depth <= depthLimit.count else { throw system.refuse(depthLimit, by: "bash") }
    for index in atoms.indices where atoms[index].scalar == "{" {
      guard let (choices, end) = try braces(atoms[index...], level: depth, &system) else {
        continue
      }
      let head = Array(atoms[..<index])
      let tails: [[Atom]] = try expanded(atoms[end...], depth: depth + 1, &system)
      var words: [[Atom]] = []
      for choice in choices {
        for tail in tails {
          try system.spend(1 + (head.count + choice.count + tail.count) / 4)
          words.append(head + choice + tail)
        }
      }
      return words
    }
    return [Array(atoms)]
  }

  /// Parses the braces at the start of `atoms` into their alternatives and the index after the
  /// closing brace. Nil if the braces are literal.
  private static func braces(_ atoms: ArraySlice<Atom>, level: Int, _ system: inout System)
    throws(Halt) -> (choices: [[Atom]], end: Int)?
  {
    try system.spend(bytes: atoms.count)
    var pieces: [ArraySlice<Atom>] = []
    var start = atoms.startIndex + 1
    var depth = 0
    for index in atoms.indices {
      switch atoms[index].scalar {
      case "{": depth += 1
      case "," where depth == 1:
        pieces.append(atoms[start..<index])
        start = index + 1
      case "}":
        depth -= 1
        guard depth == 0 else { continue }
        let last = atoms[start..<index]
        if pieces.isEmpty { return try sequence(last, &system).map { ($0, index + 1) } }
        var choices: [[Atom]] = []
        for piece in pieces + [last] { choices += try expanded(piece, depth: level + 1, &system) }
        return (choices, index + 1)
      default: break
      }
    }
    return nil
  }

  /// Expands a sequence expression: `1..3`, `a..e` or `0..10..5`.
  private static func sequence(_ atoms: ArraySlice<Atom>, _ system: inout System) throws(Halt)
    -> [[Atom]]?
  {
    let scalars = atoms.compactMap(\.scalar)
    guard scalars.count == atoms.count else { return nil }
    let ends = String(scalars: scalars).pieces(separatedBy: "..")
    guard (2...3).contains(ends.count), let increment = ends.count == 3 ? Int(ends[2]) : 1 else {
      return nil
    }
    let step: Int = max(1, Int(clamping: increment.magnitude))
    let texts: [String]
    if let low = Int(ends[0]), let high = Int(ends[1]) {
      let isPadded = [ends[0], ends[1]].contains { $0.count > 1 && $0.hasPrefix("0") }
      let width = isPadded ? max(ends[0].count, ends[1].count) : 0
      let count: Int128 = abs(Int128(high) - Int128(low)) / Int128(step)
      try system.spend(Int(clamping: count * Int128(1 + width / 4)))
      texts = stride(from: low, through: high, by: low <= high ? step : -step).map {
        String($0).leftPadded(to: width, with: "0")
      }
    } else if let low = ends[0].unicodeScalars.first, let high = ends[1].unicodeScalars.first,
      ends[0].count == 1, ends[1].count == 1, low.isASCII, high.isASCII
    {
      let low = Int(low.value)
      let high = Int(high.value)
      texts = stride(from: low, through: high, by: low <= high ? step : -step).compactMap {
        UInt8(exactly: $0).map { String(UnicodeScalar($0)) }
      }
    } else {
      return nil
    }
    return texts.map { $0.unicodeScalars.map { .scalar($0) } }
  }
}
