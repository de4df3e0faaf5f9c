import Cluster
import Tree

/// `echo`, as in bash, BusyBox or dash.
struct Echo: Command {
  let name = "echo"

  func run(
    _ arguments: [String], input: Bytes, _ system: inout System
  ) throws(Halt) -> Int32 {
    var words = arguments[...]
    var endsLine = true
    // The echo of dash always decodes escapes, and its only option is a leading -n.
    let isDash = system.isInDash
    var escapes = isDash
    if isDash, words.first == "-n" {
      words = words.dropFirst()
      endsLine = false
    }
    while !isDash, let word = words.first, word.count > 1, word.hasPrefix("-"),
      word.dropFirst().allSatisfy({ "neE".contains($0) })
    {
      words.removeFirst()
      for letter in word.dropFirst() {
        switch letter {
        case "n": endsLine = false
        case "e": escapes = true
        default: escapes = false
        }
      }
    }
    var text = words.joined(separator: " ")
    if escapes {
      let (decoded, isCut) = Escapes.decode(text, octalNeedsZero: true)
      text = decoded
      if isCut { endsLine = false }
    }
    system.print(text, terminator: endsLine ? "\n" : "")
    return 0
  }
}

/// Backslash sequences of echo and printf.
enum Escapes {
  /// Decodes the escapes in `text`. `isCut` is true if `\c` ended the output early.
  /// - Parameter octalNeedsZero: true for echo's `\0NNN`, and false for printf's `\NNN`.
  static func decode(_ text: String, octalNeedsZero: Bool) -> (text: String, isCut: Bool) {
    var bytes: [UInt8] = []
    let source = text.bytes
    var index = 0
    while index < source.count {
      guard source[index] == UInt8(ascii: "\\"), index + 1 < source.count else {
        bytes.append(source[index])
        index += 1
        continue
      }
      let letter = source[index + 1]
      index += 2
      switch letter {
      case UInt8(ascii: "n"): bytes.append(10)
      case UInt8(ascii: "t"): bytes.append(9)
      case UInt8(ascii: "r"): bytes.append(13)
      case UInt8(ascii: "a"): bytes.append(7)
      case UInt8(ascii: "b"): bytes.append(8)
      case UInt8(ascii: "f"): bytes.append(12)
      case UInt8(ascii: "v"): bytes.append(11)
      case UInt8(ascii: "e"): bytes.append(27)
      case UInt8(ascii: "\\"): bytes.append(letter)
      case UInt8(ascii: "\""): bytes.append(letter)
      case UInt8(ascii: "c"): return (bytes.text, true)
      case UInt8(ascii: "x"):
        guard let value = number(source, &index, radix: 16, digits: 2) else {
          bytes += [UInt8(ascii: "\\"), letter]
          continue
        }
        bytes.append(value)
      case UInt8(ascii: "0")...UInt8(ascii: "7")
      where !octalNeedsZero || letter == UInt8(ascii: "0"):
        if !octalNeedsZero { index -= 1 }
        bytes.append(number(source, &index, radix: 8, digits: 3) ?? 0)
      default: bytes += [UInt8(ascii: "\\"), letter]
      }
    }
    return (bytes.text, false)
  }

  private static func number(
    _ source: [UInt8], _ index: inout Int, radix: Int, digits: Int
  ) -> UInt8? {
    var value = 0
    var count = 0
    while count < digits, index < source.count,
      let digit = Character(Unicode.Scalar(source[index])).hexDigitValue, digit < radix
    {
      value = value * radix + digit
      index += 1
      count += 1
    }
    return count == 0 ? nil : UInt8(truncatingIfNeeded: value)
  }
}
