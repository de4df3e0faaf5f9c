import Resources
import Simulation
import Tree

/// Looks for a node where evicting less important pods would make room (`DefaultPreemption`,
/// pkg/scheduler/framework/preemption).
struct Preemption {
  static let name = "DefaultPreemption"

  /// A node and the pods that would have to be evicted from it.
  struct Candidate: Sendable {
    let slot: Int32
    let node: String
    /// Most important first.
    var victims: [NodeRecord.Placed]
    /// The number of victims whose eviction violates a PodDisruptionBudget.
    var violations: Int
    /// The lower-priority pods that can stay, in the order in which they were reprieved.
    var spared: [Object<Pod>] = []
  }

  /// The result of a preemption attempt.
  enum Outcome {
    /// Preemption cannot help. The value is the message for the event.
    case hopeless(String)
    /// The pod may not preempt, and keeps its nomination.
    case ineligible(String)
    case chosen(PreemptionChoice)
  }

  private let placement: Placement
  private let snapshot: NodeSnapshot
  private let now: Instant
  private var priority: Int32 { placement.cycle.demand.priority }

  init(_ placement: Placement, at now: Instant) {
    self.placement = placement
    snapshot = placement.snapshot
    self.now = now
  }

  func run(_ random: inout Random) -> Outcome {
    if let reason = ineligibility { return .ineligible("preemption: " + reason) }
    let potential = placement.rejected.filter { $0.rejection.code == .unschedulable }.map(\.slot)
    var candidates: [Candidate] = []
    var rejections: [Rejection] = []
    if !potential.isEmpty {
      // A random offset keeps the same nodes from always being chosen
      // (`GetOffsetAndNumCandidates`).
      let offset = random.below(potential.count)
      let maxCandidates = min(potential.count, max(100, potential.count / 10))
      if (snapshot.priorities.lowest ?? Int32.max) < priority {
        for step in potential.indices where candidates.count < maxCandidates {
          let slot = potential[(offset + step) % potential.count]
          switch selectVictims(slot) {
          case .success(let candidate): candidates.append(candidate)
          case .failure(let rejection): rejections.append(rejection.rejection)
          }
        }
      } else {
        rejections = potential.map { _ in Self.noVictims }
      }
    }
    if let (best, criterion) = Self.best(of: candidates, at: now) {
      return .chosen(
        PreemptionChoice(
          preemptor: placement.pod, best: best, criterion: criterion,
          others: Array(candidates.filter { $0.slot != best.slot }.prefix(3)),
          scarce: placement.rejected.first { $0.slot == best.slot }?.rejection.insufficientResources
            ?? []))
    }
    let others = Rejection("", .unresolvable, "Preemption is not helpful for scheduling")
    let count = snapshot.nodeCount
    let histogram = Verdict.histogram(rejections, others, count)
    return .hopeless("preemption: 0/\(count) nodes are available: \(histogram).")
  }

  private static let noVictims = Rejection(
    "", .unresolvable, "No preemption victims found for incoming pod")

  /// Why the pod may not preempt; nil if it may (`PodEligibleToPreemptOthers`).
  private var ineligibility: String? {
    if placement.cycle.demand.neverPreempts {
      return "not eligible due to preemptionPolicy=Never."
    }
    guard let slot = snapshot.slot(of: placement.pod.body.status.nominatedNodeName) else {
      return nil
    }
    let isNominationHopeless = placement.rejected.contains {
      $0.slot == Int32(slot) && $0.rejection.code == .unresolvable
    }
    if isNominationHopeless { return nil }
    let isWaiting = snapshot[slot].pods.contains { placed in
      placed.demand.content.priority < priority && placed.pod.metadata.isBeingDeleted
        && placed.pod.body.status.condition("DisruptionTarget")?.reason == "PreemptionByScheduler"
    }
    return isWaiting ? "not eligible due to a terminating pod on the nominated node." : nil
  }

  private struct Refusal: Error { let rejection: Rejection }

  /// Removes all lower-priority pods from a copy of the node, and adds back as many as still fit
  /// (`SelectVictimsOnNode`). Pods that a PodDisruptionBudget protects are added back first.
  private func selectVictims(_ slot: Int32) -> Result<Candidate, Refusal> {
    var info = snapshot[Int(slot)]
    let potential = info.pods.filter { $0.demand.content.priority < priority }
    if potential.isEmpty { return .failure(Refusal(rejection: Self.noVictims)) }
    var cycle = placement.cycle
    for victim in potential { take(victim, off: &info, &cycle) }
    let nominated = placement.nominated.pods(on: Int(slot), snapshot)
    if let rejection = cycle.rejection(info, snapshot, beside: nominated) {
      return .failure(Refusal(rejection: rejection))
    }
    let ordered = potential.sorted { isMoreImportant($0, $1) }
    let (protected, others) = split(ordered)
    var candidate = Candidate(slot: slot, node: info.node.name, victims: [], violations: 0)
    for (victims, isProtected) in [(protected, true), (others, false)] {
      for victim in victims {
        info.add(victim)
        cycle.assume(victim, on: info.node, sign: 1)
        if cycle.rejection(info, snapshot, beside: nominated) == nil {
          candidate.spared.append(victim.pod)
          continue
        }
        take(victim, off: &info, &cycle)
        candidate.victims.append(victim)
        if isProtected { candidate.violations += 1 }
      }
    }
    candidate.victims = candidate.victims.sorted { isMoreImportant($0, $1) }
    return .success(candidate)
  }

  private func take(_ victim: NodeRecord.Placed, off info: inout NodeRecord, _ cycle: inout Cycle) {
    guard let index = info.podIndex(of: victim.pod.key) else { return }
    _ = info.removePod(at: index)
    cycle.assume(victim, on: info.node, sign: -1)
  }

  /// Separates the victims whose eviction would violate a PodDisruptionBudget from the others
  /// (`filterPodsWithPDBViolation`).
  private func split(
    _ victims: [NodeRecord.Placed]
  ) -> (protected: [NodeRecord.Placed], others: [NodeRecord.Placed]) {
    let budgets = snapshot.companions.budgets
    var allowed = budgets.map(\.allowed)
    var protected: [NodeRecord.Placed] = []
    var others: [NodeRecord.Placed] = []
    for victim in victims {
      let metadata = victim.pod.metadata
      var violates = false
      for (index, budget) in budgets.enumerated()
      where budget.key.namespace == metadata.namespace && !metadata.labels.isEmpty
        && !budget.matcher.isEmpty && budget.matcher.matches(metadata.labels)
        && !budget.disrupted.contains(metadata.name)
      {
        allowed[index] -= 1
        if allowed[index] < 0 { violates = true }
      }
      if violates { protected.append(victim) } else { others.append(victim) }
    }
    return (protected, others)
  }

  /// Orders by higher priority, and then by earlier start time (`util.MoreImportantPod`).
  private func isMoreImportant(_ left: NodeRecord.Placed, _ right: NodeRecord.Placed) -> Bool {
    let leftPriority = left.demand.content.priority
    let rightPriority = right.demand.content.priority
    return leftPriority == rightPriority ? start(left) < start(right) : leftPriority > rightPriority
  }

  private func start(_ placed: NodeRecord.Placed) -> Int64 { Self.start(placed, now) }

  private static func start(_ placed: NodeRecord.Placed, _ now: Instant) -> Int64 {
    placed.pod.body.status.startTime?.unixSeconds ?? now.unixSeconds
  }

  /// The criteria for choosing among candidate nodes, in order of precedence.
  enum Criterion: CaseIterable { case budgets, highestPriority, prioritySum, count, start }

  /// The candidate with the least disruption (`pickOneNodeForPreemption`), and the criterion that
  /// singled it out, if any.
  private static func best(of candidates: [Candidate], at now: Instant) -> (Candidate, Criterion?)?
  {
    var remaining: [Candidate] = candidates
    for criterion in Criterion.allCases where remaining.count > 1 {
      let scores: [Int64] = remaining.map { score(of: $0, by: criterion, at: now) }
      let bestScore: Int64? = scores.max()
      remaining = zip(remaining, scores).filter { $0.1 == bestScore }.map(\.0)
      if remaining.count == 1 { return (remaining[0], criterion) }
    }
    return remaining.first.map { ($0, nil) }
  }

  /// Higher is better.
  private static func score(of candidate: Candidate, by criterion: Criterion, at now: Instant)
    -> Int64
  {
    let top: Int32? = candidate.victims.first?.demand.content.priority
    // The offset makes every priority nonnegative, so that an extra victim never lowers the sum.
    let offset: Int64 = Int64(Int32.max) + 1
    switch criterion {
    case .budgets: return -Int64(candidate.violations)
    case .highestPriority: return -Int64(top ?? 0)
    case .prioritySum:
      return -candidate.victims.reduce(0) { $0 + Int64($1.demand.content.priority) + offset }
    case .count: return -Int64(candidate.victims.count)
    case .start:
      // The latest of the earliest starts among the most important victims.
      return candidate.victims.filter { $0.demand.content.priority == top }.map { start($0, now) }
        .min() ?? 0
    }
  }
}
