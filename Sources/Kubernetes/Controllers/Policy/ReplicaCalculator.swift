import Resources
import Simulation
import Tree

/// How many replicas a measure asks for (`pkg/controller/podautoscaler/replica_calculator.go`), in whole numbers.
struct ReplicaCalculator {
  /// The size that a measure asks for, and the use behind it.
  struct Proposal: Hashable {
    let replicas: Int32
    /// Of what was requested, in per cent; nil where the target is an amount.
    var utilization: Int64?
    /// The average usage per pod, in milli-units.
    let average: Int64
  }

  struct Failure: Error, Hashable {
    enum Lack: Hashable {
      case server(String, group: String)
      case request(String, container: String)
    }

    let message: String
    var lack: Lack?
  }

  /// A pod that has just started may be busy with starting.
  private static let initialTime = Milliseconds.seconds(300)
  private static let readinessDelay = Milliseconds.seconds(30)

  let resource: String
  let pods: [Object<Pod>]
  let metrics: [Object<PodMetrics>]
  let current: Int32
  let now: Instant
  /// The one container that counts; nil for the whole pod.
  var container: String?

  private struct Groups {
    /// Pods that count, with what they use.
    var measured: [(pod: Object<Pod>, use: Int64)] = []
    var unready: [Object<Pod>] = []
    var missing: [Object<Pod>] = []
  }

  /// Keeps the use at a share of the requests.
  func proposal(utilization target: Int64) throws(Failure) -> Proposal {
    let groups = try groups()
    var requests: [ObjectKey: Int64] = [:]
    for pod in pods { requests[pod.key] = try request(of: pod) }
    func share(_ list: [(pod: Object<Pod>, use: Int64)]) throws(Failure) -> Int64 {
      let wanted = list.reduce(0) { $0 +| (requests[$1.pod.key] ?? 0) }
      guard wanted > 0 else {
        throw Failure(message: "no metrics returned matched known pods")
      }
      let used: Int64 = list.reduce(0) { $0 +| $1.use }
      // The status holds a utilization in 32 bits.
      return min(used.percent(of: wanted), Int64(Int32.max))
    }
    let now = try share(groups.measured)
    let average = groups.measured.reduce(0) { $0 +| $1.use } / Int64(groups.measured.count)
    let replicas = try replicas(
      groups, now, target,
      fill: { (requests[$0.key] ?? 0).multiplied(by: max(100, target), dividedBy: 100) }, share)
    return Proposal(replicas: replicas, utilization: now, average: average)
  }

  /// Keeps the use of a pod at an amount of thousandths.
  func proposal(average target: Int64) throws(Failure) -> Proposal {
    let groups = try groups()
    func share(_ list: [(pod: Object<Pod>, use: Int64)]) throws(Failure) -> Int64 {
      list.reduce(0) { $0 +| $1.use } / Int64(max(1, list.count))
    }
    let now = try share(groups.measured)
    let replicas = try replicas(groups, now, target, fill: { _ in target }, share)
    return Proposal(replicas: replicas, average: now)
  }

  private func replicas(
    _ groups: Groups, _ now: Int64, _ target: Int64, fill: (Object<Pod>) -> Int64,
    _ share: ([(pod: Object<Pod>, use: Int64)]) throws(Failure) -> Int64
  ) throws(Failure) -> Int32 {
    let target = max(1, target)
    let hasUnready = !groups.unready.isEmpty && now > target
    if !hasUnready, groups.missing.isEmpty {
      return Self.isClose(now, target) ? current : Self.count(now, target, groups.measured.count)
    }
    // Pods without figures count with the use that would change the size least.
    var all = groups.measured
    if now != target { all += groups.missing.map { ($0, now < target ? fill($0) : 0) } }
    if hasUnready { all += groups.unready.map { ($0, 0) } }
    let then = try share(all)
    if Self.isClose(then, target) || now < target && then > target || now > target && then < target
    {
      return current
    }
    let wanted = Self.count(then, target, all.count)
    return then < target && wanted > current || then > target && wanted < current ? current : wanted
  }

  /// True when the usage is within 10% of its target.
  private static func isClose(_ use: Int64, _ target: Int64) -> Bool {
    (target > use ? target - use : use - target) *| 10 <= target
  }

  private static func count(_ use: Int64, _ target: Int64, _ pods: Int) -> Int32 {
    Int32(clamping: (use *| Int64(pods)).dividedRoundingUp(by: target))
  }

  // MARK: Pods

  private func groups() throws(Failure) -> Groups {
    let own = metrics.filter { entry in pods.contains { $0.key == entry.key } }
    guard !own.isEmpty else {
      throw Failure(
        message:
          "unable to get metrics for resource \(resource): no metrics returned from resource metrics API"
      )
    }
    var groups = Groups()
    for pod in pods where !pod.metadata.isBeingDeleted && pod.status.phase != "Failed" {
      if pod.status.phase == "Pending" {
        groups.unready.append(pod)
      } else if let entry = own.first(where: { $0.key == pod.key }) {
        if resource == "cpu", !counts(pod, entry) {
          groups.unready.append(pod)
        } else {
          groups.measured.append((pod, try usage(in: entry)))
        }
      } else {
        groups.missing.append(pod)
      }
    }
    guard !groups.measured.isEmpty else {
      throw Failure(
        message: "did not receive metrics for targeted pods (pods might be unready)")
    }
    return groups
  }

  private func usage(in entry: Object<PodMetrics>) throws(Failure) -> Int64 {
    guard let container else { return entry.body.total(resource).clampedMilliValue }
    guard let found = entry.body.containers.first(where: { $0.name == container }) else {
      throw Failure(
        message:
          "unable to get metrics for resource \(resource): failed to get container metrics: container \(container) not present in metrics for pod \(entry.namespace)/\(entry.name)"
      )
    }
    return found.usage[resource]?.clampedMilliValue ?? 0
  }

  /// True when a pod's CPU usage reflects its work, not its startup.
  private func counts(_ pod: Object<Pod>, _ entry: Object<PodMetrics>) -> Bool {
    guard let start = pod.status.startTime,
      let ready = pod.status.conditions.first(where: { $0.type == "Ready" }),
      let change = ready.lastTransitionTime
    else { return false }
    if start.unixSeconds + Self.initialTime.count / 1000 > now.unixSeconds {
      let window = Int64(entry.body.window.dropLast()) ?? 0
      return ready.status == "True"
        && (entry.body.timestamp?.unixSeconds ?? 0) >= change.unixSeconds + window
    }
    return ready.status == "True"
      || start.unixSeconds + Self.readinessDelay.count / 1000 <= change.unixSeconds
  }

  /// The request that a utilization will lack once the pods have metrics.
  var missingRequest: Failure.Lack? {
    do throws(Failure) { for pod in pods { _ = try request(of: pod) } } catch { return error.lack }
    return nil
  }

  private func request(of pod: Object<Pod>) throws(Failure) -> Int64 {
    if container == nil, let own = pod.podResources?.requests[resource] {
      return own.clampedMilliValue
    }
    var sum: Int64 = 0
    for container in pod.spec.containers where container.name == self.container ?? container.name {
      guard let amount = container.resources.requests[resource] else {
        throw Failure(
          message:
            "missing request for \(resource) in container \(container.name) of Pod \(pod.name)",
          lack: .request(resource, container: container.name))
      }
      sum = sum +| amount.clampedMilliValue
    }
    return sum
  }
}
