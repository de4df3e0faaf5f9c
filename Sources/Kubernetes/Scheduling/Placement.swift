import Resources
import Simulation
import Tree

/// The search for one pod's node: `find`, then `score`, then `choose` (`schedulePod` in
/// pkg/scheduler/schedule_one.go).
struct Placement {
  let pod: Object<Pod>
  private let sharedSnapshot: Shared<NodeSnapshot>
  /// Pods that are waiting for preemption to make room on a node.
  let nominated: Nominations
  var assessment: Assessment
  var cycle: Cycle
  /// The number of feasible nodes at which the search stops.
  let feasibleLimit: Int
  /// True when nodes are scored even if only one is feasible.
  var scoresAlways = false

  /// The slots of the nodes that passed the filters.
  private(set) var feasible: [Int32] = []
  private(set) var rejected: [(slot: Int32, rejection: Rejection)] = []
  /// The number of nodes that the search has examined.
  private(set) var examined = 0
  /// The total score of each node in `feasible`.
  private(set) var totals: [Int64] = []
  /// Each plugin's weighted scores, in the order of `feasible`.
  private var columns: [(name: String, points: [Int64])] = []

  /// - Parameter assessment: the up-to-date cached results. They are moved here rather than copied,
  ///   so that they can be extended in place. `giveBack` returns them.
  init(
    _ pod: Object<Pod>, _ sharedSnapshot: Shared<NodeSnapshot>, _ nominated: Nominations,
    _ assessment: inout Assessment
  ) {
    self.pod = pod
    self.sharedSnapshot = sharedSnapshot
    self.nominated = nominated
    self.assessment = Assessment(assessment.demand)
    cycle = Cycle(pod, assessment.demand, sharedSnapshot.wrappedValue)
    feasibleLimit = Sampling.feasibleNodesToFind(
      of: sharedSnapshot.wrappedValue.nodeCount,
      percentage: assessment.demand.content.profile?.percentage ?? 0)
    take(&assessment)
  }

  var snapshot: NodeSnapshot { _read { yield sharedSnapshot.wrappedValue } }

  private mutating func take(_ other: inout Assessment) {
    swap(&assessment, &other)
    swap(&feasible, &assessment.spareSlots)
    swap(&totals, &assessment.sparePoints)
    feasible.removeAll(keepingCapacity: true)
    totals.removeAll(keepingCapacity: true)
  }

  /// Moves the assessment back to the caller, with any new results. The placement must not be used
  /// afterward.
  mutating func giveBack(_ other: inout Assessment) {
    swap(&feasible, &assessment.spareSlots)
    swap(&totals, &assessment.sparePoints)
    swap(&assessment, &other)
  }

  /// Filters the nodes from the index `start`, wrapping around, until enough are feasible
  /// (`findNodesThatFitPod`). A nominated node is tried first.
  mutating func find(from start: Int) {
    if cycle.preFilterRejection != nil { return }
    let nominee = pod.body.status.nominatedNodeName
    if !nominee.isEmpty, let slot = snapshot.slot(of: nominee), accepts(slot) {
      feasible = [Int32(slot)]
      examined = 1
      return
    }
    if let only = cycle.onlyNodes {
      for name in only.names { if let slot = snapshot.slot(of: name) { examine(slot) } }
      return
    }
    let order = snapshot.order
    var index = order.isEmpty ? 0 : start % order.count
    if nominated.isEmpty, cycle.isLocal { return findLocally(order, from: index) }
    while examined < order.count && feasible.count < feasibleLimit {
      examine(Int(order[index]))
      index += 1
      if index == order.count { index = 0 }
    }
  }

  /// The same search when each node's result is independent and no pods are nominated, which is the
  /// usual case.
  private mutating func findLocally(_ order: [Int32], from start: Int) {
    let round = assessment.search(
      order, from: start, wanted: feasibleLimit, sharedSnapshot.wrappedValue, into: &feasible)
    rejected = round.rejected.map { ($0.slot, assessment.rejection($0.rejection)) }
    examined = round.examined
  }

  private mutating func accepts(_ slot: Int) -> Bool {
    if let only = cycle.onlyNodes, !only.names.contains(snapshot[slot].node.name) { return false }
    return cycle.rejection(snapshot[slot], snapshot, beside: nominated.pods(on: slot, snapshot))
      == nil
  }

  private mutating func examine(_ slot: Int) {
    examined += 1
    if !nominated.isEmpty {
      let ahead = nominated.pods(on: slot, snapshot)
      if !ahead.isEmpty {
        return record(slot, cycle.rejection(snapshot[slot], snapshot, beside: ahead))
      }
    }
    if assessment.entries[slot].rejection == Assessment.Entry.notEvaluated {
      assessment.evaluate(slot, sharedSnapshot.wrappedValue)
    }
    let rejectionIndex = assessment.entries[slot].rejection
    if rejectionIndex >= 0 {
      rejected.append((Int32(slot), assessment.rejection(rejectionIndex)))
    } else if cycle.isLocal {
      feasible.append(Int32(slot))
    } else {
      record(slot, cycle.nonLocalRejection(snapshot[slot], snapshot))
    }
  }

  private mutating func record(_ slot: Int, _ rejection: Rejection?) {
    if let rejection {
      rejected.append((Int32(slot), rejection))
      return
    }
    if assessment.entries[slot].rejection == Assessment.Entry.notEvaluated {
      assessment.evaluate(slot, sharedSnapshot.wrappedValue)
    }
    feasible.append(Int32(slot))
  }

  // MARK: Scores

  /// Sums the plugins' weighted scores for each feasible node (`prioritizeNodes`).
  mutating func score() {
    guard feasible.count > 1 || scoresAlways, !feasible.isEmpty else {
      totals = feasible.map { _ in 0 }
      return
    }
    let entries = assessment.entries
    let sharedDemand = cycle.sharedDemand
    let hasSoftTaints = assessment.sum(up: feasible, into: &totals)
    if hasSoftTaints || keepsColumns {
      var scores = feasible.map { Int64(entries[Int($0)].taints) }
      Self.normalize(&scores, reversed: true)
      add(TaintToleration.name, TaintToleration.weight, scores)
    }
    if !sharedDemand.content.preferredNodes.isEmpty {
      var scores = feasible.map { Int64(entries[Int($0)].preference) }
      Self.normalize(&scores, reversed: false)
      add(NodeAffinity.name, NodeAffinity.weight, scores)
    }
    let usedFastSpread =
      !sharedDemand.content.hasSpreadRules && !keepsColumns && sharedDemand.content.profile == nil
      && assessment.addSpread(of: feasible, sharedSnapshot.wrappedValue, to: &totals)
    if !usedFastSpread, let scores = spreadScores() {
      add(PodTopologySpread.name, PodTopologySpread.weight, scores)
    }
    // The first condition avoids the call, which copies the snapshot.
    if sharedDemand.content.hasAffinity || snapshot.podsWithAffinity > 0,
      let state = InterPodAffinity.ScoreState(pod, sharedDemand.content, snapshot)
    {
      var scores = feasible.map { state.score(snapshot[Int($0)]) }
      InterPodAffinity.normalize(&scores)
      add(InterPodAffinity.name, InterPodAffinity.weight, scores)
    }
  }

  private mutating func add(_ name: String, _ defaultWeight: Int64, _ scores: [Int64]) {
    let weight = cycle.demand.weight(of: name, default: defaultWeight)
    if weight == 0 { return }
    for index in totals.indices { totals[index] += scores[index] * weight }
    if keepsColumns { columns.append((name: name, points: scores.map { $0 * weight })) }
  }

  private mutating func spreadScores() -> [Int64]? {
    let sharedDemand = cycle.sharedDemand
    guard sharedDemand.content.hasSpreadRules else {
      return assessment.spreadScores(of: feasible, sharedSnapshot.wrappedValue)
    }
    guard
      let state = PodTopologySpread.ScoreState(sharedDemand.content, snapshot, feasible: feasible)
    else {
      return nil
    }
    var scores = feasible.map { state.score(sharedDemand.content, snapshot[Int($0)]) }
    let ignored = feasible.map { state.isIgnored(snapshot[Int($0)].node) }
    PodTopologySpread.normalize(&scores, ignored: ignored)
    return scores
  }

  /// Scales scores so that the highest is 100 (`helper.DefaultNormalizeScore`). If `reversed`, the
  /// highest becomes 0 instead.
  static func normalize(_ scores: inout [Int64], reversed: Bool) {
    let highest = scores.max() ?? 0
    if highest == 0 {
      if reversed { for index in scores.indices { scores[index] = 100 } }
      return
    }
    for index in scores.indices {
      let score = scores[index] * 100 / highest
      scores[index] = reversed ? 100 - score : score
    }
  }

  // MARK: The choice

  /// Returns the slot of the node with the highest total, breaking ties at random (`selectHost`).
  func choose(_ random: inout Random) -> Int? {
    let (best, count) = totals.withUnsafeBufferPointer { totals in
      let best = totals.reduce(Int64.min, max)
      return (best, totals.reduce(0) { $0 &+ ($1 == best ? 1 : 0) })
    }
    if count == 0 { return nil }
    var tiesToSkip = count == 1 ? 0 : random.below(count)
    let index = totals.withUnsafeBufferPointer { totals in
      totals.firstIndex { total in
        if total == best { tiesToSkip -= 1 }
        return tiesToSkip < 0
      }
    }
    return index.map { Int(feasible[$0]) }
  }

  /// True if per-plugin scores are kept for `why`. Large clusters skip them.
  private var keepsColumns: Bool { snapshot.nodeCount <= Verdicts.detailLimit }
}

extension Placement {
  /// The result of the search, in printable form.
  func verdict() -> Verdict {
    var verdict = Verdict(pod.key)
    verdict.nodeCount = snapshot.nodeCount
    verdict.examined = examined
    if let obstacle = cycle.preFilterRejection {
      verdict.obstacle = obstacle.reasons.joined(separator: ", ")
      verdict.others = obstacle
      return verdict
    }
    if let only = cycle.onlyNodes {
      verdict.others = Rejection(
        "", .unresolvable, "node(s) didn't satisfy plugin(s) [\(only.plugin)]")
    }
    verdict.rejections = rejected.map { (snapshot[Int($0.slot)].node.name, $0.rejection) }
    guard keepsColumns else { return verdict }
    verdict.keepFeasible(feasible, of: snapshot.names)
    if feasible.count > (scoresAlways ? 0 : 1) {
      verdict.keepScores(columns + localColumns, totals: totals)
    }
    return verdict
  }

  /// The weighted scores of the plugins that need no normalization across nodes.
  private var localColumns: [(name: String, points: [Int64])] {
    let entries = assessment.entries
    func column(_ name: String, _ defaultWeight: Int64, _ score: (Assessment.Entry) -> Int16)
      -> [(name: String, points: [Int64])]
    {
      let weight = cycle.demand.weight(of: name, default: defaultWeight)
      return weight == 0 ? [] : [(name, feasible.map { Int64(score(entries[Int($0)])) * weight })]
    }
    return column(NodeResourcesFit.name, NodeResourcesFit.weight, \.fit)
      + column(BalancedAllocation.name, BalancedAllocation.weight, \.balance)
      + column(ImageLocality.name, ImageLocality.weight, \.images)
  }
}

/// Limits the search in a large cluster to a percentage of its nodes (`numFeasibleNodesToFind`).
enum Sampling {
  /// The number of feasible nodes to find. A `percentage` of 0 selects the default, which falls
  /// from 50% to 5% as the cluster grows.
  static func feasibleNodesToFind(of nodes: Int, percentage: Int = 0) -> Int {
    if nodes < 100 { return nodes }
    let effectivePercentage = percentage > 0 ? percentage : max(5, 50 - nodes / 125)
    return max(100, nodes * effectivePercentage / 100)
  }
}
