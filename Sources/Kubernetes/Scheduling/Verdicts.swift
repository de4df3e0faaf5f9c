import Resources
import Simulation

/// The latest verdict for each of the most recently examined pods, kept for `why`.
struct Verdicts: Sendable {
  /// Per-plugin scores are not kept in clusters with more nodes than this.
  static let detailLimit = 200
  private static let limit = 256

  private var byPod = PagedDictionary<ObjectKey, (number: Int, verdict: Verdict)>()
  /// The verdicts' serial numbers, oldest first. An item is stale if `byPod` has another number.
  private var order: [(number: Int, pod: ObjectKey)] = []
  private var lastNumber = 0
  /// The number of items at the front of `order` that have been evicted.
  private var first = 0

  subscript(pod: ObjectKey) -> Verdict? { byPod[pod]?.verdict }
  var latest: Verdict? { order.last.flatMap { byPod[$0.pod]?.verdict } }

  mutating func keep(_ verdict: Verdict) {
    lastNumber += 1
    byPod[verdict.pod] = (lastNumber, verdict)
    order.append((lastNumber, verdict.pod))
    while byPod.count > Self.limit, first < order.count {
      let oldest = order[first]
      first += 1
      if byPod[oldest.pod]?.number == oldest.number { byPod[oldest.pod] = nil }
    }
    if first > Self.limit || order.count > 4 * Self.limit {
      order = order[first...].filter { byPod[$0.pod]?.number == $0.number }
      first = 0
    }
  }

  mutating func forget(_ pod: ObjectKey) { byPod[pod] = nil }
}

/// Pods that are waiting for their preemption victims to leave a node (the scheduling queue's
/// `nominator`).
struct Nominations: Sendable {
  private var entries: [(node: String, placed: NodeRecord.Placed)] = []

  var isEmpty: Bool { entries.isEmpty }

  mutating func set(_ pod: Object<Pod>, _ demand: PodDemand, node: String) {
    remove(pod.key)
    if !node.isEmpty { entries.append((node, NodeRecord.Placed(pod: pod, demand: demand))) }
  }

  mutating func remove(_ key: ObjectKey) { entries.removeAll { $0.placed.pod.key == key } }

  func pods(on slot: Int, _ snapshot: NodeSnapshot) -> [NodeRecord.Placed] {
    if entries.isEmpty { return [] }
    let name = snapshot[slot].node.name
    return entries.filter { $0.node == name }.map(\.placed)
  }
}
