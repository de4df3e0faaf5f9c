import Tree

/// Exact decimal arithmetic for `addf` and its relatives, in which 0.1 + 0.2 is 0.3.
///
/// An operation returns nil if the digits do not fit in 64 bits.
struct ScaledDecimal {
  let digits: Int64
  let places: Int

  var float: Double? { Double("\(digits)e-\(places)") }

  func adding(_ other: Self) -> Self? {
    guard let (left, right) = aligned(with: other) else { return nil }
    let (sum, overflow): (Int64, Bool) = left.addingReportingOverflow(right)
    return overflow ? nil : Self(digits: sum, places: max(places, other.places))
  }

  func multiplied(by other: Self) -> Self? {
    let (product, overflow): (Int64, Bool) = digits.multipliedReportingOverflow(by: other.digits)
    return overflow ? nil : Self(digits: product, places: places + other.places)
  }

  /// The quotient, rounded to 16 decimal places.
  func divided(by other: Self) -> Double? {
    guard let (left, right) = aligned(with: other), right != 0 else { return nil }
    let divisor: UInt64 = right.magnitude
    let scale: UInt64 = 10_000_000_000_000_000
    let (part, remainder): (UInt64, UInt64) = divisor.dividingFullWidth(
      (left.magnitude % divisor).multipliedFullWidth(by: scale))
    let fraction: UInt64 = part + (remainder >= divisor - remainder ? 1 : 0)
    let whole: UInt64 = left.magnitude / divisor + fraction / scale
    let sign: String = (left < 0) != (right < 0) && left != 0 ? "-" : ""
    return Double("\(sign)\(whole).\(String(scale + fraction % scale).dropFirst())")
  }

  private func aligned(with other: Self) -> (Int64, Int64)? {
    func scaled(_ number: Self) -> Int64? {
      let zeros: Int = max(places, other.places) - number.places
      return Int64(String(number.digits) + String(repeating: "0", count: zeros))
    }
    guard let left: Int64 = scaled(self), let right: Int64 = scaled(other) else { return nil }
    return (left, right)
  }
}

extension ScaledDecimal {
  init?(_ float: Double) {
    guard let text: String = DecimalText(float.description.utf8)?.json,
      let digits = Int64(text.filter { $0 != "." })
    else { return nil }
    self.init(digits: digits, places: text.drop { $0 != "." }.dropFirst().count)
  }
}
