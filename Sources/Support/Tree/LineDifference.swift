/// The changes that turn one list of lines into another, after Myers, "An O(ND) Difference Algorithm".
///
/// The result is minimal unless the search exceeds `maxSteps`. Everything between the common prefix
/// and the common suffix is then one change.
///
/// `CollectionDifference` does not count its steps.
package struct LineDifference {
  /// Lines that are replaced, as zero-based indices. One of the ranges may be empty.
  package struct Change: Equatable {
    package let old: Range<Int>
    package let new: Range<Int>
  }

  /// Enough for about 2,000 added and removed lines.
  package static let maxSteps: Int = 2_000_000

  package let old: [String]
  package let new: [String]
  package private(set) var changes: [Change] = []
  /// The number of line comparisons that the search made.
  package private(set) var steps: Int = 0

  package init(_ old: [String], _ new: [String]) {
    self.old = old
    self.new = new
    // `rounds[d][i]` is the furthest index in `old` after `d` edits, of which `i` are removals.
    var rounds: [[Int]] = []
    while steps < Self.maxSteps {
      let edits: Int = rounds.count
      var round: [Int] = []
      for removals in 0...edits {
        var x: Int = rounds.last.map { Self.lastEdit(removals, after: $0).end } ?? 0
        var y: Int = x + edits - 2 * removals
        steps += 1
        while x < old.count, y < new.count, old[x].hasSameBytes(as: new[y]) {
          x += 1
          y += 1
          steps += 1
        }
        if x >= old.count, y >= new.count {
          changes = Self.path(through: rounds, removals: removals)
          return
        }
        round.append(x)
      }
      rounds.append(round)
    }
    let prefix: Int = rounds[0][0]
    let suffix: Int = zip(old[prefix...].reversed(), new[prefix...].reversed()).prefix(while: ==)
      .count
    changes = [Change(old: prefix..<old.count - suffix, new: prefix..<new.count - suffix)]
  }

  /// The edit that gets furthest with this many removals, and the index in `old` after it.
  private static func lastEdit(_ removals: Int, after round: [Int]) -> (isRemoval: Bool, end: Int) {
    let isRemoval: Bool =
      removals == round.count || removals > 0 && round[removals - 1] >= round[removals]
    return (isRemoval, isRemoval ? round[removals - 1] + 1 : round[removals])
  }

  /// Follows the edits back from the end, and joins adjacent ones.
  private static func path(through rounds: [[Int]], removals: Int) -> [Change] {
    var changes: [Change] = []
    var removals: Int = removals
    for round in rounds.reversed() {
      let (isRemoval, x): (Bool, Int) = lastEdit(removals, after: round)
      let y: Int = x + round.count - 2 * removals
      var end: (old: Int, new: Int) = (x, y)
      if let next = changes.last, next.old.lowerBound == x {
        end = (next.old.upperBound, next.new.upperBound)
        changes.removeLast()
      }
      changes.append(
        Change(old: (isRemoval ? x - 1 : x)..<end.old, new: (isRemoval ? y : y - 1)..<end.new))
      if isRemoval { removals -= 1 }
    }
    return changes.reversed()
  }

  /// The number of lines that both lists keep.
  package var commonCount: Int { changes.reduce(old.count) { $0 - $1.old.count } }

  /// The hunks of `diff -u`, without the file names.
  package func unified(context: Int = 3) -> String {
    func range(_ from: Int, _ to: Int) -> String {
      if to - from == 1 { return "\(to)" }
      return "\(to == from ? from : from + 1),\(to - from)"
    }
    let context: Int = min(max(0, context), old.count)
    var text: String = ""
    var rest: ArraySlice<Change> = changes[...]
    while let first = rest.first {
      let before: Int = min(context, first.old.lowerBound)
      var line: Int = first.old.lowerBound - before
      var newLine: Int = 0
      var body: String = ""
      while let change = rest.first, change.old.lowerBound - line <= 2 * context {
        for kept in old[line..<change.old.lowerBound] { body += " \(kept)\n" }
        for removed in old[change.old] { body += "-\(removed)\n" }
        for added in new[change.new] { body += "+\(added)\n" }
        line = change.old.upperBound
        newLine = change.new.upperBound
        rest.removeFirst()
      }
      let after: Int = min(context, old.count - line)
      for kept in old[line..<line + after] { body += " \(kept)\n" }
      text += "@@ -\(range(first.old.lowerBound - before, line + after))"
      text += " +\(range(first.new.lowerBound - before, newLine + after)) @@\n" + body
    }
    return text
  }
}
