/// An arbitrary-precision unsigned integer, stored as 64-bit words with the least significant first
/// and no leading zeros.
public struct Natural: Comparable, Hashable, Sendable {
  public private(set) var words: [UInt64]

  public init(words: [UInt64]) {
    self.words = words
    while self.words.last == 0 { self.words.removeLast() }
  }

  public init(_ word: UInt64) { self.init(words: [word]) }

  /// Decodes big-endian bytes.
  public init(_ bytes: some BidirectionalCollection<UInt8>) {
    var words: [UInt64] = []
    var word: UInt64 = 0
    var count: UInt64 = 0
    for byte in bytes.reversed() {
      word |= UInt64(byte) << (8 * count)
      count += 1
      if count == 8 {
        words.append(word)
        word = 0
        count = 0
      }
    }
    self.init(words: words + [word])
  }

  /// From hexadecimal digits.
  public init(hex: String) {
    var words: [UInt64] = []
    var rest: Substring = hex[...]
    while !rest.isEmpty {
      words.append(UInt64(rest.suffix(16), radix: 16) ?? 0)
      rest = rest.dropLast(16)
    }
    self.init(words: words)
  }

  /// The big-endian bytes, without leading zeros.
  public var bytes: [UInt8] {
    let all = words.reversed().flatMap { word in
      (0..<8).map { UInt8(truncatingIfNeeded: word >> UInt64(56 - 8 * $0)) }
    }
    return Array(all.drop { $0 == 0 })
  }

  /// The big-endian bytes, padded with leading zeros to `length`.
  public func bytes(_ length: Int) -> [UInt8] {
    let unpadded = bytes
    return Array(repeating: 0, count: max(0, length - unpadded.count)) + unpadded
  }

  public var isZero: Bool { words.isEmpty }
  public var isOdd: Bool { (words.first ?? 0) & 1 == 1 }
  public var bitCount: Int { words.count * 64 - (words.last?.leadingZeroBitCount ?? 0) }
  public func bit(_ index: Int) -> Bool {
    index / 64 < words.count && words[index / 64] >> UInt64(index % 64) & 1 == 1
  }

  public static func power(ofTwo exponent: Int) -> Natural {
    Natural(words: Array(repeating: 0, count: exponent / 64) + [1 << UInt64(exponent % 64)])
  }

  /// Shifts right by a number of bits.
  private func shifted(down bits: Int) -> Natural {
    let kept = words.dropFirst(bits / 64)
    let shift = UInt64(bits % 64)
    return Natural(
      words: kept.indices.map { index in
        let above = index + 1 < words.count ? words[index + 1] : 0
        return words[index] >> shift | above << (64 - shift)
      })
  }

  public static func < (left: Natural, right: Natural) -> Bool {
    if left.words.count != right.words.count { return left.words.count < right.words.count }
    for index in left.words.indices.reversed() where left.words[index] != right.words[index] {
      return left.words[index] < right.words[index]
    }
    return false
  }

  public static func + (left: Natural, right: Natural) -> Natural {
    var sum: [UInt64] = []
    var carry: Bool = false
    for index in 0..<max(left.words.count, right.words.count) {
      let first = index < left.words.count ? left.words[index] : 0
      let second = index < right.words.count ? right.words[index] : 0
      let (partial, over) = first.addingReportingOverflow(second)
      let (total, more) = partial.addingReportingOverflow(carry ? 1 : 0)
      sum.append(total)
      carry = over || more
    }
    return Natural(words: sum + (carry ? [1] : []))
  }

  /// `left` must not be less than `right`.
  public static func - (left: Natural, right: Natural) -> Natural {
    var difference = left.words
    var borrow = false
    for index in difference.indices {
      let second = index < right.words.count ? right.words[index] : 0
      let (partial, under) = difference[index].subtractingReportingOverflow(second)
      let (total, more) = partial.subtractingReportingOverflow(borrow ? 1 : 0)
      difference[index] = total
      borrow = under || more
    }
    return Natural(words: difference)
  }

  public static func * (left: Natural, right: Natural) -> Natural {
    var product = [UInt64](repeating: 0, count: left.words.count + right.words.count)
    for (index, factor) in left.words.enumerated() {
      var carry: UInt64 = 0
      for (other, word) in right.words.enumerated() {
        let (high, low) = factor.multipliedFullWidth(by: word)
        let (partial, over) = low.addingReportingOverflow(product[index + other])
        let (total, more) = partial.addingReportingOverflow(carry)
        product[index + other] = total
        carry = high &+ (over ? 1 : 0) &+ (more ? 1 : 0)
      }
      product[index + right.words.count] = carry
    }
    return Natural(words: product)
  }

  /// Quotient and remainder of a division by one word.
  public func divided(by word: UInt64) -> (Natural, UInt64) {
    var quotient = self
    let remainder = quotient.divide(by: word)
    return (quotient, remainder)
  }

  /// Divides in place and returns the remainder.
  public mutating func divide(by word: UInt64) -> UInt64 {
    var remainder: UInt64 = 0
    for index in words.indices.reversed() {
      (words[index], remainder) = word.dividingFullWidth((remainder, words[index]))
    }
    if words.last == 0 { words.removeLast() }
    return remainder
  }

  public mutating func multiply(by factor: UInt64, adding addend: UInt64 = 0) {
    var carry = addend
    for index in words.indices {
      let (high, low) = words[index].multipliedFullWidth(by: factor)
      let (sum, overflow) = low.addingReportingOverflow(carry)
      words[index] = sum
      carry = high &+ (overflow ? 1 : 0)
    }
    if carry > 0 { words.append(carry) }
    while words.last == 0 { words.removeLast() }
  }

  /// The remainder of a division.
  public static func % (left: Natural, right: Natural) -> Natural {
    if right.words.count == 1 { return Natural(left.divided(by: right.words[0]).1) }
    // Long division. Skip the leading bits, whose value is certainly less than the divisor.
    let start = max(0, left.bitCount - max(0, right.bitCount - 1))
    var rest = left.shifted(down: start)
    for index in (0..<start).reversed() {
      rest = rest + rest
      if left.bit(index) { rest = rest + Natural(1) }
      if !(rest < right) { rest = rest - right }
    }
    return rest
  }
}
