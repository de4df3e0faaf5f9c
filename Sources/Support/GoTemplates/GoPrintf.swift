import Tree

/// Go's `fmt.Sprintf` for values of a tree.
enum GoPrintf {
  struct Argument {
    var value: Value
    var type: String
    /// The text for `%v`.
    var text: String
  }

  static func format(_ format: String, _ values: [Argument], _ engine: TemplateEngine)
    throws(TemplateFailure) -> String
  {
    var text = ""
    var rest = Array(format.unicodeScalars)[...]
    var next = 0
    while let scalar = rest.popFirst() {
      guard scalar == "%" else {
        text.unicodeScalars.append(scalar)
        continue
      }
      var flags = Flags(&rest, values, &next)
      guard let verb = rest.popFirst() else {
        text += "%!(NOVERB)"
        break
      }
      if verb == "%" {
        text += "%"
        continue
      }
      guard next < values.count else {
        text += "%!\(verb)(MISSING)"
        continue
      }
      flags.verb = verb
      let size: Int = max(flags.width ?? 0, flags.precision ?? 0)
      guard size <= Flags.maximumWidth else {
        throw .notSimulated("a width or precision above \(Flags.maximumWidth)")
      }
      // Each element of a list or a map is padded, and takes at least a byte of the text.
      let isCollection: Bool = values[next].value.array != nil || values[next].value.object != nil
      try engine.spend(size * (isCollection ? values[next].text.utf8.count : 1))
      text += flags.formatted(values[next])
      next += 1
    }
    if next < values.count {
      let extra = values[next...].map { argument in
        argument.value.isNull ? "<nil>" : "\(argument.type)=\(argument.text)"
      }
      text += "%!(EXTRA \(extra.joined(separator: ", ")))"
    }
    return text
  }

  /// A format verb, with the flags between it and the percent sign.
  private struct Flags {
    var verb: Unicode.Scalar = "v"
    var minus = false
    var plus = false
    var sharp = false
    var space = false
    var zero = false
    var width: Int?
    var precision: Int?

    /// The bound of `tooLarge` in Go's fmt/print.go.
    static let maximumWidth = 1_000_000

    init(_ rest: inout ArraySlice<Unicode.Scalar>, _ values: [Argument], _ next: inout Int) {
      loop: while let scalar = rest.first {
        switch scalar {
        case "-": minus = true
        case "+": plus = true
        case "#": sharp = true
        case " ": space = true
        case "0": zero = true
        default: break loop
        }
        rest.removeFirst()
      }
      width = Self.number(&rest, values, &next)
      if let number = width, number < 0 {
        minus = true
        width = -number
      }
      if rest.first == "." {
        rest.removeFirst()
        precision = max(0, Self.number(&rest, values, &next) ?? 0)
      }
    }

    private static func number(
      _ rest: inout ArraySlice<Unicode.Scalar>, _ values: [Argument], _ next: inout Int
    ) -> Int? {
      if rest.first == "*" {
        rest.removeFirst()
        guard next < values.count else { return nil }
        defer { next += 1 }
        guard case .int(let number) = values[next].value else { return nil }
        return min(max(Int(number), -maximumWidth - 1), maximumWidth + 1)
      }
      let digits = rest.prefix { $0.isASCII && $0.isGoDigit }
      guard !digits.isEmpty else { return nil }
      rest.removeFirst(digits.count)
      return digits.reduce(0) { min($0 * 10 + Int($1.value) - 48, maximumWidth + 1) }
    }

    func formatted(_ argument: Argument) -> String {
      switch (verb, argument.value) {
      case ("T", _): return padded(argument.type)
      case ("v", .null): return padded("<nil>")
      case ("v", let value): return padded(sharp ? value.goSyntax : argument.text)
      case (_, .null): return "%!\(verb)(<nil>)"
      case (_, .array(let items)):
        return "[" + items.map { formatted(element: $0) }.joined(separator: " ") + "]"
      case (_, .object(let fields)):
        let members = fields.map { key, value in
          formatted(element: .string(key)) + ":" + formatted(element: value)
        }
        return "map[" + members.joined(separator: " ") + "]"
      case ("t", .bool(let flag)): return padded(flag ? "true" : "false")
      case (_, .string(let text)): return string(text) ?? bad(argument)
      case (_, .int(let number)): return integer(number) ?? bad(argument)
      case (_, .decimal(let text)): return decimal(text) ?? bad(argument)
      default: return bad(argument)
      }
    }

    private func formatted(element: Value) -> String {
      formatted(Argument(value: element, type: element.goType, text: element.goPrinted))
    }

    private func bad(_ argument: Argument) -> String {
      "%!\(verb)(\(argument.type)=\(argument.text))"
    }

    private func string(_ text: String) -> String? {
      var view = String.UnicodeScalarView()
      view.append(contentsOf: text.unicodeScalars.prefix(precision ?? .max))
      let cut = String(view)
      switch verb {
      case "s": return padded(cut)
      case "q":
        return padded(sharp && !cut.utf8.contains(UInt8(ascii: "`")) ? "`\(cut)`" : goQuoted(cut))
      case "x", "X":
        let isUpper = verb == "X"
        return padded(
          cut.utf8.map { byte in
            (byte < 16 ? "0" : "") + String(byte, radix: 16, uppercase: isUpper)
          }.joined(separator: space ? " " : ""))
      default: return nil
      }
    }

    private func integer(_ number: Int64) -> String? {
      let (radix, prefix): (Int, String)
      switch verb {
      case "d":
        radix = 10
        prefix = ""
      case "b":
        radix = 2
        prefix = sharp ? "0b" : ""
      case "o":
        radix = 8
        prefix = sharp ? "0" : ""
      case "x", "X":
        radix = 16
        prefix = sharp ? "0\(verb)" : ""
      case "c":
        return padded(Unicode.Scalar(UInt32(clamping: number)).map { String($0) } ?? "\u{FFFD}")
      case "q":
        let scalar = Unicode.Scalar(UInt32(clamping: number)) ?? "\u{FFFD}"
        return padded("'\(goQuoted(String(scalar)).dropFirst().dropLast())'")
      case "U":
        let digits = String(UInt64(bitPattern: number), radix: 16, uppercase: true)
        return padded("U+" + String(repeating: "0", count: max(0, 4 - digits.utf8.count)) + digits)
      default: return nil
      }
      var digits = String(number.magnitude, radix: radix, uppercase: verb == "X")
      if let precision {
        digits = String(repeating: "0", count: max(0, precision - digits.utf8.count)) + digits
      }
      return withZeros(sign(number < 0) + prefix, digits)
    }

    private func decimal(_ text: String) -> String? {
      guard let number = DecimalText(text.utf8) else { return nil }
      let isNegative = text.hasPrefix("-")
      let digits: String
      switch verb {
      case "f", "F": digits = number.fixed(places: precision ?? 6)
      case "g", "G": digits = number.printed
      case "e", "E": digits = number.exponential(places: precision ?? 6, upper: verb == "E")
      default: return nil
      }
      let size = digits.hasPrefix("-") ? String(digits.dropFirst()) : digits
      return withZeros(sign(isNegative), size)
    }

    private func sign(_ isNegative: Bool) -> String {
      if isNegative { return "-" }
      if plus { return "+" }
      return space ? " " : ""
    }

    private func withZeros(_ sign: String, _ digits: String) -> String {
      guard zero, !minus, let width, precision == nil || verb == "f" else {
        return padded(sign + digits)
      }
      let missing = max(0, width - sign.utf8.count - digits.utf8.count)
      return sign + String(repeating: "0", count: missing) + digits
    }

    private func padded(_ text: String) -> String {
      guard let width else { return text }
      let fill = String(repeating: " ", count: max(0, width - text.unicodeScalars.count))
      return minus ? text + fill : fill + text
    }
  }
}
