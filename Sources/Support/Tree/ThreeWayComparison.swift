/// Returns -1, 0 or 1 if `left` is less than, equal to or greater than `right`.
func threeWayComparison<Number: Comparable>(_ left: Number, _ right: Number) -> Int {
  if left == right { return 0 }
  return left < right ? -1 : 1
}
