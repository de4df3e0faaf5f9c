// Saturating arithmetic for numbers from user input: results stop at the end of the range, where `+` would trap.
infix operator +| : AdditionPrecedence
infix operator -| : AdditionPrecedence
infix operator *| : MultiplicationPrecedence

extension FixedWidthInteger {
  public static func +| (left: Self, right: Self) -> Self {
    let (sum, isBeyond) = left.addingReportingOverflow(right)
    return isBeyond ? (right < 0 ? .min : .max) : sum
  }

  public static func -| (left: Self, right: Self) -> Self {
    let (difference, isBeyond) = left.subtractingReportingOverflow(right)
    return isBeyond ? (right > 0 ? .min : .max) : difference
  }

  public static func *| (left: Self, right: Self) -> Self {
    let (product, isBeyond) = left.multipliedReportingOverflow(by: right)
    return isBeyond ? ((left < 0) == (right < 0) ? .max : .min) : product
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
    divisor > 0 ? self / divisor + (self % divisor > 0 ? 1 : 0) : 0
  }
}
