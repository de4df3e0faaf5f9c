import Tree

/// Comparisons that return -1, 0 or 1, like `strcmp`.
enum ThreeWayComparison {
  static func compare<Number: Comparable>(numbers left: Number, _ right: Number) -> Int {
    if left == right { return 0 }
    return left < right ? -1 : 1
  }

  /// Orders strings by their bytes, as the C locale does.
  static func compare(strings left: String, _ right: String) -> Int {
    if left == right { return 0 }
    return left.precedes(right) ? -1 : 1
  }
}
