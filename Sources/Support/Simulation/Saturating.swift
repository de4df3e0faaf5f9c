// Saturating arithmetic for numbers from user input: results stop at the end of the range, where `+` would trap.
infix operator +| : AdditionPrecedence
infix operator -| : AdditionPrecedence
infix operator *| : MultiplicationPrecedence

extension FixedWidthInteger {
  public static func +| (left: Self, right: Self) -> Self {
    let (sum, overflows) = left.addingReportingOverflow(right)
    guard overflows else { return sum }
    return right < 0 ? .min : .max
  }

  public static func -| (left: Self, right: Self) -> Self {
    let (difference, overflows) = left.subtractingReportingOverflow(right)
    guard overflows else { return difference }
    return right > 0 ? .min : .max
  }

  public static func *| (left: Self, right: Self) -> Self {
    let (product, overflows) = left.multipliedReportingOverflow(by: right)
    guard overflows else { return product }
    return (left < 0) == (right < 0) ? .max : .min
  }
}

extension Int64 {
  /// The quotient of the exact product, truncated and saturated; 0 if the divisor is 0.
  public func multiplied(by factor: Int64, dividedBy divisor: Int64) -> Int64 {
    guard divisor != 0 else { return 0 }
    let (product, overflows) = multipliedReportingOverflow(by: factor)
    // The scheduler calls this for each node, and a 128-bit division is slow.
    if !overflows, divisor > 0 { return product / divisor }
    return Int64(clamping: Int128(self) * Int128(factor) / Int128(divisor))
  }

  /// A truncated percentage; 0 if the total is 0.
  public func percent(of total: Int64) -> Int64 { multiplied(by: 100, dividedBy: total) }

  /// The ceiling of the quotient; 0 unless the divisor is positive.
  public func dividedRoundingUp(by divisor: Int64) -> Int64 {
    guard divisor > 0 else { return 0 }
    return self / divisor + (self % divisor > 0 ? 1 : 0)
  }
}
