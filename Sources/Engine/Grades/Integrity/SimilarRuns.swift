/// Finds runs of the same work whose inputs are unusually similar. Honest students can match too,
/// so a match is only reported and never holds a grade.
package struct SimilarRuns: Sendable {
  /// Below this size, a class cannot show which inputs are common, so only failed commands count.
  private static let smallClass: Int = 8
  /// An input that more students than this share is never considered rare.
  private static let largestGroup: Int = 12

  private var runs: [(student: String, inputs: Set<String>, failures: Set<String>)] = []
  /// The positions of the runs that have each input.
  private var postings: [String: [Int]] = [:]
  private var identical: [Set<String>: [Int]] = [:]

  package init() {}

  /// Adds a run, and returns its position for `match(at:)`.
  package mutating func add(_ profile: InputProfile, student: String) -> Int {
    let inputs = Set(profile.all)
    for input in inputs { postings[input, default: []].append(runs.count) }
    identical[inputs, default: []].append(runs.count)
    runs.append((student, inputs, Set(profile.failures)))
    return runs.count - 1
  }

  /// The position of the closest run that shares at least 85% of the two runs' distinct inputs,
  /// including a rare one. Identical runs with a failed command also match, if few other runs are
  /// the same.
  package func match(at position: Int) -> Int? {
    let run: (student: String, inputs: Set<String>, failures: Set<String>) = runs[position]
    guard run.inputs.count >= 5 else { return nil }
    let rarity: Int = min(max(3, runs.count / 10), Self.largestGroup)
    var groups: [[Int]?] = (runs.count < Self.smallClass ? run.failures : run.inputs).map {
      postings[$0]
    }
    if !run.failures.isEmpty { groups.append(identical[run.inputs]) }
    let candidates = Set(groups.compactMap(\.self).filter { $0.count <= rarity }.joined())
    let uncommon: Set<String> = uncommonInputs(of: position)
    let overlaps: [(other: Int, percent: Int)] = candidates.sorted().compactMap { other in
      guard other != position, run.student.isEmpty || runs[other].student != run.student else {
        return nil
      }
      guard runs.count < Self.smallClass || shares(uncommon, with: other) else { return nil }
      let (shared, total): (Int, Int) = overlap(position, other)
      return (other, shared * 100 / total)
    }
    return overlaps.filter { $0.percent >= 85 }.max { $0.percent < $1.percent }?.other
  }

  /// The inputs of a run that most of the class did not type.
  private func uncommonInputs(of position: Int) -> Set<String> {
    runs[position].inputs.filter { (postings[$0]?.count ?? 0) * 2 <= runs.count }
  }

  /// True if two runs share four fifths of the uncommon inputs that either has.
  private func shares(_ uncommon: Set<String>, with other: Int) -> Bool {
    let shared: Int = uncommon.count(where: runs[other].inputs.contains)
    return shared * 5 >= uncommon.count * 4
      && shared * 5 >= (uncommon.count + uncommonInputs(of: other).count - shared) * 4
  }

  /// The number of distinct inputs that both runs have (`shared`), and that either has (`total`).
  package func overlap(_ position: Int, _ other: Int) -> (shared: Int, total: Int) {
    let shared: Int = runs[position].inputs.count(where: runs[other].inputs.contains)
    return (shared, runs[position].inputs.count + runs[other].inputs.count - shared)
  }
}
