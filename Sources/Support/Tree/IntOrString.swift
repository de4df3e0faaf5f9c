/// The error of `GetScaledValueFromIntOrPercent` for text that is not a percentage.
public struct IntOrStringError: Error, Hashable, Sendable, CustomStringConvertible {
  public var description: String
}

/// An integer or a string, like `intstr.IntOrString`: a port's number or name, or a count or
/// percentage.
public enum IntOrString: Hashable, Sendable {
  case int(Int)
  case string(String)

  public var tree: Value {
    switch self {
    case .int(let number): .int(Int64(number))
    case .string(let text): .string(text)
    }
  }

  /// As `String()`.
  public var text: String {
    switch self {
    case .int(let number): String(number)
    case .string(let text): text
    }
  }

  /// Resolves a budget such as `25%` to a number of pods; 0 for a string that is not a percentage.
  public func count(of total: Int32, roundingUp: Bool = true) -> Int32 {
    Int32(clamping: (try? scaled(to: Int(total), roundingUp: roundingUp)) ?? 0)
  }

  /// Returns the integer, or the percentage of `total`.
  public func scaled(to total: Int, roundingUp: Bool) throws(IntOrStringError) -> Int {
    let text: String
    switch self {
    case .int(let number): return number
    case .string(let string): text = string
    }
    guard text.utf8.last == UInt8(ascii: "%") else {
      throw IntOrStringError(
        description: "invalid value for IntOrString: invalid type: string is not a percentage")
    }
    let number = String(text.dropLast())
    guard let percent = Int(number) else {
      let digits = number.utf8.drop { $0 == UInt8(ascii: "-") || $0 == UInt8(ascii: "+") }
      let isOutOfRange =
        !digits.isEmpty && digits.count >= number.utf8.count - 1
        && digits.allSatisfy(isDigit)
      throw IntOrStringError(
        description: "invalid value for IntOrString: invalid value \(goQuoted(text)): "
          + "strconv.Atoi: parsing \(goQuoted(number)): "
          + (isOutOfRange ? "value out of range" : "invalid syntax"))
    }
    let (quotient, remainder) = (Int128(percent) * Int128(total))
      .quotientAndRemainder(dividingBy: 100)
    if roundingUp, remainder > 0 { return Int(clamping: quotient + 1) }
    if !roundingUp, remainder < 0 { return Int(clamping: quotient - 1) }
    return Int(clamping: quotient)
  }
}
