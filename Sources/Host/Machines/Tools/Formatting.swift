import Tree

/// Formats a count of thousandths as a decimal: 1234 is `1.234`.
func thousandths(_ number: Int64) -> String {
  "\(number / 1000)." + (number % 1000).zeroPadded(to: 3)
}
