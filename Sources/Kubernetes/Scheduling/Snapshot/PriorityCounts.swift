/// The number of scheduled pods at each priority, which shows at once whether any pod could be
/// preempted.
struct PriorityCounts: Sendable {
  /// In ascending order of priority.
  private var counts: [(priority: Int32, count: Int)] = []

  var lowest: Int32? { counts.first?.priority }

  mutating func count(_ priority: Int32, sign: Int) {
    if let index = counts.firstIndex(where: { $0.priority >= priority }) {
      if counts[index].priority == priority {
        counts[index].count += sign
        if counts[index].count == 0 { counts.remove(at: index) }
      } else {
        counts.insert((priority, sign), at: index)
      }
    } else {
      counts.append((priority, sign))
    }
  }
}
