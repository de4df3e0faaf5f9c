import Tree

/// The questions that a learner was asked, and when each is due again; kept in a file.
package struct ReviewSchedule: Hashable, Sendable {
  package static let format = 1

  struct Item: Hashable, Sendable {
    var repetition = Repetition()
    /// The day on which the current interval began, in days since January 1, 1970.
    var day: Int
    /// True if the last answer's quality was below 4. SM-2 then repeats the question on the same
    /// day until it is answered well.
    var isWeak = false

    var due: Int { isWeak ? day : day + repetition.interval }
  }

  private(set) var items: [String: Item] = [:]

  package init() {}

  package func has(_ id: String) -> Bool { items[id] != nil }

  /// Returns the IDs that are due, the longest overdue first.
  package func due(on day: Int) -> [String] {
    items.filter { $0.value.due <= day }.sorted { left, right in
      left.value.due == right.value.due
        ? left.key.precedes(right.key) : left.value.due < right.value.due
    }
    .map(\.key)
  }

  /// The first day on which one of these questions is due.
  package func nextDue(among ids: [String]) -> Int? { ids.compactMap { items[$0]?.due }.min() }

  /// Records an answer's score, in thousandths of a point.
  package mutating func record(_ id: String, score: Int, on day: Int) {
    let quality =
      switch score {
      case 1_000...: 5
      case 750...: 4
      case 500...: 3
      case 1...: 2
      default: 1
      }
    var item = items[id] ?? Item(day: day)
    // SM-2 assumes that the interval has passed, so an early answer counts only if it is wrong.
    if items[id] == nil || day >= item.day + item.repetition.interval || quality < 3 {
      item.repetition.record(quality: quality)
      item.day = day
    }
    item.isWeak = quality < 4
    items[id] = item
  }

  // MARK: Text

  package var text: String {
    let names = items.keys.sorted { $0.precedes($1) }
    let entries = names.compactMap { name -> Value? in
      guard let item = items[name] else { return nil }
      return [
        "id": .string(name), "easiness": .int(Int64(item.repetition.easiness)),
        "count": .int(Int64(item.repetition.count)),
        "interval": .int(Int64(item.repetition.interval)), "day": .int(Int64(item.day)),
        "weak": .bool(item.isWeak),
      ]
    }
    let tree: Value = ["format": .int(Int64(Self.format)), "items": .array(entries), "whole": true]
    return tree.json(escapingHTML: false) + "\n"
  }

  /// Parses the JSON that `text` writes. Returns nil if it is damaged or has a newer format.
  package init?(_ text: String) {
    guard let tree = try? Value(json: text), tree["whole"]?.bool == true,
      let format = tree["format"]?.int, (1...Int64(Self.format)).contains(format),
      let entries = tree["items"]?.array
    else { return nil }
    for entry in entries {
      guard let id = entry["id"]?.string, entry["day"]?.int != nil else { return nil }
      let number = { (name: String, range: ClosedRange<Int64>) in
        Int(min(max(entry[name]?.int ?? range.lowerBound, range.lowerBound), range.upperBound))
      }
      var item = Item(day: number("day", 0...10_000_000))
      item.repetition.easiness = number("easiness", 130...1_000)
      item.repetition.count = number("count", 0...10_000)
      item.repetition.interval = number("interval", 0...3_650)
      item.isWeak = entry["weak"]?.bool ?? false
      items[id] = item
    }
  }
}
