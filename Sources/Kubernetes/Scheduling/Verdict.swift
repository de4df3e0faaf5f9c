import Resources
import Tree

/// The result of a scheduling attempt: the chosen node with the feasible nodes' scores, and the
/// reason why each other node was rejected.
package struct Verdict: Sendable {
  /// A feasible node with each plugin's weighted score.
  package struct Score: Sendable {
    package let node: String
    package let plugins: [(name: String, points: Int64)]
    package let total: Int64
  }

  package let pod: ObjectKey
  /// The number of nodes in the cluster.
  package var nodeCount = 0
  /// The number of nodes examined before the search had enough feasible ones.
  package var examined = 0
  /// The node names by slot at the time, and the feasible nodes' slots. Names are resolved on
  /// demand.
  private var names: [String] = []
  private var slots: [Int32] = []
  /// Each plugin's weighted score for each of these nodes.
  private var columns: [(name: String, points: [Int64])] = []
  private var totals: [Int64] = []
  /// The rejected nodes, in search order.
  package var rejections: [(node: String, rejection: Rejection)] = []
  /// The rejection that applies to all nodes that were not examined one by one.
  package var others: Rejection?
  /// The message of a plugin that rejected the pod before any node was examined.
  package var obstacle = ""
  package var chosen: String?
  /// The reason why preemption cannot help, or empty.
  package var preemption = ""
  package var nominated: String?
  package var victims: [ObjectKey] = []

  package init(_ pod: ObjectKey) { self.pod = pod }

  /// The feasible nodes, in search order.
  package var feasible: [String] { slots.map { names[Int($0)] } }

  /// The feasible nodes' scores; empty if scoring was skipped, as it is for a single feasible node.
  package var scores: [Score] {
    let ordered = columns.sorted { $0.name.precedes($1.name) }
    return totals.indices.map { index in
      Score(
        node: names[Int(slots[index])],
        plugins: ordered.map { (name: $0.name, points: $0.points[index]) }, total: totals[index])
    }
  }

  /// The plugin that gave one feasible node its largest lead over another, both by their index.
  func decidingPlugin(for winner: Int, over rival: Int) -> String? {
    columns.max { $0.points[winner] - $0.points[rival] < $1.points[winner] - $1.points[rival] }?
      .name
  }

  mutating func keepFeasible(_ slots: [Int32], of names: [String]) {
    self.slots = slots
    self.names = names
  }

  mutating func keepScores(_ columns: [(name: String, points: [Int64])], totals: [Int64]) {
    self.columns = columns
    self.totals = totals
  }

  /// Why a node was rejected; nil if it is feasible or was not examined.
  package func rejection(of node: String) -> Rejection? {
    rejections.first { $0.node == node }?.rejection ?? (feasible.contains(node) ? nil : others)
  }

  /// The failure message for events and the PodScheduled condition (`FitError.Error`).
  package var message: String { preemption.isEmpty ? objections : objections + " " + preemption }

  /// The filters' part of `message`, without the result of preemption.
  var objections: String {
    if nodeCount == 0 { return "no nodes available to schedule pods" }
    var text = "0/\(nodeCount) nodes are available:"
    if !obstacle.isEmpty {
      text += " \(obstacle)."
    } else {
      let histogram = Self.histogram(rejections.map(\.rejection), others, nodeCount)
      if !histogram.isEmpty { text += " \(histogram)." }
    }
    return text
  }

  /// Counts the nodes for each reason, as in `1 Too many pods, 2 Insufficient cpu`. The items are
  /// sorted as text, by bytes.
  static func histogram(_ rejections: [Rejection], _ others: Rejection?, _ nodeCount: Int)
    -> String
  {
    var indexes: [String: Int] = [:]
    var counts: [(reason: String, count: Int)] = []
    func count(_ reasons: [String], _ number: Int) {
      for reason in reasons {
        if let index = indexes[reason] {
          counts[index].count += number
        } else {
          indexes[reason] = counts.count
          counts.append((reason, number))
        }
      }
    }
    for rejection in rejections { count(rejection.reasons, 1) }
    if let others, nodeCount > rejections.count {
      count(others.reasons, nodeCount - rejections.count)
    }
    return counts.map { "\($0.count) \($0.reason)" }.sortedByBytes().joined(separator: ", ")
  }
}
