import Hashing
import LessonContent

// The grader repeats an assignment's draw, possibly in a later release, so this algorithm is part
// of the file format.
extension Curriculum {
  /// Task IDs in a random order. Each domain gets its share of `count`, rounded up or down at
  /// random so that the average over all seeds is exact. Other domains fill in if one runs out.
  func draw(count: Int, seed: UInt64, history: [String: Bool] = [:]) -> [String] {
    let rank = { (name: String) -> Int in
      SHA256.bytes(of: Array("\(seed)\n\(name)".utf8)).prefix(6).reduce(0) { $0 << 8 | Int($1) }
    }
    let shuffled = { (names: [String], salt: String) -> [String] in
      names.map { (rank: rank(salt + $0), name: $0) }.sorted { $0.rank < $1.rank }.map(\.name)
    }
    var chosen: [String] = []
    var spare: [[String]] = []
    var position = rank("offset") % 100
    for domain in domains {
      let quota = (position + domain.weight * count) / 100 - position / 100
      position += domain.weight * count
      // Competencies take turns, so that one with many tasks does not crowd out the others.
      let queues = domain.competencies
        .map { (rank: rank("competency " + $0.name), tasks: shuffled($0.tasks, "task ")) }
        .sorted { $0.rank < $1.rank }.map(\.tasks)
      let all: [String] = queues.interleaved().ordered(by: history)
      // Two thirds, rounded up, are exam-sized. The short tasks keep draws varied.
      // A required task takes the place of one of them.
      let required: [String] = Array(
        shuffled(domain.oneOf, "required ").ordered(by: history).prefix(quota > 2 ? 1 : 0))
      let full: [String] = Array(
        (required + all.filter(fullTasks.contains)).prefix((2 * quota + 2) / 3))
      let mixed: [String] = full + all.filter { !fullTasks.contains($0) } + all
      let tasks: [String] = [required + mixed.filter { history[$0] != true } + mixed].interleaved()
      chosen += tasks.prefix(quota)
      spare.append(Array(tasks.dropFirst(quota)))
    }
    return shuffled(chosen + spare.interleaved().prefix(count - chosen.count), "order ")
  }
}

extension [String] {
  /// Missed and unseen tasks in turn, then the solved ones.
  func ordered(by history: [String: Bool]) -> [String] {
    [filter { history[$0] == false }, filter { history[$0] == nil }].interleaved()
      + filter { history[$0] == true }
  }
}

extension [[String]] {
  /// The first element of each list, then the second of each, and so on, without duplicates.
  func interleaved() -> [String] {
    var seen: Set<String> = []
    let longest: Int = map(\.count).max() ?? 0
    let all: [String] = (0..<longest).flatMap { (index: Int) -> [String] in
      compactMap { index < $0.count ? $0[index] : nil }
    }
    return all.filter { seen.insert($0).inserted }
  }
}
