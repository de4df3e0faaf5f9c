/// Decimal conversion and scaling.
extension Natural {
  /// 10¹⁸, so that one word operation handles 18 decimal digits.
  private static let group: UInt64 = 1_000_000_000_000_000_000

  /// Reads ASCII decimal digits.
  public init(digits: some Sequence<UInt8>) {
    self.init(words: [])
    for digit in digits { multiply(by: 10, adding: UInt64(digit - UInt8(ascii: "0"))) }
  }

  /// The lowest 64 bits, as Go's `big.Int.Int64` returns them.
  public var low: UInt64 { words.first ?? 0 }

  /// The value, if it fits in 64 bits.
  public var small: UInt64? { words.count <= 1 ? low : nil }

  /// The decimal digits.
  public var text: String {
    var rest = self
    var groups: [String] = []
    while rest.small == nil {
      groups.append(String(String(rest.divide(by: Self.group) + Self.group).dropFirst()))
    }
    return String(rest.low) + groups.reversed().joined()
  }

  public mutating func multiply(byPowerOfTen exponent: Int) {
    guard !isZero else { return }
    for _ in 0..<(exponent / 18) { multiply(by: Self.group) }
    for _ in 0..<(exponent % 18) { multiply(by: 10) }
  }

  public mutating func shiftLeft(_ bits: Int) {
    for _ in 0..<(bits / 60) { multiply(by: 1 << 60) }
    multiply(by: 1 << UInt64(bits % 60))
  }

  /// Returns true if there was no remainder.
  public mutating func divide(byPowerOfTen exponent: Int) -> Bool {
    var isExact = true
    var remaining = exponent
    while remaining > 0, !isZero {
      if divide(by: remaining >= 18 ? Self.group : 10) != 0 { isExact = false }
      remaining -= remaining >= 18 ? 18 : 1
    }
    return isExact
  }

  /// Divides by a factor as often as possible, and returns how often. Zero has no factors.
  public mutating func removeFactors(of factor: UInt64) -> Int {
    var times = 0
    while !isZero, case (let quotient, 0) = divided(by: factor) {
      self = quotient
      times += 1
    }
    return times
  }
}
