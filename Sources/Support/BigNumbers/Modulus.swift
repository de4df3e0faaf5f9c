/// An odd modulus for Montgomery multiplication, which needs no division. The comments write R for
/// 2^(64 × the number of words).
public struct Modulus: Sendable {
  private let number: [UInt64]
  /// The negated inverse of the lowest word: their product is -1 modulo 2^64.
  private let inverse: UInt64
  /// R² modulo the number, which converts values to Montgomery form.
  private var square: [UInt64] = []

  public init?(_ number: Natural) {
    guard number.isOdd, let low = number.words.first else { return nil }
    self.number = number.words
    var inverse: UInt64 = 1
    // Newton's iteration: each round doubles the number of correct bits.
    for _ in 0..<6 { inverse = inverse &* (2 &- low &* inverse) }
    self.inverse = 0 &- inverse
    // Reach R by doubling, and then R² by square-and-multiply in Montgomery form.
    let bits = 64 * number.words.count
    var power = Natural.power(ofTwo: number.bitCount - 1)
    func double() {
      power = power + power
      if !(power < number) { power = power - number }
    }
    for _ in number.bitCount...bits { double() }
    for index in (0..<bits.bitWidth - bits.leadingZeroBitCount).reversed() {
      let half = widened(power)
      power = Natural(words: product(half, half))
      if bits >> index & 1 == 1 { double() }
    }
    square = widened(power)
  }

  private func widened(_ value: Natural) -> [UInt64] {
    value.words + Array(repeating: 0, count: number.count - value.words.count)
  }

  /// Returns `base` raised to `exponent`, modulo the number.
  public func power(_ base: Natural, _ exponent: Natural) -> Natural {
    let base = product(widened(base % Natural(words: number)), square)
    var result = product(widened(Natural(1) % Natural(words: number)), square)
    // Use a fixed window of four bits.
    var powers = [result]
    for _ in 1..<16 { powers.append(product(powers[powers.count - 1], base)) }
    for index in stride(from: (exponent.bitCount + 3) / 4 * 4 - 4, through: 0, by: -4) {
      for _ in 0..<4 { result = product(result, result) }
      let digit = (0..<4).reduce(0) { $0 | (exponent.bit(index + $1) ? 1 << $1 : 0) }
      if digit > 0 { result = product(result, powers[digit]) }
    }
    return Natural(words: product(result, widened(Natural(1))))
  }

  /// Returns the high and low words of `left * right + addend + carry`.
  ///
  /// The carries are computed from the top bits without branches, which would be mispredicted half
  /// of the time over millions of steps.
  @inline(__always)
  private static func step(
    _ left: UInt64, _ right: UInt64, _ addend: UInt64, _ carry: UInt64
  ) -> (UInt64, UInt64) {
    let (high, low) = left.multipliedFullWidth(by: right)
    let half = low &+ addend
    let whole = half &+ carry
    let first = (low & addend | (low | addend) & ~half) &>> 63
    let second = (half & carry | (half | carry) & ~whole) &>> 63
    return (high &+ first &+ second, whole)
  }

  /// The Montgomery product: `left * right / R`, modulo the number.
  private func product(_ left: [UInt64], _ right: [UInt64]) -> [UInt64] {
    let count = number.count
    let sum = [UInt64](unsafeUninitializedCapacity: count + 2) { sum, length in
      length = count + 2
      for index in 0..<length { sum[index] = 0 }
      left.withUnsafeBufferPointer { left in
        number.withUnsafeBufferPointer { number in
          for factor in right {
            var carry: UInt64 = 0
            for index in 0..<count {
              (carry, sum[index]) = Self.step(left[index], factor, sum[index], carry)
            }
            let (top, topOverflows) = sum[count].addingReportingOverflow(carry)
            sum[count] = top
            sum[count + 1] = topOverflows ? 1 : 0
            let multiple = sum[0] &* inverse
            let (high, low) = number[0].multipliedFullWidth(by: multiple)
            carry = high &+ (low.addingReportingOverflow(sum[0]).overflow ? 1 : 0)
            for index in 1..<max(1, count) {
              (carry, sum[index - 1]) = Self.step(number[index], multiple, sum[index], carry)
            }
            let (last, lastOverflows) = sum[count].addingReportingOverflow(carry)
            sum[count - 1] = last
            sum[count] = sum[count + 1] &+ (lastOverflows ? 1 : 0)
          }
        }
      }
    }
    let result = Natural(words: Array(sum[...count]))
    let limit = Natural(words: number)
    return widened(result < limit ? result : result - limit)
  }
}
