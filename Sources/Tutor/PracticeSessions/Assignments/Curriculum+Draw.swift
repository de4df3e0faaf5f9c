import Hashing
import LessonContent

// The grader repeats an assignment's draw, possibly in a later release, so this algorithm is part
// of the file format.
extension Curriculum {
  /// Task IDs in a random order. Each domain gets its share of `count`, rounded up or down at
  /// random so that the average over all seeds is exact. Other domains fill in if one runs out.
  ///
  /// - Parameter history: the learner's earlier results, which rank the tasks of one domain and
  ///   size. With a history, the shares are rounded the same way in every exam, so that the
  ///   learner's scores are comparable.
  func draw(count: Int, seed: UInt64, history: ExamHistory? = nil) -> [String] {
    let quotas: [Int]? = history == nil ? nil : nearestQuotas(count: count)
    let history: ExamHistory = history ?? ExamHistory()
    let rank = { (name: String) -> Int in
      SHA256.bytes(of: Array("\(seed)\n\(name)".utf8)).prefix(6).reduce(0) { $0 << 8 | Int($1) }
    }
    let shuffled = { (names: [String], salt: String) -> [String] in
      names.map { (rank: rank(salt + $0), name: $0) }.sorted { $0.rank < $1.rank }.map(\.name)
    }
    var chosen: [String] = []
    var spare: [[String]] = []
    // Systematic sampling: from a random offset, each domain advances by its share in hundredths of
    // a task, and gets one task for each multiple of 100 that it reaches.
    var position = rank("offset") % 100
    for (index, domain) in domains.enumerated() {
      let quota: Int = quotas?[index] ?? (position + domain.weight * count) / 100 - position / 100
      position += domain.weight * count
      // Competencies take turns, so that one with many tasks does not crowd out the others.
      let queues = domain.competencies
        .map { (rank: rank("competency " + $0.name), tasks: shuffled($0.tasks, "task ")) }
        .sorted { $0.rank < $1.rank }.map(\.tasks)
      let all: [String] = queues.interleaved()
      // Two thirds of the quota, rounded up, are exam-sized tasks, and short tasks fill the rest
      // for variety. A task from `oneOf` replaces one of the exam-sized tasks.
      let required: [String] = Array(
        history.ordered(shuffled(domain.oneOf, "required ")).prefix(quota > 2 ? 1 : 0))
      let large: [String] = history.ordered(
        all.filter(fullTasks.contains), startsWithUnseen: required.contains(where: history.contains)
      )
      let full: [String] = Array((required + large).prefix((2 * quota + 2) / 3))
      // Missed and unseen tasks take turns within each size, and from one size to the next.
      let short: [String] = history.ordered(
        all.filter { !fullTasks.contains($0) },
        startsWithUnseen: full.last.map(history.contains) ?? false)
      let mixed: [String] = full + short + history.ordered(all)
      // Interleaving a single list only removes its duplicates.
      let tasks: [String] = [mixed].interleaved()
      chosen += tasks.prefix(quota)
      spare.append(Array(tasks.dropFirst(quota)))
    }
    return shuffled(chosen + spare.interleaved().prefix(count - chosen.count), "order ")
  }

  /// Each domain's share by the largest remainder method; nil if a domain would never be drawn.
  private func nearestQuotas(count: Int) -> [Int]? {
    let shares: [Int] = domains.map { $0.weight * count }
    var quotas: [Int] = shares.map { $0 / 100 }
    let order: [Int] = shares.indices.sorted { shares[$0] % 100 > shares[$1] % 100 }
    for index in order.prefix(count - quotas.reduce(0, +)) { quotas[index] += 1 }
    return quotas.contains(0) ? nil : quotas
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
