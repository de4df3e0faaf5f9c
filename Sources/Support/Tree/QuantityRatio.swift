/// The quotient of two quantities. It is a float64, as in a LimitRange, whose messages show the rounding.
public struct QuantityRatio: Sendable {
  public let value: Double

  /// Divides thousandths, or whole units if those do not fit 64 bits. Nil if the divisor is zero.
  public init?(_ dividend: Quantity, to divisor: Quantity) {
    var parts: [Int64] = [dividend.clampedMilliValue, divisor.clampedMilliValue]
    if parts.contains(.max) { parts = [dividend.clampedValue, divisor.clampedValue] }
    guard parts[1] != 0 else { return nil }
    value = Double(parts[0]) / Double(parts[1])
  }

  public func exceeds(_ limit: Quantity) -> Bool {
    let milli: Int64 = limit.clampedMilliValue
    return milli < .max ? value * 1000 > Double(milli) : value > Double(limit.clampedValue)
  }

  /// As Go's `%f`: the exact binary value rounded to six places, with ties to even.
  public var text: String {
    let whole = Int128(value.magnitude)
    // A fixed-point fraction of 100 bits leaves room for six decimal digits.
    let one: Int128 = 1 << 100
    let fraction: Int128 = Int128((value.magnitude - Double(whole)) * Double(one)) * 1_000_000
    var millionths: Int128 = whole * 1_000_000 + fraction / one
    let rest: Int128 = fraction % one + millionths % 2
    if rest > one / 2 { millionths += 1 }
    let digits: Substring = String(millionths % 1_000_000 + 1_000_000).dropFirst()
    return "\(value < 0 ? "-" : "")\(millionths / 1_000_000).\(digits)"
  }
}
