import Scoring

/// The items of a session as they were last written down: only what has changed is written again.
struct Tally: Sendable {
  private var known: [ScoredItem] = []

  var score: Int { Points(known).score }

  mutating func changes(_ items: [ScoredItem]) -> [ScoredItem] {
    defer { known = items }
    return items.enumerated().filter { place, item in
      known.indices.contains(place) ? known[place] != item : !item.isUntouched
    }.map(\.element)
  }
}
