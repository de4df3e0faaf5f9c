import Scoring

/// Tracks a session's scored items as last recorded, so that each record holds only those that
/// changed.
struct Tally: Sendable {
  private var known: [ScoredItem] = []

  var score: Int { Points(known).score }

  /// Returns the items that differ from the previous call, and remembers the new ones.
  mutating func changes(_ items: [ScoredItem]) -> [ScoredItem] {
    defer { known = items }
    return items.enumerated().filter { index, item in
      known.indices.contains(index) ? known[index] != item : !item.isUntouched
    }.map(\.element)
  }
}
