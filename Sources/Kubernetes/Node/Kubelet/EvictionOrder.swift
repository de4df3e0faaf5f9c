import ClusterAPI
import Messages
import Resources
import Simulation
import Tree

/// The order in which a kubelet under pressure evicts its pods.
struct EvictionOrder: Sendable {
  struct Candidate: Sendable {
    let uid: String
    let pod: Object<Pod>
    /// The usage of each container.
    let usage: [Int64]
    let request: Int64

    var used: Int64 { usage.reduce(0, +|) }
    var priority: Int32 { pod.spec.priority ?? 0 }
    /// The sort key. Pods that exceed their requests come first, then those with lower priority,
    /// then those that exceed their requests by the most.
    var rank: (Int, Int32, Int64) { (used > request ? 0 : 1, priority, request -| used) }
  }

  let candidates: [Candidate]
  private let resource: PressureResource
  private let node: String

  init(_ shortage: Shortage, on node: String, pods: (String) -> Object<Pod>?) {
    self.node = node
    resource = shortage.resource
    candidates = shortage.usage.compactMap { entry -> Candidate? in
      guard let pod = pods(entry.uid), !pod.isCritical else { return nil }
      let requests: [Int64] = pod.spec.containers.map {
        $0.resources.requests[shortage.resource.name]?.value ?? 0
      }
      return Candidate(
        uid: entry.uid, pod: pod, usage: entry.containers, request: requests.reduce(0, +|))
    }.sorted { $0.rank < $1.rank }
  }

  var choice: Choice? {
    guard let victim = candidates.first else { return nil }
    let all: [Choice.Candidate] = candidates.map {
      .init(
        $0.pod.name,
        Text(
          "used \(text($0.used)), requested \(text($0.request))",
          "用量 \(text($0.used))，请求 \(text($0.request))"))
    }
    return Choice(
      .evictionVictim, by: "kubelet", for: node, among: all, winner: victim.pod.name,
      basis(of: victim))
  }

  private func basis(of victim: Candidate) -> Choice.Basis {
    var setting: Setting = .resource(resource.name)
    var clause = Text("it was the only pod there that is not critical", "它是该节点上唯一的非关键 Pod")
    if let next = candidates.dropFirst().first {
      if next.rank == victim.rank {
        return .tie(
          candidates.filter { $0.rank == victim.rank }.map(\.pod.name),
          Text("the first one found was evicted", "先找到的被驱逐"))
      } else if next.rank.0 != victim.rank.0 {
        clause = Text("it was the only pod that used more than it requested", "只有该 Pod 的用量超过了请求值")
      } else if next.priority != victim.priority {
        setting = .field("spec.priorityClassName")
        clause = Text(
          "its priority (\(victim.priority)) was lower than that of \(next.pod.name) (\(next.priority))",
          "该 Pod 的优先级（\(victim.priority)）低于 \(next.pod.name)（\(next.priority)）")
      } else if victim.used > victim.request {
        clause = Text(
          "it was the furthest above its request among the pods of its priority",
          "在同优先级的 Pod 中，它的用量超出请求值最多")
      } else {
        clause = Text(
          "it was the closest to its request, which no pod exceeded", "没有 Pod 超出请求值，其中它的用量最接近请求值")
      }
    }
    return .rule(
      setting,
      Text(
        "the node was low on \(resource.name), and " + clause.english,
        "节点的 \(resource.name) 不足，而" + clause.chinese))
  }

  private func text(_ amount: Int64) -> String {
    resource == .processes || amount < 1 << 20 ? "\(amount)" : "\(amount >> 20)Mi"
  }
}
