/// Brace expansion (bash manual, 3.5.1): `web{1..3}`, `{a,b}.yaml`.
extension Word {
  private enum Atom {
    case scalar(Unicode.Scalar)
    /// Quoted text or an expansion such as `$x`, which brace expansion treats as opaque.
    case part(Part)

    var scalar: Unicode.Scalar? { if case .scalar(let scalar) = self { scalar } else { nil } }
  }

  private static let maximumWords = 10_000

  /// The words that brace expansion produces; just this word if it has no braces.
  var alternatives: [Word] {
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
    return Self.expanded(atoms[...]).map(Self.word)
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

  private static func expanded(_ atoms: ArraySlice<Atom>) -> [[Atom]] {
    var index = atoms.startIndex
    while index < atoms.endIndex {
      if atoms[index].scalar == "{", let (choices, end) = braces(atoms[index...]) {
        let head = Array(atoms[..<index])
        let tails = expanded(atoms[end...])
        guard choices.count * tails.count <= maximumWords else { return [Array(atoms)] }
        return choices.flatMap { choice in tails.map { head + choice + $0 } }
      }
      index += 1
    }
    return [Array(atoms)]
  }

  /// Parses the braces at the start of `atoms` into their alternatives and the index after the
  /// closing brace. Nil if the braces are literal.
  private static func braces(_ atoms: ArraySlice<Atom>) -> (choices: [[Atom]], end: Int)? {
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
        if pieces.isEmpty { return sequence(last).map { ($0, index + 1) } }
        return ((pieces + [last]).flatMap(expanded), index + 1)
      default: break
      }
    }
    return nil
  }

  /// Expands a sequence expression: `1..3`, `a..e` or `0..10..5`.
  private static func sequence(_ atoms: ArraySlice<Atom>) -> [[Atom]]? {
    let scalars = atoms.compactMap(\.scalar)
    guard scalars.count == atoms.count else { return nil }
    let ends = String(scalars: scalars).pieces(separatedBy: "..")
    guard (2...3).contains(ends.count), ends.allSatisfy({ $0.count < 10 }) else { return nil }
    let step = max(1, ends.count == 3 ? abs(Int(ends[2]) ?? 1) : 1)
    let texts: [String]
    if let low = Int(ends[0]), let high = Int(ends[1]) {
      guard abs(high - low) / step < maximumWords else { return nil }
      let isPadded = [ends[0], ends[1]].contains { $0.count > 1 && $0.hasPrefix("0") }
      let width = isPadded ? max(ends[0].count, ends[1].count) : 0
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
