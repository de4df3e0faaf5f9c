import ClusterAPI
import Messages
import Resources

/// The victims of a preemption, and the alternatives to them.
struct PreemptionChoice: Sendable {
  let preemptor: Object<Pod>
  let best: Preemption.Candidate
  /// The criterion that singled out `best`; nil for a tie or a single candidate.
  let criterion: Preemption.Criterion?
  /// Some of the other nodes where preemption would have made room.
  let others: [Preemption.Candidate]
  /// The resources that the preemptor lacked on the node.
  let scarce: [String]

  /// Builds the `Choice` with which `why` explains that this pod was evicted rather than another.
  func choice(of victim: Object<Pod>) -> Choice {
    let victimPriority: Int32 = victim.spec.priority ?? 0
    let preemptorPriority: Int32 = preemptor.spec.priority ?? 0
    let need: Text =
      scarce.first.map { Text("needed its \($0) on \(best.node)", "需要它在 \(best.node) 上占用的 \($0)") }
      ?? Text("could not run beside it on \(best.node)", "无法与它同在 \(best.node) 上运行")
    let clauses: [Text] =
      [
        Text(
          "\(preemptor.name) has a higher priority (\(preemptorPriority) against \(victimPriority)) and \(need.english)",
          "\(preemptor.name) 的优先级更高（\(preemptorPriority) 对 \(victimPriority)），且\(need.chinese)")
      ] + [amongNodes ?? amongPods].compactMap { $0 }
    // `spared` is in the order of reprieve, so reversing it puts the closest to eviction first.
    let rest: [Object<Pod>] =
      best.victims.map(\.pod) + best.spared.reversed() + others.flatMap { $0.victims.map(\.pod) }
    let candidates: [Choice.Candidate] = ([victim] + rest.filter { $0.uid != victim.uid }).map {
      .init($0.name, Text("priority \($0.spec.priority ?? 0)", "优先级 \($0.spec.priority ?? 0)"))
    }
    return Choice(
      .preemptionVictim, by: "kube-scheduler", for: preemptor.title, among: candidates,
      winner: victim.name,
      .rule(
        .field("spec.priorityClassName"),
        Text(
          clauses.map(\.english).joined(separator: ". "),
          clauses.map(\.chinese).joined(separator: "。"))))
  }

  /// Why this node was chosen; nil if there was no other candidate.
  private var amongNodes: Text? {
    guard !others.isEmpty else { return nil }
    return switch criterion {
    case .budgets:
      Text(
        "Other nodes would have violated more PodDisruptionBudgets",
        "选其他节点会违反更多的 PodDisruptionBudget")
    case .highestPriority:
      Text("Other nodes would have lost a pod of higher priority", "选其他节点会牺牲优先级更高的 Pod")
    case .prioritySum, .count:
      Text("Other nodes would have lost more pods, or more important ones", "选其他节点会牺牲更多或更重要的 Pod")
    case .start: Text("Other nodes would have lost an older pod", "选其他节点会牺牲运行更久的 Pod")
    case nil: Text("That node won a tie at random", "该节点是从并列的节点中随机选出的")
    }
  }

  /// How the victims were chosen on the node; nil if no pod was spared.
  private var amongPods: Text? {
    best.spared.isEmpty
      ? nil
      : Text("Pods that still fit stay, by priority and then by age", "仍放得下的 Pod 会按优先级、再按运行时长依次保留")
  }
}
