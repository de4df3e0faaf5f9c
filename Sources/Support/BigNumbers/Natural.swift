/// A whole number of any size that is not negative, in words of 64 bits, the lowest first.
public struct Natural: Comparable, Hashable, Sendable {
  public private(set) var words: [UInt64]

  public init(words: [UInt64]) {
    self.words = words
    while self.words.last == 0 { self.words.removeLast() }
  }

  public init(_ word: UInt64) { self.init(words: [word]) }

  /// From bytes, the highest first.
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

  /// The highest first, without zeros before them.
  public var bytes: [UInt8] {
    let all = words.reversed().flatMap { word in
      (0..<8).map { UInt8(truncatingIfNeeded: word >> UInt64(56 - 8 * $0)) }
    }
    return Array(all.drop { $0 == 0 })
  }

  /// With zeros before them, up to a length.
  public func bytes(_ length: Int) -> [UInt8] {
    let own = bytes
    return Array(repeating: 0, count: max(0, length - own.count)) + own
  }

  public var isZero: Bool { words.isEmpty }
  public var isOdd: Bool { (words.first ?? 0) & 1 == 1 }
  public var bitCount: Int { words.count * 64 - (words.last?.leadingZeroBitCount ?? 0) }
  public func bit(_ place: Int) -> Bool {
    place / 64 < words.count && words[place / 64] >> UInt64(place % 64) & 1 == 1
  }

  public static func power(ofTwo exponent: Int) -> Natural {
    Natural(words: Array(repeating: 0, count: exponent / 64) + [1 << UInt64(exponent % 64)])
  }

  /// Without its lowest bits.
  private func shifted(down places: Int) -> Natural {
    let kept = words.dropFirst(places / 64)
    let shift = UInt64(places % 64)
    return Natural(
      words: kept.indices.map { place in
        let above = place + 1 < words.count ? words[place + 1] : 0
        return words[place] >> shift | above << (64 - shift)
      })
  }

  public static func < (left: Natural, right: Natural) -> Bool {
    if left.words.count != right.words.count { return left.words.count < right.words.count }
    for place in left.words.indices.reversed() where left.words[place] != right.words[place] {
      return left.words[place] < right.words[place]
    }
    return false
  }

  public static func + (left: Natural, right: Natural) -> Natural {
    var sum: [UInt64] = []
    var carry: Bool = false
    for place in 0..<max(left.words.count, right.words.count) {
      let first = place < left.words.count ? left.words[place] : 0
      let second = place < right.words.count ? right.words[place] : 0
      let (half, over) = first.addingReportingOverflow(second)
      let (whole, more) = half.addingReportingOverflow(carry ? 1 : 0)
      sum.append(whole)
      carry = over || more
    }
    return Natural(words: sum + (carry ? [1] : []))
  }

  /// The left one must not be smaller.
  public static func - (left: Natural, right: Natural) -> Natural {
    var difference = left.words
    var borrow = false
    for place in difference.indices {
      let second = place < right.words.count ? right.words[place] : 0
      let (half, under) = difference[place].subtractingReportingOverflow(second)
      let (whole, more) = half.subtractingReportingOverflow(borrow ? 1 : 0)
      difference[place] = whole
      borrow = under || more
    }
    return Natural(words: difference)
  }

  public static func * (left: Natural, right: Natural) -> Natural {
    var product = [UInt64](repeating: 0, count: left.words.count + right.words.count)
    for (place, factor) in left.words.enumerated() {
      var carry: UInt64 = 0
      for (other, word) in right.words.enumerated() {
        let (high, low) = factor.multipliedFullWidth(by: word)
        let (half, over) = low.addingReportingOverflow(product[place + other])
        let (whole, more) = half.addingReportingOverflow(carry)
        product[place + other] = whole
        carry = high &+ (over ? 1 : 0) &+ (more ? 1 : 0)
      }
      product[place + right.words.count] = carry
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
    for place in words.indices.reversed() {
      (words[place], remainder) = word.dividingFullWidth((remainder, words[place]))
    }
    if words.last == 0 { words.removeLast() }
    return remainder
  }

  public mutating func multiply(by factor: UInt64, adding addend: UInt64 = 0) {
    var carry = addend
    for place in words.indices {
      let (high, low) = words[place].multipliedFullWidth(by: factor)
      let (sum, overflow) = low.addingReportingOverflow(carry)
      (words[place], carry) = (sum, high &+ (overflow ? 1 : 0))
    }
    if carry > 0 { words.append(carry) }
    while words.last == 0 { words.removeLast() }
  }

  /// The remainder of a division.
  public static func % (left: Natural, right: Natural) -> Natural {
    if right.words.count == 1 { return Natural(left.divided(by: right.words[0]).1) }
    // So many of the highest bits are less than the divisor.
    let start = max(0, left.bitCount - max(0, right.bitCount - 1))
    var rest = left.shifted(down: start)
    for place in (0..<start).reversed() {
      rest = rest + rest
      if left.bit(place) { rest = rest + Natural(1) }
      if !(rest < right) { rest = rest - right }
    }
    return rest
  }
}
