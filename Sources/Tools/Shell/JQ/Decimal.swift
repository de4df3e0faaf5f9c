import Tree

/// A decimal number that represents JSON numbers exactly. A quotient is cut off at 17 digits.
/// Beyond its range, it computes with doubles, as jq does.
struct Decimal: Sendable, Comparable {
  /// The value is `digits` / 10^`scale`.
  private let digits: Int128
  private let scale: Int
  /// The original text of a literal; nil for a computed number.
  private let written: String?
  /// True if only `written` has the value.
  private var isOutOfRange: Bool = false

  private static let maximumDigits = 17
  /// The most decimal places. Ten to this power still fits in an `Int128`.
  private static let maximumScale = 30

  init(_ number: Int64) {
    digits = Int128(number)
    scale = 0
    written = nil
  }

  /// Parses `2.50` or `1e3`.
  init(_ text: String) {
    written = text
    let parts = text.lowercased().split(separator: "e", maxSplits: 1)
    let mantissa = (parts.first ?? "").split(
      separator: ".", maxSplits: 1, omittingEmptySubsequences: false)
    let fraction = mantissa.count > 1 ? mantissa[1] : ""
    let exponent: Int16? = parts.count > 1 ? Int16(parts[1]) : 0
    let scale: Int = exponent.map { fraction.count - Int($0) } ?? .max
    guard abs(scale) <= Self.maximumScale, let digits = Int128((mantissa.first ?? "") + fraction),
      case (let product, false) = digits.multipliedReportingOverflow(by: Self.power(max(0, -scale)))
    else {
      self.digits = 0
      self.scale = 0
      isOutOfRange = true
      return
    }
    self.digits = product
    self.scale = max(0, scale)
  }

  /// jq prints an infinite result as the largest double.
  private init(rounding number: Double) {
    let finite: Double = min(max(number, -.greatestFiniteMagnitude), .greatestFiniteMagnitude)
    self.init(DecimalText(finite.description.utf8)?.printed ?? "0")
  }

  private init(_ digits: Int128, _ scale: Int) {
    var digits = digits
    var scale = scale
    while scale > 0, digits % 10 == 0 {
      digits /= 10
      scale -= 1
    }
    self.digits = digits
    self.scale = scale
    written = nil
  }

  private var double: Double {
    min(max(Double(text) ?? 0, -.greatestFiniteMagnitude), .greatestFiniteMagnitude)
  }

  /// The value as an `Int`; nil if it has a fraction or is too large.
  var int: Int? {
    if isOutOfRange { return Int(exactly: double) }
    let whole = digits / Self.power(scale)
    return whole * Self.power(scale) == digits ? Int(exactly: whole) : nil
  }

  /// The largest integer that is not greater than this number.
  var floor: Decimal {
    if isOutOfRange { return Decimal(rounding: double.rounded(.down)) }
    let (whole, rest) = digits.quotientAndRemainder(dividingBy: Self.power(scale))
    return Decimal(rest < 0 ? whole - 1 : whole, 0)
  }

  var text: String {
    if let written { return written }
    guard scale > 0 else { return String(digits) }
    var text = String(digits.magnitude)
    while text.count <= scale { text = "0" + text }
    let point = text.index(text.endIndex, offsetBy: -scale)
    return (digits < 0 ? "-" : "") + text[..<point] + "." + text[point...]
  }

  private static func power(_ exponent: Int) -> Int128 {
    (0..<exponent).reduce(1) { power, _ in power * 10 }
  }

  /// The digits of both numbers at a common scale, and that scale; nil on overflow.
  private static func aligned(_ left: Decimal, _ right: Decimal) -> (Int128, Int128, Int)? {
    if left.isOutOfRange || right.isOutOfRange { return nil }
    let scale = max(left.scale, right.scale)
    let lhs = left.digits.multipliedReportingOverflow(by: power(scale - left.scale))
    let rhs = right.digits.multipliedReportingOverflow(by: power(scale - right.scale))
    return lhs.overflow || rhs.overflow ? nil : (lhs.partialValue, rhs.partialValue, scale)
  }

  static func == (left: Decimal, right: Decimal) -> Bool {
    aligned(left, right).map { $0.0 == $0.1 } ?? (left.double == right.double)
  }

  static func < (left: Decimal, right: Decimal) -> Bool {
    aligned(left, right).map { $0.0 < $0.1 } ?? (left.double < right.double)
  }

  static func + (left: Decimal, right: Decimal) -> Decimal {
    guard let (lhs, rhs, scale) = aligned(left, right),
      case (let sum, false) = lhs.addingReportingOverflow(rhs)
    else { return Decimal(rounding: left.double + right.double) }
    return Decimal(sum, scale)
  }

  static func - (left: Decimal, right: Decimal) -> Decimal {
    guard let (lhs, rhs, scale) = aligned(left, right),
      case (let difference, false) = lhs.subtractingReportingOverflow(rhs)
    else { return Decimal(rounding: left.double - right.double) }
    return Decimal(difference, scale)
  }

  static func * (left: Decimal, right: Decimal) -> Decimal {
    guard !left.isOutOfRange, !right.isOutOfRange, left.scale + right.scale <= maximumScale,
      case (let product, false) = left.digits.multipliedReportingOverflow(by: right.digits)
    else { return Decimal(rounding: left.double * right.double) }
    return Decimal(product, left.scale + right.scale)
  }

  /// Nil if the divisor is 0.
  static func / (left: Decimal, right: Decimal) -> Decimal? {
    guard right != Decimal(0) else { return nil }
    // Negating the minimum value would overflow.
    guard var (rest, divisor, _) = aligned(left, right), rest != .min, divisor != .min else {
      return Decimal(rounding: left.double / right.double)
    }
    let isNegative = (rest < 0) != (divisor < 0)
    if rest < 0 { rest = 0 - rest }
    if divisor < 0 { divisor = 0 - divisor }
    var quotient = rest / divisor
    rest %= divisor
    var scale = 0
    while rest != 0, String(quotient).count < maximumDigits {
      guard scale < maximumScale, rest < Int128.max / 10 else {
        return Decimal(rounding: left.double / right.double)
      }
      rest *= 10
      quotient = quotient * 10 + rest / divisor
      rest %= divisor
      scale += 1
    }
    return Decimal(isNegative ? 0 - quotient : quotient, scale)
  }
}
