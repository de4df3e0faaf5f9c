import Getopt

extension Arguments {
  /// An option's value in seconds, which may have a fraction, converted to microseconds.
  func microseconds(_ letter: Character) -> Int64? { self[letter].flatMap(parseSeconds) }
}

/// Parses decimal seconds to microseconds: `0.3` is 300,000.
func parseSeconds(_ text: String) -> Int64? {
  let parts = text.split(separator: ".", omittingEmptySubsequences: false)
  guard (1...2).contains(parts.count), let whole = Int64(parts[0].isEmpty ? "0" : parts[0]),
    whole >= 0, whole < 1_000_000_000
  else { return nil }
  guard parts.count == 2 else { return whole * 1_000_000 }
  let digits = parts[1].prefix(6)
  guard digits.allSatisfy({ $0.isNumber && $0.isASCII }) else { return nil }
  let padded = digits + String(repeating: "0", count: 6 - digits.count)
  return (Int64(padded) ?? 0) + whole * 1_000_000
}
