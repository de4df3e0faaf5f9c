import Tree

/// A decimal number that represents JSON numbers exactly. A quotient is cut off at 17 digits.
struct Decimal: Sendable, Comparable {
  /// The value is `digits` / 10^`scale`.
  private let digits: Int128
  private let scale: Int
  /// The original text of a literal; nil for a computed number.
  private let written: String?

  private static let maximumDigits = 17
  /// The most decimal places. Ten to this power still fits in an `Int128`.
  private static let maximumScale = 30

  init(_ number: Int64) {
    digits = Int128(number)
    scale = 0
    written = nil
  }

  /// Parses `2.50` or `1e3`. A number that is out of range keeps its text, but computes as 0.
  init(_ text: String) {
    let parts = text.lowercased().split(separator: "e", maxSplits: 1)
    let mantissa = (parts.first ?? "").split(
      separator: ".", maxSplits: 1, omittingEmptySubsequences: false)
    let fraction = mantissa.count > 1 ? mantissa[1] : ""
    var digits = Int128((mantissa.first ?? "") + fraction) ?? 0
    // A larger exponent would only add zeros, so clamp it.
    let exponent = parts.count > 1 ? min(max(Int(parts[1]) ?? 0, -1000), 1000) : 0
    var scale = fraction.count - exponent
    while scale < 0, digits.magnitude < 1 << 100 {
      digits *= 10
      scale += 1
    }
    self.digits = digits
    self.scale = min(max(0, scale), Self.maximumScale)
    written = text
  }

  private init(_ digits: Int128, _ scale: Int) {
    var digits = digits
    var scale = scale
    while scale > Self.maximumScale || scale > 0 && digits % 10 == 0 {
      digits /= 10
      scale -= 1
    }
    self.digits = digits
    self.scale = scale
    written = nil
  }

  /// The value as an `Int`; nil if it has a fraction or is too large.
  var int: Int? {
    let whole = digits / Self.power(scale)
    return whole * Self.power(scale) == digits ? Int(exactly: whole) : nil
  }

  /// The largest integer that is not greater than this number.
  var floor: Decimal {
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
    let scale = max(left.scale, right.scale)
    let lhs = left.digits.multipliedReportingOverflow(by: power(scale - left.scale))
    let rhs = right.digits.multipliedReportingOverflow(by: power(scale - right.scale))
    return lhs.overflow || rhs.overflow ? nil : (lhs.partialValue, rhs.partialValue, scale)
  }

  static func == (left: Decimal, right: Decimal) -> Bool {
    aligned(left, right).map { $0.0 == $0.1 } ?? false
  }

  static func < (left: Decimal, right: Decimal) -> Bool {
    aligned(left, right).map { $0.0 < $0.1 } ?? (left.digits < right.digits)
  }

  static func + (left: Decimal, right: Decimal) -> Decimal {
    aligned(left, right).map { Decimal($0.0 &+ $0.1, $0.2) } ?? left
  }

  static func - (left: Decimal, right: Decimal) -> Decimal {
    aligned(left, right).map { Decimal($0.0 &- $0.1, $0.2) } ?? left
  }

  static func * (left: Decimal, right: Decimal) -> Decimal {
    let product = left.digits.multipliedReportingOverflow(by: right.digits)
    return product.overflow ? left : Decimal(product.partialValue, left.scale + right.scale)
  }

  /// Nil if the divisor is 0 or the operands cannot be aligned.
  static func / (left: Decimal, right: Decimal) -> Decimal? {
    guard right.digits != 0, var (rest, divisor, _) = aligned(left, right) else { return nil }
    // Negating the minimum value would overflow.
    guard rest != .min, divisor != .min else { return left }
    let isNegative = (rest < 0) != (divisor < 0)
    if rest < 0 { rest = 0 - rest }
    if divisor < 0 { divisor = 0 - divisor }
    var quotient = rest / divisor
    rest %= divisor
    var scale = 0
    while rest != 0, String(quotient).count < maximumDigits, scale < maximumScale,
      rest < Int128.max / 10
    {
      rest *= 10
      quotient = quotient * 10 + rest / divisor
      rest %= divisor
      scale += 1
    }
    return Decimal(isNegative ? 0 - quotient : quotient, scale)
  }
}
