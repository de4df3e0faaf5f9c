/// Natural logarithms of integers in fixed point, with more precision than a `Double`. Unlike the C
/// library's `log`, the result is the same on every platform.
enum NaturalLogarithm {
  static let fractionBits: Int128 = 60
  private static let one: Int128 = 1 << fractionBits
  /// ln 2 × 2^60.
  private static let logarithmOfTwo: Int128 = 799_144_290_325_165_979

  /// ln `number` × 2^60. `number` must be at least 1.
  static func fixed(_ number: Int) -> Int128 {
    let power = Int128(number.bitWidth - 1 - number.leadingZeroBitCount)
    // ln(2^p × m) = p ln 2 + 2 artanh((m - 1) / (m + 1)), with m from 1 to 2.
    let mantissa = (Int128(number) << fractionBits) >> power
    let ratio = ((mantissa - one) << fractionBits) / (mantissa + one)
    let square = (ratio * ratio) >> fractionBits
    var term = ratio
    var sum: Int128 = 0
    var divisor: Int128 = 1
    while term > 0 {
      sum += term / divisor
      term = (term * square) >> fractionBits
      divisor += 2
    }
    return power * logarithmOfTwo + 2 * sum
  }

  /// Rounds a nonnegative fixed-point value to an integer, with halves rounded up as in Go's
  /// `math.SearchResult`.
  static func rounded(_ fixed: Int128) -> Int64 {
    Int64((fixed + one / 2) >> fractionBits)
  }
}
