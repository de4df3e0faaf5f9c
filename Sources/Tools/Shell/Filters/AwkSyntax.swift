import Patterns
import Tree

/// An expression of awk.
indirect enum AwkExpression {
  case text(String)
  case number(Double)
  case regex(Regex)
  case field(AwkExpression)
  case variable(String)
  case element(String, AwkExpression)
  case split(AwkExpression, into: String, separator: AwkExpression?)
  case assign(AwkExpression, String, AwkExpression)
  /// Postfix `x++` or `x--`, which evaluates to the old value.
  case step(AwkExpression, by: Double)
  case not(AwkExpression)
  case minus(AwkExpression)
  case binary(String, AwkExpression, AwkExpression)
  case choice(AwkExpression, AwkExpression, AwkExpression)
  case call(String, [AwkExpression])
}

enum AwkStatement {
  case print([AwkExpression])
  case printf([AwkExpression])
  case expression(AwkExpression)
  case condition(AwkExpression, [AwkStatement], [AwkStatement])
  case next
  case exit(AwkExpression?)
}

struct AwkRule {
  enum Pattern {
    case begin, end, always
    case when(AwkExpression)
    case range(AwkExpression, AwkExpression)
  }

  let pattern: Pattern
  /// Nil for the default action, which prints the line.
  let body: [AwkStatement]?
}

/// Converts between awk's numbers, which are doubles, and text.
enum AwkNumber {
  /// The number of leading bytes that form a decimal number without a sign, such as `1.5e3`.
  static func length(ofPrefix bytes: some Collection<UInt8>) -> Int {
    var rest = bytes[...]
    var length: Int = 0
    func take(_ characters: String, most: Int = .max) -> Int {
      var count: Int = 0
      while count < most, let byte = rest.first, characters.utf8.contains(byte) {
        rest = rest.dropFirst()
        count += 1
      }
      length += count
      return count
    }
    let digits: String = "0123456789"
    let whole: Int = take(digits)
    let fraction: Int = take(".", most: 1) == 1 ? take(digits) : 0
    guard whole + fraction > 0 else { return 0 }
    let mantissa: Int = length
    guard take("eE", most: 1) == 1 else { return mantissa }
    _ = take("+-", most: 1)
    return take(digits) > 0 ? length : mantissa
  }

  /// The number at the start of `text`, or 0. `isWhole` is true if nothing follows the number.
  static func read(_ text: String) -> (number: Double, isWhole: Bool) {
    let bytes: String.UTF8View = text.withoutBlanks.utf8
    let sign: Int = bytes.first == UInt8(ascii: "-") || bytes.first == UInt8(ascii: "+") ? 1 : 0
    let length: Int = length(ofPrefix: bytes.dropFirst(sign))
    guard length > 0 else { return (0, false) }
    let number: Double? = Double(String(decoding: bytes.prefix(sign + length), as: UTF8.self))
    return (number ?? 0, sign + length == bytes.count)
  }

  /// An integer is written in full, and any other number as by `%.6g` (POSIX.1-2017, awk).
  static func text(_ number: Double) -> String {
    if let integer = Int64(exactly: number) { return String(integer) }
    if let decimal = DecimalText(exactly: number) { return decimal.general(digits: 6) }
    if number.isNaN { return "nan" }
    return number < 0 ? "-inf" : "inf"
  }

  /// Rounds toward zero, and saturates.
  static func integer(_ number: Double) -> Int {
    Int(exactly: number.rounded(.towardZero)) ?? (number > 0 ? .max : .min)
  }
}
