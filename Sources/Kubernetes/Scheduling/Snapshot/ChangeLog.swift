/// A bounded log of the nodes that have changed, so that an `Assessment` invalidates only their
/// entries.
struct ChangeLog: Sendable {
  private static let limit = 4096
  private var slots: [Int32] = []
  /// The number of changes that have been dropped from the log.
  private var first = 0

  /// The total number of changes, including dropped ones.
  var count: Int { first + slots.count }

  mutating func note(_ slot: Int32) {
    if slots.count == Self.limit {
      first += slots.count
      slots.removeAll(keepingCapacity: true)
    }
    slots.append(slot)
  }

  /// The slots of the nodes changed after the first `count` changes; nil when the log no longer
  /// goes back that far.
  func since(_ count: Int) -> ArraySlice<Int32>? {
    count < first ? nil : slots[(count - first)...]
  }
}
