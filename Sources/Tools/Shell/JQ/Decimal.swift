import Tree

/// A decimal number, exact where JSON's own numbers are; what does not come out even has 17 digits.
struct Decimal: Sendable, Comparable {
  /// The number without its point, and how many digits stand behind that.
  private let digits: Int128
  private let scale: Int
  /// As it was written, where nothing was computed.
  private let written: String?

  private static let mostDigits = 17
  /// Digits behind the point: ten to this power still fits.
  private static let mostScale = 30

  init(_ number: Int64) {
    digits = Int128(number)
    scale = 0
    written = nil
  }

  /// `2.50`, `1e3`; what is beyond the range counts as 0 and keeps its text.
  init(_ text: String) {
    let parts = text.lowercased().split(separator: "e", maxSplits: 1)
    let mantissa = (parts.first ?? "").split(
      separator: ".", maxSplits: 1, omittingEmptySubsequences: false)
    let fraction = mantissa.count > 1 ? mantissa[1] : ""
    var digits = Int128((mantissa.first ?? "") + fraction) ?? 0
    // Beyond these an exponent only moves zeros.
    let exponent = parts.count > 1 ? min(max(Int(parts[1]) ?? 0, -1000), 1000) : 0
    var scale = fraction.count - exponent
    while scale < 0, digits.magnitude < 1 << 100 {
      digits *= 10
      scale += 1
    }
    self.digits = digits
    self.scale = min(max(0, scale), Self.mostScale)
    written = text
  }

  private init(_ digits: Int128, _ scale: Int) {
    var digits = digits
    var scale = scale
    while scale > Self.mostScale || scale > 0 && digits % 10 == 0 {
      digits /= 10
      scale -= 1
    }
    self.digits = digits
    self.scale = scale
    written = nil
  }

  /// The whole number that this is; nil where there is a fraction or it is too large.
  var int: Int? {
    let whole = digits / Self.power(scale)
    return whole * Self.power(scale) == digits ? Int(exactly: whole) : nil
  }

  /// The largest whole number that is not above this one.
  var floor: Decimal {
    let (whole, rest) = digits.quotientAndRemainder(dividingBy: Self.power(scale))
    return Decimal(rest < 0 ? whole - 1 : whole, 0)
  }

  var text: String {
    if let written { return written }
    guard scale > 0 else { return String(digits) }
    var text = String(digits.magnitude)
    while text.count <= scale { text = "0" + text }
    let place = text.index(text.endIndex, offsetBy: -scale)
    return (digits < 0 ? "-" : "") + text[..<place] + "." + text[place...]
  }

  private static func power(_ exponent: Int) -> Int128 {
    (0..<exponent).reduce(1) { power, _ in power * 10 }
  }

  /// Both with the same number of digits behind the point; nil beyond the range.
  private static func aligned(_ left: Decimal, _ right: Decimal) -> (Int128, Int128, Int)? {
    let scale = max(left.scale, right.scale)
    let one = left.digits.multipliedReportingOverflow(by: power(scale - left.scale))
    let other = right.digits.multipliedReportingOverflow(by: power(scale - right.scale))
    return one.overflow || other.overflow ? nil : (one.partialValue, other.partialValue, scale)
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

  /// nil where the divisor is 0.
  static func / (left: Decimal, right: Decimal) -> Decimal? {
    guard right.digits != 0, var (rest, divisor, _) = aligned(left, right) else { return nil }
    // The least number has no opposite.
    guard rest != .min, divisor != .min else { return left }
    let isNegative = (rest < 0) != (divisor < 0)
    (rest, divisor) = (rest < 0 ? 0 - rest : rest, divisor < 0 ? 0 - divisor : divisor)
    var quotient = rest / divisor
    rest %= divisor
    var scale = 0
    while rest != 0, String(quotient).count < mostDigits, scale < mostScale, rest < Int128.max / 10
    {
      rest *= 10
      quotient = quotient * 10 + rest / divisor
      rest %= divisor
      scale += 1
    }
    return Decimal(isNegative ? 0 - quotient : quotient, scale)
  }
}
