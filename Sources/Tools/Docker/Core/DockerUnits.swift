import Simulation

/// Formats and parses durations and sizes as Docker's go-units package does.
package enum DockerUnits {
  /// An approximate duration, such as `About a minute` or `3 weeks`.
  static func humanDuration(seconds: Int64) -> String {
    let minutes = seconds / 60
    let hours = (seconds + 1800) / 3600
    if seconds < 1 { return "Less than a second" }
    if seconds == 1 { return "1 second" }
    if seconds < 60 { return "\(seconds) seconds" }
    if minutes == 1 { return "About a minute" }
    if minutes < 60 { return "\(minutes) minutes" }
    if hours == 1 { return "About an hour" }
    if hours < 48 { return "\(hours) hours" }
    if hours < 24 * 7 * 2 { return "\(hours / 24) days" }
    if hours < 24 * 30 * 2 { return "\(hours / 24 / 7) weeks" }
    if hours < 24 * 365 * 2 { return "\(hours / 24 / 30) months" }
    return "\(seconds / 3600 / 24 / 365) years"
  }

  /// A size in decimal units with `digits` significant digits, such as `192MB` or `4.27MB`.
  package static func size(_ bytes: Int64, digits: Int = 3) -> String {
    scaled(bytes, by: 1000, ["B", "kB", "MB", "GB", "TB", "PB"], digits)
  }

  /// A size in binary units, such as `7.66GiB`.
  static func binary(_ bytes: Int64) -> String {
    scaled(bytes, by: 1024, ["B", "KiB", "MiB", "GiB", "TiB", "PiB"], 4)
  }

  /// `RAMInBytes`: a decimal number and an optional binary unit, as in `64m`, `1.5GB` or `2GiB`.
  static func bytes(parsing text: String) -> Int64? {
    let number = text.prefix { $0.isASCII && $0.isNumber || $0 == "." }
    let suffix = text.dropFirst(number.count).trimmingPrefix(" ").lowercased()
    guard let value = Double(number) else { return nil }
    var power = 0
    if !suffix.isEmpty, suffix != "b" {
      guard let index = Array("kmgtp").firstIndex(where: { $0 == suffix.first }),
        ["", "b", "ib"].contains(suffix.dropFirst())
      else { return nil }
      power = index + 1
    }
    let bytes = value * Double(Int64(1) << (10 * power))
    return bytes < 9e18 ? Int64(bytes) : .max
  }

  /// Formats a size like Go's `%.Ng`, but with integer arithmetic and no exponent.
  private static func scaled(
    _ bytes: Int64, by step: Int64, _ units: [String], _ digits: Int
  ) -> String {
    var unitIndex = 0
    var divisor = Int64(1)
    while bytes / divisor >= step, unitIndex < units.count - 1 {
      divisor *= step
      unitIndex += 1
    }
    let whole = bytes / divisor
    var decimals = max(0, digits - String(whole).count)
    var power: Int64 = 1
    for _ in 0..<decimals { power *= 10 }
    let (quotient, remainder) = bytes.quotientAndRemainder(dividingBy: divisor)
    var number = quotient * power + (remainder * power + divisor / 2) / divisor
    while decimals > 0, number % 10 == 0 {
      number /= 10
      power /= 10
      decimals -= 1
    }
    guard decimals > 0 else { return "\(number)\(units[unitIndex])" }
    // Adding `power` and dropping the leading 1 pads the fraction with zeros.
    let fraction = String(number % power + power).dropFirst()
    return "\(number / power).\(fraction)\(units[unitIndex])"
  }
}
