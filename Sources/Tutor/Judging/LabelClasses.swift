import Resources

/// Lets a NetworkPolicy check cover pods with any labels by testing a few representatives.
extension [Selector] {
  /// The most classes that `labelClasses` returns. Their number can double with each selector.
  static let labelClassLimit: Int = 256

  /// Partitions all possible label sets by which of these selectors they match, and returns one
  /// representative of each class. Nil if there are more than `labelClassLimit` classes.
  func labelClasses() -> [StringMap]? {
    let requirements: [LabelRequirement] = flatMap(\.requirements)
    // Start with one class, which matches every selector except those that match nothing.
    var classes: [(labels: StringMap, matches: [Bool])] = [(StringMap(), map { !$0.isNothing })]
    // Refine the classes one label key at a time. `matches` has a flag for each selector.
    for key in Set(requirements.map(\.key)).sorted() {
      let named: [String] = Set(requirements.filter { $0.key == key }.flatMap(\.values)).sorted()
      // `(other)` is not a valid label value, so it can represent every value that no selector
      // names.
      let values: [String?] = [nil] + named + ["(other)"]
      var seen: Set<[Bool]> = []
      var refined: [(labels: StringMap, matches: [Bool])] = []
      for known in classes {
        for value in values {
          var labels: StringMap = known.labels
          labels[key] = value
          let matches: [Bool] = zip(self, known.matches).map { selector, isMatch in
            isMatch && selector.requirements.allSatisfy { $0.key != key || $0.matches(labels) }
          }
          if seen.insert(matches).inserted { refined.append((labels, matches)) }
        }
      }
      guard refined.count <= Self.labelClassLimit else { return nil }
      classes = refined
    }
    return classes.map(\.labels)
  }
}
