import Cluster
import Messages
import Patterns

/// Parses a sed script.
struct SedParser {
  private let text: [Unicode.Scalar]
  private var position = 0
  private let isExtended: Bool
  private static let depthLimit: Limit = .nesting(50)
  private var count = 0
  private var depth = 0
  private var lastPattern: Regex?
  /// The unsimulated feature that stopped the parser; nil after success or a real syntax error.
  private(set) var unsupportedFeature: String?

  init(_ text: String, extended: Bool) {
    self.text = Array(text.unicodeScalars)
    isExtended = extended
  }

  private var current: Unicode.Scalar? { position < text.count ? text[position] : nil }

  private func failure(_ message: String) -> Halt {
    .exit(1, "sed: -e expression #1, char \(position): \(message)")
  }

  private mutating func unsupported(_ feature: String) -> Halt {
    unsupportedFeature = feature
    return .exit(1, "sed \(feature): not supported")
  }

  /// Parses the script into a flat list, in which the commands of a block follow its `{`.
  mutating func script() throws(Halt) -> [SedCommand] {
    let commands: [SedCommand] = try commands()
    let labels: Set<String> = Set(commands.compactMap(\.label))
    for case .branch(let label, _) in commands.map(\.action)
    where !label.isEmpty && !labels.contains(label) {
      throw .exit(1, "sed: can't find label for jump to `\(label)'")
    }
    return commands
  }

  private mutating func commands() throws(Halt) -> [SedCommand] {
    var result: [SedCommand] = []
    while true {
      while let scalar = current, " \t\n;".unicodeScalars.contains(scalar) { position += 1 }
      guard let scalar = current else {
        if depth > 0 { throw .exit(1, "sed: -e expression #1, char 0: unmatched `{'") }
        return result
      }
      if scalar == "}" {
        position += 1
        guard depth > 0 else { throw failure("unexpected `}'") }
        return result
      }
      if scalar == "#" {
        while let scalar = current, scalar != "\n" {
          _ = scalar
          position += 1
        }
        continue
      }
      result += try command()
    }
  }

  private mutating func skipBlanks() {
    while current == " " || current == "\t" { position += 1 }
  }

  private mutating func command() throws(Halt) -> [SedCommand] {
    count += 1
    let number = count
    let first = try address()
    var second: SedCommand.Address?
    skipBlanks()
    if first != nil, current == "," {
      position += 1
      skipBlanks()
      second = try address(isSecond: true)
      if second == nil { throw failure("unexpected `,'") }
    }
    if case .line(0)? = first {
      guard case .pattern? = second else { throw failure("invalid usage of line address 0") }
    }
    skipBlanks()
    var isNegated = false
    while current == "!" {
      isNegated = true
      position += 1
      skipBlanks()
    }
    guard let letter = current else { throw failure("missing command") }
    position += 1
    let inner: [SedCommand] = letter == "{" ? try block() : []
    let action: SedCommand.Action = letter == "{" ? .block(inner.count) : try action(letter)
    skipBlanks()
    if letter != ":", let next = current, !"\n;}#".unicodeScalars.contains(next) {
      position += 1
      throw failure("extra characters after command")
    }
    return [
      SedCommand(
        first: first, second: second, isNegated: isNegated, action: action, number: number)
    ] + inner
  }

  private mutating func block() throws(Halt) -> [SedCommand] {
    guard depth < Self.depthLimit.count else { throw .exceeded(Self.depthLimit, by: "sed") }
    depth += 1
    defer { depth -= 1 }
    return try commands()
  }

  private mutating func label() -> String {
    skipBlanks()
    let name: ArraySlice<Unicode.Scalar> = text[position...].prefix {
      !" \t\n;}".unicodeScalars.contains($0)
    }
    position += name.count
    return String(scalars: name)
  }

  private mutating func number() -> Int? {
    var value: Int?
    while let digit = current, isDigit(digit) {
      value = min(1 << 40, (value ?? 0) * 10 + Int(digit.value - 48))
      position += 1
    }
    return value
  }

  private mutating func address(isSecond: Bool = false) throws(Halt) -> SedCommand.Address? {
    switch current {
    case "$":
      position += 1
      return .last
    case "/":
      position += 1
      return .pattern(try pattern(until: "/"))
    case "\\":
      position += 1
      guard let delimiter = current else { throw failure("unknown command: `\\'") }
      position += 1
      return .pattern(try pattern(until: delimiter))
    case "+" where isSecond:
      position += 1
      return .step(number() ?? 0, 0)
    case "~" where isSecond: throw unsupported("ADDRESS,~N")
    default:
      guard let line = number() else { return nil }
      guard current == "~" else { return .line(line) }
      position += 1
      return .step(line, number() ?? 0)
    }
  }

  /// Reads up to an unescaped delimiter and consumes it. `problem` is the error if there is none.
  private mutating func part(
    until delimiter: Unicode.Scalar, _ problem: String, isRegex: Bool = false
  )
    throws(Halt) -> String
  {
    var result = String.UnicodeScalarView()
    var bracketEnd: Int = -1
    while let scalar = current, scalar != delimiter || position <= bracketEnd {
      if isRegex, scalar == "[", position > bracketEnd { bracketEnd = endOfBracket() ?? -1 }
      position += 1
      if position <= bracketEnd, scalar == "\\", let next = current,
        !"nrtx".unicodeScalars.contains(next)
      {
        result.append(scalar)
        if next == "\\" { result.append(next); position += 1 }
        continue
      }
      if scalar == "\\", let next = current {
        position += 1
        if next != delimiter, let character = characterEscape(next) {
          if !isRegex, "&\\".unicodeScalars.contains(character) { result.append("\\") }
          result.append(character)
          continue
        }
        if next != delimiter { result.append("\\") }
        result.append(next)
      } else {
        result.append(scalar)
      }
    }
    guard current == delimiter else { throw failure(problem) }
    position += 1
    return String(result)
  }

  /// The character of an escape such as `\r` or `\x1b`, whose letter was just read.
  private mutating func characterEscape(_ letter: Unicode.Scalar) -> Unicode.Scalar? {
    let controls: [Unicode.Scalar: UInt8] = ["a": 7, "f": 12, "n": 10, "r": 13, "t": 9, "v": 11]
    let radixes: [Unicode.Scalar: Int] = ["x": 16, "o": 8, "d": 10]
    guard let radix = radixes[letter] else { return controls[letter].map { Unicode.Scalar($0) } }
    let digits: ArraySlice<Unicode.Scalar> = text[position...].prefix(radix == 16 ? 2 : 3).prefix {
      Int(String($0), radix: radix) != nil
    }
    guard let code = UInt8(String(scalars: digits), radix: radix) else { return nil }
    position += digits.count
    return Unicode.Scalar(code)
  }

  /// The `]` of the bracket expression that starts here, in which the delimiter is literal.
  private func endOfBracket() -> Int? {
    var rest: ArraySlice<Unicode.Scalar> = text[position...].dropFirst()
    if rest.first == "^" { rest.removeFirst() }
    if rest.first == "]" { rest.removeFirst() }
    while let scalar = rest.popFirst(), scalar != "\n" {
      if scalar == "]" { return rest.startIndex - 1 }
      if scalar == "[", rest.first == ":" { rest = rest.drop { $0 != "]" }.dropFirst() }
    }
    return nil
  }

  private mutating func pattern(until delimiter: Unicode.Scalar) throws(Halt) -> Regex {
    let text = try part(until: delimiter, "unterminated address regex", isRegex: true)
    var foldsCase = false
    if current == "I" {
      foldsCase = true
      position += 1
    }
    if current == "M" { throw unsupported("/RE/M") }
    return try compiled(text, foldsCase)
  }

  private mutating func compiled(_ text: String, _ foldsCase: Bool) throws(Halt) -> Regex {
    if text.isEmpty {
      guard let lastPattern else { throw failure("no previous regular expression") }
      return lastPattern
    }
    do throws(Expression.Failure) {
      let regex = try Regex(text, extended: isExtended, foldsCase: foldsCase)
      lastPattern = regex
      return regex
    } catch {
      if error.hasBackReference { throw unsupported("with back-references") }
      throw failure(error.message)
    }
  }

  private mutating func action(_ letter: Unicode.Scalar) throws(Halt) -> SedCommand.Action {
    switch letter {
    case "p": return .print
    case "d": return .delete
    case "=": return .number
    case "n": return .next
    case "N": return .joinNext
    case "h": return .hold
    case "H": return .appendHold
    case "g": return .get
    case "G": return .append
    case "x": return .exchange
    case "q", "Q":
      skipBlanks()
      let status = Int32(truncatingIfNeeded: number() ?? 0)
      return letter == "q" ? .quit(status) : .quitSilently(status)
    case "P": return .printFirstLine
    case "D": return .deleteFirstLine
    case "z": return .clear
    case ":":
      let name: String = label()
      guard !name.isEmpty else { throw failure("\":\" lacks a label") }
      return .label(name)
    case "b", "t", "T": return .branch(label(), ifSubstituted: letter == "b" ? nil : letter == "t")
    case "e", "F", "l", "r", "R", "v", "w", "W": throw unsupported("command \(letter)")
    case "s": return try substitution()
    case "y": return try translation()
    case "a", "i", "c": return .text(Character(letter), insertedText())
    default: throw failure("unknown command: `\(letter)'")
    }
  }

  private mutating func insertedText() -> String {
    skipBlanks()
    if current == "\\" {
      // GNU sed keeps the blanks after the backslash, which is how people indent YAML.
      position += 1
      if current == "\n" { position += 1 }
    }
    var result = String.UnicodeScalarView()
    while let scalar = current, scalar != "\n" {
      position += 1
      if scalar == "\\", let next = current {
        position += 1
        switch next {
        case "n": result.append("\n")
        case "t": result.append("\t")
        default: result.append(next)
        }
      } else {
        result.append(scalar)
      }
    }
    return String(result)
  }

  private mutating func translation() throws(Halt) -> SedCommand.Action {
    guard let delimiter = current else { throw failure("unterminated `y' command") }
    position += 1
    let from = Escapes.decode(
      try part(until: delimiter, "unterminated `y' command"), octalNeedsZero: true)
    let to = Escapes.decode(
      try part(until: delimiter, "unterminated `y' command"), octalNeedsZero: true)
    let left = Array(from.text.unicodeScalars)
    let right = Array(to.text.unicodeScalars)
    guard left.count == right.count else {
      throw failure("strings for `y' command are different lengths")
    }
    return .translate(left, right)
  }

  private mutating func substitution() throws(Halt) -> SedCommand.Action {
    guard let delimiter = current, delimiter != "\n", delimiter != "\\" else {
      throw failure("unterminated `s' command")
    }
    position += 1
    let pattern = try part(until: delimiter, "unterminated `s' command", isRegex: true)
    let replacement = try part(until: delimiter, "unterminated `s' command")
    var isGlobal = false
    var prints = false
    var foldsCase = false
    var nth = 1
    flags: while let flag = current {
      switch flag {
      case "g": isGlobal = true
      case "p": prints = true
      case "i", "I": foldsCase = true
      case "e", "m", "M", "w": throw unsupported("s///\(flag)")
      case "1"..."9":
        nth = number() ?? 1
        continue flags
      case "\n", ";", "}", " ", "\t", "#": break flags
      default:
        position += 1
        throw failure("unknown option to `s'")
      }
      position += 1
    }
    let regex = try compiled(pattern, foldsCase)
    let pieces = self.pieces(replacement)
    for case .group(let number) in pieces where number > regex.groups {
      throw failure("invalid reference \\\(number) on `s' command's RHS")
    }
    return .substitute(regex, replacement: pieces, nth: nth, isGlobal: isGlobal, prints: prints)
  }

  private func pieces(_ text: String) -> [SedCommand.Piece] {
    var result: [SedCommand.Piece] = []
    var plain = ""
    var rest = text.unicodeScalars[...]
    func flush(_ result: inout [SedCommand.Piece]) {
      if !plain.isEmpty { result.append(.text(plain)) }
      plain = ""
    }
    while let scalar = rest.popFirst() {
      if scalar == "&" {
        flush(&result)
        result.append(.group(0))
      } else if scalar == "\\", let next = rest.popFirst() {
        switch next {
        case "0"..."9":
          flush(&result)
          result.append(.group(Int(next.value - 48)))
        case "U", "L", "E", "u", "l":
          flush(&result)
          result.append(.conversion(next))
        default: plain.unicodeScalars.append(next)
        }
      } else {
        plain.unicodeScalars.append(scalar)
      }
    }
    flush(&result)
    return result
  }
}
