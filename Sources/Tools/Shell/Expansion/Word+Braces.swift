/// Brace expansion (bash manual, 3.5.1): `web{1..3}`, `{a,b}.yaml`.
extension Word {
  private enum Atom {
    case scalar(Unicode.Scalar)
    /// Quoted text, `$x` and the like, which braces do not look into.
    case part(Part)

    var scalar: Unicode.Scalar? { if case .scalar(let scalar) = self { scalar } else { nil } }
  }

  private static let mostWords = 10_000

  /// The words that this one stands for; itself where there are no braces.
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
    var place = atoms.startIndex
    while place < atoms.endIndex {
      if atoms[place].scalar == "{", let (choices, end) = braces(atoms[place...]) {
        let head = Array(atoms[..<place])
        let tails = expanded(atoms[end...])
        guard choices.count * tails.count <= mostWords else { return [Array(atoms)] }
        return choices.flatMap { choice in tails.map { head + choice + $0 } }
      }
      place += 1
    }
    return [Array(atoms)]
  }

  /// The alternatives between the braces that open here, and the index where the rest begins; nil for literal braces.
  private static func braces(_ atoms: ArraySlice<Atom>) -> (choices: [[Atom]], end: Int)? {
    var pieces: [ArraySlice<Atom>] = []
    var start = atoms.startIndex + 1
    var depth = 0
    for place in atoms.indices {
      switch atoms[place].scalar {
      case "{": depth += 1
      case "," where depth == 1:
        pieces.append(atoms[start..<place])
        start = place + 1
      case "}":
        depth -= 1
        guard depth == 0 else { continue }
        let last = atoms[start..<place]
        if pieces.isEmpty { return row(last).map { ($0, place + 1) } }
        return ((pieces + [last]).flatMap(expanded), place + 1)
      default: break
      }
    }
    return nil
  }

  /// `1..3`, `a..e`, `0..10..5`.
  private static func row(_ atoms: ArraySlice<Atom>) -> [[Atom]]? {
    let scalars = atoms.compactMap(\.scalar)
    guard scalars.count == atoms.count else { return nil }
    let ends = String(scalars: scalars).pieces(separatedBy: "..")
    guard (2...3).contains(ends.count), ends.allSatisfy({ $0.count < 10 }) else { return nil }
    let step = max(1, ends.count == 3 ? abs(Int(ends[2]) ?? 1) : 1)
    let texts: [String]
    if let low = Int(ends[0]), let high = Int(ends[1]) {
      guard abs(high - low) / step < mostWords else { return nil }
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
