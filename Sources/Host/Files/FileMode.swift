/// A mode argument of `chmod`, such as `644`, `u+x,go-w` or `a=r` (POSIX.1-2017, chmod).
package struct FileMode: Sendable {
  private let clauses: [Clause]

  private enum Clause {
    case octal(UInt16)
    /// A clause such as `u+x`. `classes` masks the bits that `u`, `g`, `o` or `a` may change.
    case symbolic(classes: UInt16, sign: Character, letters: Substring)
  }

  package init?(_ text: String) {
    if let number = UInt16(text, radix: 8), number <= 0o7777 {
      clauses = [.octal(number)]
      return
    }
    var clauses: [Clause] = []
    for piece in text.split(separator: ",", omittingEmptySubsequences: false) {
      var classes: UInt16 = 0
      var rest = piece[...]
      while let letter = rest.first,
        let mask = ["u": 0o4700, "g": 0o2070, "o": 0o1007, "a": 0o7777][letter]
      {
        classes |= UInt16(mask)
        rest.removeFirst()
      }
      guard !rest.isEmpty else { return nil }
      while let sign = rest.first {
        guard "+-=".contains(sign) else { return nil }
        rest.removeFirst()
        let letters = rest.prefix { "rwxXst".contains($0) }
        rest = rest.dropFirst(letters.count)
        clauses.append(
          .symbolic(classes: classes == 0 ? 0o7777 : classes, sign: sign, letters: letters))
      }
    }
    self.clauses = clauses
  }

  /// The node's permission bits after this mode is applied.
  package func applied(to node: FileNode) -> UInt16 {
    clauses.reduce(node.mode) { mode, clause in
      switch clause {
      case .octal(let bits): return bits
      case .symbolic(let classes, let sign, let letters):
        let bits = Self.bits(for: letters, mode: mode, isFolder: node.isFolder) & classes
        switch sign {
        case "+": return mode | bits
        case "-": return mode & ~bits
        default: return mode & ~(classes & 0o777) | bits
        }
      }
    }
  }

  /// The bits that permission letters select, in all three classes.
  private static func bits(for letters: Substring, mode: UInt16, isFolder: Bool) -> UInt16 {
    var bits: UInt16 = 0
    for letter in letters {
      switch letter {
      case "r": bits |= 0o444
      case "w": bits |= 0o222
      case "x": bits |= 0o111
      case "X": if isFolder || mode & 0o111 != 0 { bits |= 0o111 }
      case "s": bits |= 0o6000
      default: bits |= 0o1000
      }
    }
    return bits
  }
}
