import ClusterAPI
import Messages
import Resources

/// A workload's pods in the order in which it removes them.
struct ScaleDown: Sendable {
  typealias Ranked = (pod: Object<Pod>, rank: PodRank)

  let owner: any Record
  let controller: ControllerName
  let ordered: [Ranked]
  /// How many go.
  let count: Int
  let now: Int64

  var victims: [Object<Pod>] { ordered.prefix(count).map(\.pod) }

  /// Why a victim goes instead of the next pod in line; nil if no pod stays.
  func choice(of index: Int) -> Choice? {
    guard count < ordered.count else { return nil }
    let victim: Ranked = ordered[index]
    let all: [Ranked] = [victim] + ordered.dropFirst(count)
    let criterion: PodRank.Criterion? = criterion(victim.rank, all[1].rank)
    let equals: [String] = all.filter {
      [nil, .uid].contains(self.criterion(victim.rank, $0.rank))
    }.map(\.pod.name)
    return Choice(
      .podToRemove, by: controller.name, for: owner.title,
      among: all.map { .init($0.pod.name, detail(of: $0.rank, criterion)) },
      winner: victim.pod.name, basis(criterion, victim.rank, all[1], equals))
  }

  /// A Job looks only at readiness and age.
  static func compareInJob(_ left: PodRank, _ right: PodRank) -> (
    criterion: PodRank.Criterion, isFirst: Bool
  )? {
    if left.isReady != right.isReady { return (.readiness, !left.isReady) }
    return left.created == right.created ? nil : (.age, left.created ?? 0 > right.created ?? 0)
  }

  private func criterion(_ left: PodRank, _ right: PodRank) -> PodRank.Criterion? {
    (controller == .job ? Self.compareInJob(left, right) : left.compare(with: right, now: now))?
      .criterion
  }

  private func basis(
    _ criterion: PodRank.Criterion?, _ rank: PodRank, _ next: Ranked, _ equals: [String]
  ) -> Choice.Basis {
    let other: String = next.pod.name
    return switch criterion {
    case .scheduled:
      .rule(
        .field("spec.nodeName"),
        Text("it had no node yet, and unscheduled pods go first", "该 Pod 还没有节点，而未调度的 Pod 最先删除"))
    case .phase:
      .rule(
        .field("status.phase"),
        Text(
          "it was \(rank.phase), and running pods go last", "该 Pod 处于 \(rank.phase)，而运行中的 Pod 最后删除")
      )
    case .readiness:
      .rule(
        .field("status.conditions"),
        Text("it was not ready, and ready pods go last", "该 Pod 未就绪，而就绪的 Pod 最后删除"))
    case .cost:
      .rule(
        .field("metadata.annotations"),
        Text(
          "its pod-deletion-cost (\(rank.cost)) was lower than that of \(other) (\(next.rank.cost))",
          "其 pod-deletion-cost（\(rank.cost)）低于 \(other)（\(next.rank.cost)）"))
    case .crowding:
      .rule(
        .field("spec.nodeName"),
        Text(
          "\(rank.nodeName) ran \(rank.rank) of the replicas, and pods on the most crowded node go first",
          "\(rank.nodeName) 上有 \(rank.rank) 个副本，而副本最多的节点上的 Pod 先删除"))
    case .readyTime:
      .rule(
        .field("status.conditions"),
        Text(
          "it became ready later than \(other), and newer pods go first",
          "该 Pod 比 \(other) 更晚就绪，而较新的 Pod 先删除"))
    case .restarts:
      .rule(
        .field("restartCount"),
        Text("it had restarted more often than \(other)", "该 Pod 的重启次数比 \(other) 多"))
    case .age:
      .rule(
        .field("metadata.creationTimestamp"),
        Text(
          "it was newer than \(other), and newer pods go first", "该 Pod 比 \(other) 新，而较新的 Pod 先删除"))
    case .uid:
      .tie(
        equals,
        Text("their random UIDs decided; similar ages count as equal", "由随机的 UID 决定；相近的运行时长视为相同"))
    case nil:
      .tie(
        equals,
        Text(
          "the choice was arbitrary; they were equal in readiness and age",
          "结果是任意的；这些 Pod 的就绪状态和运行时长都相同"))
    }
  }

  private func detail(of rank: PodRank, _ criterion: PodRank.Criterion?) -> Text? {
    switch criterion {
    case .crowding: Text(rank.nodeName, rank.nodeName)
    case .readyTime: rank.readySince.map { Text("ready for \(now - $0)s", "已就绪 \(now - $0) 秒") }
    case .age: rank.created.map { Text("\(now - $0)s old", "已创建 \(now - $0) 秒") }
    case .restarts: Text("restarts: \(rank.restarts)", "重启 \(rank.restarts) 次")
    default: nil
    }
  }
}

extension Record {
  /// Why a workload creates or deletes a pod.
  func wants(_ wanted: Int32, has found: Int32) -> Text {
    Text(
      "\(title) wants \(wanted == 1 ? "1 pod" : "\(wanted) pods") and has \(found).",
      "\(title) 需要 \(wanted) 个 Pod，现有 \(found) 个。")
  }
}
