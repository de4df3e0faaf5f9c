/// Returns -1, 0 or 1 if `left` is less than, equal to or greater than `right`.
package func threeWayComparison<Number: Comparable>(_ left: Number, _ right: Number) -> Int {
  if left == right { return 0 }
  return left < right ? -1 : 1
}

/// Returns -1, 0 or 1 like `strcmp`, which orders strings by their bytes.
package func threeWayComparison(bytesOf left: String, _ right: String) -> Int {
  if left == right { return 0 }
  return left.precedes(right) ? -1 : 1
}
