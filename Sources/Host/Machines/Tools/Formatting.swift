/// A number with its last three digits behind the point: 1234 is `1.234`.
func thousandths(_ number: Int64) -> String {
  let rest = String(number % 1000)
  return "\(number / 1000)." + String(repeating: "0", count: 3 - rest.count) + rest
}

func padded(_ text: String, _ width: Int) -> String {
  text.count >= width ? text : text + String(repeating: " ", count: width - text.count)
}
func leftPadded(_ text: String, _ width: Int) -> String {
  text.count >= width ? text : String(repeating: " ", count: width - text.count) + text
}
