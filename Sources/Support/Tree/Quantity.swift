import BigNumbers

/// The notation of a quantity, which is set by parsing and preserved by arithmetic.
public enum QuantityFormat: String, Hashable, Sendable {
  /// `12e6`
  case decimalExponent = "DecimalExponent"
  /// `12Mi`
  case binarySI = "BinarySI"
  /// `12M`
  case decimalSI = "DecimalSI"
}

/// The error of `resource.ParseQuantity` for an invalid quantity.
public enum QuantityError: Error, Hashable, Sendable, CustomStringConvertible {
  case format, numeric, suffix

  public var description: String {
    switch self {
    case .format:
      "quantities must match the regular expression '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'"
    case .numeric: "unable to parse numeric part of quantity"
    case .suffix: "unable to parse quantity's suffix"
    }
  }
}

/// A resource quantity, like `resource.Quantity` in k8s.io/apimachinery: an arbitrary-precision
/// decimal number and its notation.
///
/// Equality compares only the amounts, not the notations.
public struct Quantity: Sendable {
  /// Upstream uses 64-bit arithmetic when it can. The distinction is kept because it affects
  /// results on overflow.
  enum Amount: Hashable, Sendable {
    /// `value` × 10^`scale`
    case small(Int64, scale: Int)
    case large(ScaledMagnitude)
  }

  var amount: Amount
  package internal(set) var format: QuantityFormat
  /// The original text, kept if upstream considers it canonical.
  var written: String?

  public static let zero = Quantity(0, .decimalSI)

  /// A whole number.
  public init(_ value: Int64, _ format: QuantityFormat = .decimalSI) {
    self.init(amount: .small(value, scale: 0), format: format)
  }

  /// A number of thousandths.
  public init(milli: Int64, _ format: QuantityFormat = .decimalSI) {
    self.init(amount: .small(milli, scale: -3), format: format)
  }

  init(amount: Amount, format: QuantityFormat, written: String? = nil) {
    self.amount = amount
    self.format = format
    self.written = written
  }

  public var isZero: Bool {
    switch amount {
    case .small(let value, _): value == 0
    case .large(let number): number.magnitude.isZero
    }
  }

  public var isNegative: Bool {
    switch amount {
    case .small(let value, _): value < 0
    case .large(let number): number.isNegative
    }
  }
}

/// A decimal number of any size: ± `magnitude` × 10^-`scale`, as `inf.Dec`.
struct ScaledMagnitude: Hashable, Sendable {
  var isNegative: Bool
  var magnitude: Natural
  /// The number of digits after the decimal point. A negative scale appends zeros.
  var scale: Int

  /// The largest power of ten that is multiplied out. Larger ones stay in `scale`, whereas upstream
  /// would exhaust memory.
  static let longestPower = 100

  init(isNegative: Bool, magnitude: Natural, scale: Int) {
    self.isNegative = isNegative && !magnitude.isZero
    self.magnitude = magnitude
    self.scale = scale
  }

  init(_ value: Int64, scale: Int) {
    self.init(isNegative: value < 0, magnitude: Natural(value.magnitude), scale: scale)
  }

  /// Rounds away from zero to `target` decimal places, like `inf.RoundUp`.
  /// - Returns: True if the result is exact.
  mutating func round(toScale target: Int) -> Bool {
    var isExact = true
    if scale > target {
      isExact = magnitude.divide(byPowerOfTen: scale - target)
      if !isExact { magnitude = magnitude + Natural(1) }
    } else if target - scale <= Self.longestPower {
      magnitude.multiply(byPowerOfTen: target - scale)
    } else {
      return true
    }
    scale = target
    return isExact
  }

  static func + (left: ScaledMagnitude, right: ScaledMagnitude) -> ScaledMagnitude {
    var left = left
    var right = right
    guard align(&left, &right) else {
      return left.magnitude.isZero || !right.magnitude.isZero && left.scale > right.scale
        ? right : left
    }
    var sum = left.magnitude
    if left.isNegative == right.isNegative {
      sum = sum + right.magnitude
      return ScaledMagnitude(isNegative: left.isNegative, magnitude: sum, scale: left.scale)
    }
    if left.magnitude < right.magnitude {
      sum = right.magnitude
      sum = sum - left.magnitude
      return ScaledMagnitude(isNegative: right.isNegative, magnitude: sum, scale: left.scale)
    }
    sum = sum - right.magnitude
    return ScaledMagnitude(isNegative: left.isNegative, magnitude: sum, scale: left.scale)
  }

  /// Converts both to the finer scale. Returns false if the scales are too far apart.
  private static func align(_ left: inout ScaledMagnitude, _ right: inout ScaledMagnitude) -> Bool {
    let scale = max(left.scale, right.scale)
    guard scale - min(left.scale, right.scale) <= longestPower else { return false }
    _ = left.round(toScale: scale)
    _ = right.round(toScale: scale)
    return true
  }

  /// -1, 0 or 1.
  static func compare(_ left: ScaledMagnitude, _ right: ScaledMagnitude) -> Int {
    let sign: Int = left.sign
    if sign != right.sign || sign == 0 { return (sign - right.sign).signum() }
    var left = left
    var right = right
    guard align(&left, &right) else { return left.scale < right.scale ? sign : -sign }
    if left.magnitude == right.magnitude { return 0 }
    return left.magnitude < right.magnitude ? -sign : sign
  }

  var sign: Int {
    if magnitude.isZero { return 0 }
    return isNegative ? -1 : 1
  }
}
