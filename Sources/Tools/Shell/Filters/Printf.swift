import Cluster
import Patterns
import Simulation
import Tree

/// `printf`. The format is reused until all arguments are consumed.
struct Printf: Command {
  let name = "printf"

  struct Argument {
    let text: String
    /// awk's value for a numeric conversion. Without it, the text is parsed.
    var number: Double?
  }

  func run(
    _ arguments: [String], input: Bytes, _ system: inout System
  ) throws(Halt) -> Int32 {
    var rest = arguments[...]
    if rest.first == "-v", system.dialect == .bash {
      guard rest.count > 2, isName(arguments[1]) else {
        throw system.unsimulated("printf -v", status: 2)
      }
      let output = fill(arguments[2], rest.dropFirst(3).map { Argument(text: $0) }, &system.effort)
      try system.checkEffort()
      for error in output.errors { system.printError(error) }
      try system.store(variable: arguments[1], output.text)
      return output.status
    }
    if rest.first == "--" { rest.removeFirst() }
    guard let format = rest.popFirst() else {
      throw .exit(2, "printf: usage: printf format [arguments]")
    }
    if system.dialect == .bash, format.contains("%("), format.contains(")T") {
      throw system.unsimulated("printf %(…)T")
    }
    if let conversion = Self.unsimulatedConversion(in: format) {
      throw system.unsimulated("printf " + conversion)
    }
    let output = fill(format, rest.map { Argument(text: $0) }, &system.effort)
    try system.checkEffort()
    for error in output.errors { system.printError(error) }
    system.print(output.text, terminator: "")
    return output.status
  }

  /// The first `%e` or `%g` of a format.
  static func unsimulatedConversion(in format: String) -> String? {
    format.replacing("%%", with: "").split(separator: "%", omittingEmptySubsequences: false)
      .dropFirst().compactMap { $0.first(where: \.isLetter) }.first(where: "eEgG".contains)
      .map { "%\($0)" }
  }

  /// Formats the arguments, ignoring any errors.
  static func text(_ format: String, _ words: [Argument], _ effort: inout Effort) -> String {
    Printf().fill(format, words, &effort).text
  }

  private func fill(
    _ format: String, _ words: [Argument], _ effort: inout Effort
  ) -> (text: String, status: Int32, errors: [String]) {
    var words = words[...]
    var result = ""
    var status: Int32 = 0
    var errors: [String] = []
    repeat {
      let before = words.count
      guard fill(format, &words, &result, &status, &errors, &effort) else { break }
      if words.count == before { break }
    } while !words.isEmpty
    return (result, status, errors)
  }

  /// One pass over the format; false when `\c` ended it, or the effort is spent.
  private func fill(
    _ format: String, _ words: inout ArraySlice<Argument>, _ result: inout String,
    _ status: inout Int32, _ errors: inout [String], _ effort: inout Effort
  ) -> Bool {
    effort.spend(bytes: format.utf8.count)
    if effort.isSpent { return false }
    var rest = format.unicodeScalars[...]
    var plain = ""
    func flush(_ result: inout String) -> Bool {
      let (text, isCut) = Escapes.decode(plain, octalNeedsZero: false)
      result += text
      plain = ""
      return !isCut
    }
    while let scalar = rest.popFirst() {
      if scalar == "\\", let next = rest.popFirst() {
        plain.unicodeScalars.append("\\")
        plain.unicodeScalars.append(next)
        continue
      }
      guard scalar == "%" else {
        plain.unicodeScalars.append(scalar)
        continue
      }
      guard flush(&result) else { return false }
      var flags = ""
      while let flag = rest.first, "-+ 0#".unicodeScalars.contains(flag) {
        flags.unicodeScalars.append(rest.removeFirst())
      }
      let width = number(&rest, &words)
      var precision: Int?
      if rest.first == "." {
        rest.removeFirst()
        let requested: Int = number(&rest, &words) ?? 0
        // A negative precision, which only `*` can supply, counts as omitted.
        precision = requested < 0 ? nil : requested
      }
      guard let letter = rest.popFirst() else {
        errors.append("printf: %: missing conversion specifier")
        status = 1
        return true
      }
      if letter == "%" {
        result += "%"
        continue
      }
      let argument: Argument? = words.popFirst()
      let word: String? = argument?.text
      let size: Int = width ?? 0
      effort.spend(
        bytes: abs(size) + (letter == "s" ? 0 : precision ?? 0) + (word?.utf8.count ?? 0))
      if effort.isSpent { return false }
      let converted: String? =
        argument?.number.flatMap { convert(letter, $0, flags, precision) }
        ?? convert(letter, word, flags, precision, &status, &errors)
      guard let text = converted else {
        errors.append("printf: %\(letter): invalid conversion specification")
        status = 1
        return false
      }
      if flags.contains("-") || size < 0 {
        result += text.rightPadded(to: abs(size))
      } else if flags.contains("0"), letter != "s", letter != "b", letter != "c" {
        let sign = text.hasPrefix("-") || text.hasPrefix("+") ? String(text.prefix(1)) : ""
        result +=
          sign + String(text.dropFirst(sign.count)).leftPadded(to: size - sign.count, with: "0")
      } else {
        result += text.leftPadded(to: size)
      }
      if letter == "b", let word, Escapes.decode(word, octalNeedsZero: true).isCut { return false }
    }
    return flush(&result)
  }

  private func number(
    _ rest: inout Substring.UnicodeScalarView, _ words: inout ArraySlice<Argument>
  ) -> Int? {
    if rest.first == "*" {
      rest.removeFirst()
      return Int(words.popFirst()?.text ?? "").map { min(max($0, -1 << 40), 1 << 40) }
    }
    var value: Int?
    while let digit = rest.first, isDigit(digit) {
      value = min(1 << 40, (value ?? 0) * 10 + Int(digit.value - 48))
      rest.removeFirst()
    }
    return value
  }

  private func convert(
    _ letter: Unicode.Scalar, _ word: String?, _ flags: String, _ precision: Int?,
    _ status: inout Int32, _ errors: inout [String]
  ) -> String? {
    let word = word ?? ""
    switch letter {
    case "s": return precision.map { word.bytes.prefix($0).text } ?? word
    case "b": return Escapes.decode(word, octalNeedsZero: true).text
    case "c": return word.bytes.prefix(1).text
    case "q": return shellQuoted(word)
    case "d", "i", "u", "x", "X", "o":
      let value = integer(word)
      if value == nil, !word.isEmpty {
        errors.append("printf: ‘\(word)’: expected a numeric value")
        status = 1
      }
      return convert(letter, integer: value ?? 0, flags, precision)
    case "f", "F", "e", "g": return FixedPoint.text(word, digits: precision ?? 6)
    default: return nil
    }
  }

  /// Nil if the conversion is not numeric.
  private func convert(
    _ letter: Unicode.Scalar, _ number: Double, _ flags: String, _ precision: Int?
  ) -> String? {
    func fixed(_ number: Double, places: Int) -> String {
      DecimalText(exactly: number)?.fixed(places: places) ?? AwkNumber.text(number)
    }
    if letter == "f" || letter == "F" { return fixed(number, places: precision ?? 6) }
    guard "diuxXo".unicodeScalars.contains(letter) else { return nil }
    let whole: Double = number.rounded(.towardZero)
    guard let integer = Int64(exactly: whole) else { return fixed(whole, places: 0) }
    return convert(letter, integer: integer, flags, precision)
  }

  private func convert(
    _ letter: Unicode.Scalar, integer number: Int64, _ flags: String, _ precision: Int?
  ) -> String {
    let digits: String =
      switch letter {
      case "x": String(UInt64(bitPattern: number), radix: 16)
      case "X": String(UInt64(bitPattern: number), radix: 16, uppercase: true)
      case "o": String(UInt64(bitPattern: number), radix: 8)
      default: String(number.magnitude)
      }
    let isSigned = letter == "d" || letter == "i"
    var sign: String = ""
    if isSigned, flags.contains("+") { sign = "+" }
    if isSigned, number < 0 { sign = "-" }
    return sign + digits.leftPadded(to: precision ?? 0, with: "0")
  }

  private func integer(_ word: String) -> Int64? {
    if let first = word.first, first == "'" || first == "\"" {
      return word.dropFirst().unicodeScalars.first.map { Int64($0.value) }
    }
    var digits = word.withoutBlanks[...]
    let isNegative = digits.hasPrefix("-")
    if isNegative || digits.hasPrefix("+") { digits.removeFirst() }
    let value: Int128? =
      if digits.lowercased().hasPrefix("0x") {
        Int128(digits.dropFirst(2), radix: 16)
      } else if digits.count > 1, digits.hasPrefix("0") {
        Int128(digits, radix: 8)
      } else {
        Int128(digits)
      }
    return value.flatMap { Int64(exactly: isNegative ? 0 -| $0 : $0) }
  }
}

/// Formats decimal numbers as `%f` does, working on their digits instead of binary floating point.
enum FixedPoint {
  /// Rounds to `digits` decimal places, half away from zero.
  static func text(_ word: String, digits count: Int) -> String {
    let isNegative = word.hasPrefix("-")
    let parts = word.drop { $0 == "-" || $0 == "+" || $0 == " " }.split(
      separator: ".", maxSplits: 1, omittingEmptySubsequences: false)
    let whole = (parts.first ?? "").prefix { $0.isWholeNumber }
    let fraction = parts.count > 1 ? parts[1].prefix { $0.isWholeNumber } : ""
    var number = Array(("0" + whole + fraction.prefix(count + 1)).utf8)
    let missing = count + 1 - min(fraction.count, count + 1)
    number += [UInt8](repeating: 48, count: missing)
    let last = number.removeLast()
    // Round up with carry. In ASCII, 48 is "0", 53 is "5" and 57 is "9".
    if last >= 53 {
      var index = number.count - 1
      while index >= 0 {
        if number[index] < 57 {
          number[index] += 1
          break
        }
        number[index] = 48
        index -= 1
      }
    }
    var text = String(decoding: number.drop { $0 == 48 }, as: UTF8.self)
    text = text.leftPadded(to: count + 1, with: "0")
    let point = text.index(text.endIndex, offsetBy: -count)
    let result = count == 0 ? text : text[..<point] + "." + text[point...]
    return (isNegative ? "-" : "") + result
  }
}
