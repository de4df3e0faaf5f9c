import Resources
import Simulation
import Tree

/// Computes the replica count for one resource metric, in integer arithmetic
/// (`pkg/controller/podautoscaler/replica_calculator.go`).
struct ReplicaCalculator {
  /// A proposed replica count, with the usage that it is based on.
  struct Proposal: Hashable {
    let replicas: Int32
    /// Usage as a percentage of requests; nil if the target is an average value.
    var utilization: Int64?
    /// The average usage per pod, in milli-units.
    let average: Int64
  }

  struct Failure: Error, Hashable {
    /// What is missing, for `why`: the server of a metrics API, or a container's request for a
    /// resource.
    enum Lack: Hashable {
      case server(String, group: String)
      case request(String, container: String)
    }

    let message: String
    var lack: Lack?
  }

  /// For this long after a pod starts, its CPU usage may reflect startup work
  /// (`--horizontal-pod-autoscaler-cpu-initialization-period`).
  private static let cpuInitializationPeriod = Milliseconds.seconds(300)
  /// An unready pod whose readiness last changed within this time of its start is considered never
  /// to have been ready.
  private static let readinessDelay = Milliseconds.seconds(30)

  let resource: String
  let pods: [Object<Pod>]
  let metrics: [Object<PodMetrics>]
  let current: Int32
  let now: Instant
  /// The container to measure; nil for the whole pod.
  var container: String?

  private struct Groups {
    /// Pods with usable metrics, and their usage in milli-units.
    var measured: [(pod: Object<Pod>, use: Int64)] = []
    var unready: [Object<Pod>] = []
    var missing: [Object<Pod>] = []
  }

  /// Proposes a replica count for a target utilization, in percent of requests.
  func proposal(utilization target: Int64) throws(Failure) -> Proposal {
    let groups = try groups()
    var requests: [ObjectKey: Int64] = [:]
    for pod in pods { requests[pod.key] = try request(of: pod) }
    func metricValue(_ list: [(pod: Object<Pod>, use: Int64)]) throws(Failure) -> Int64 {
      let requested = list.reduce(0) { $0 +| (requests[$1.pod.key] ?? 0) }
      guard requested > 0 else {
        throw Failure(message: "no metrics returned matched known pods")
      }
      let used: Int64 = list.reduce(0) { $0 +| $1.use }
      // The status holds a utilization in 32 bits.
      return min(used.percent(of: requested), Int64(Int32.max))
    }
    let utilization = try metricValue(groups.measured)
    let average = groups.measured.reduce(0) { $0 +| $1.use } / Int64(groups.measured.count)
    let replicas = try replicas(
      groups, utilization, target,
      fallbackUsage: { (requests[$0.key] ?? 0).multiplied(by: max(100, target), dividedBy: 100) },
      metricValue)
    return Proposal(replicas: replicas, utilization: utilization, average: average)
  }

  /// Proposes a replica count for a target average usage per pod, in milli-units.
  func proposal(average target: Int64) throws(Failure) -> Proposal {
    let groups = try groups()
    func metricValue(_ list: [(pod: Object<Pod>, use: Int64)]) throws(Failure) -> Int64 {
      list.reduce(0) { $0 +| $1.use } / Int64(max(1, list.count))
    }
    let average = try metricValue(groups.measured)
    let replicas = try replicas(
      groups, average, target, fallbackUsage: { _ in target }, metricValue)
    return Proposal(replicas: replicas, average: average)
  }

  /// Scales the pod count by the ratio of `value` to `target`, allowing for unready pods and
  /// missing metrics.
  ///
  /// - Parameters:
  ///   - value: the metric's value over the measured pods.
  ///   - fallbackUsage: the usage to assume for a pod without metrics when scaling down.
  ///   - metricValue: computes the metric's value over a list of pods.
  private func replicas(
    _ groups: Groups, _ value: Int64, _ target: Int64, fallbackUsage: (Object<Pod>) -> Int64,
    _ metricValue: ([(pod: Object<Pod>, use: Int64)]) throws(Failure) -> Int64
  ) throws(Failure) -> Int32 {
    let target = max(1, target)
    let hasUnready = !groups.unready.isEmpty && value > target
    if !hasUnready, groups.missing.isEmpty {
      return Self.isWithinTolerance(value, target)
        ? current : Self.count(value, target, groups.measured.count)
    }
    // Recompute conservatively: pods without metrics count as busy when scaling down, and as idle
    // when scaling up.
    var all = groups.measured
    if value != target {
      all += groups.missing.map { ($0, value < target ? fallbackUsage($0) : 0) }
    }
    if hasUnready { all += groups.unready.map { ($0, 0) } }
    let adjusted = try metricValue(all)
    let reversesDirection =
      (value < target && adjusted > target) || (value > target && adjusted < target)
    if Self.isWithinTolerance(adjusted, target) || reversesDirection { return current }
    let proposed = Self.count(adjusted, target, all.count)
    let contradictsMetric =
      (adjusted < target && proposed > current) || (adjusted > target && proposed < current)
    return contradictsMetric ? current : proposed
  }

  /// True when the usage is within 10% of its target.
  private static func isWithinTolerance(_ use: Int64, _ target: Int64) -> Bool {
    (target > use ? target - use : use - target) *| 10 <= target
  }

  private static func count(_ use: Int64, _ target: Int64, _ pods: Int) -> Int32 {
    Int32(clamping: (use *| Int64(pods)).dividedRoundingUp(by: target))
  }

  // MARK: Pods

  private func groups() throws(Failure) -> Groups {
    let podMetrics = metrics.filter { entry in pods.contains { $0.key == entry.key } }
    guard !podMetrics.isEmpty else {
      throw Failure(
        message:
          "unable to get metrics for resource \(resource): no metrics returned from resource metrics API"
      )
    }
    var groups = Groups()
    for pod in pods where !pod.metadata.isBeingDeleted && pod.status.phase != "Failed" {
      if pod.status.phase == "Pending" {
        groups.unready.append(pod)
      } else if let entry = podMetrics.first(where: { $0.key == pod.key }) {
        if resource == "cpu", !hasUsableCPUSample(pod, entry) {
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
  private func hasUsableCPUSample(_ pod: Object<Pod>, _ entry: Object<PodMetrics>) -> Bool {
    guard let start = pod.status.startTime,
      let ready = pod.status.conditions.first(where: { $0.type == "Ready" }),
      let change = ready.lastTransitionTime
    else { return false }
    if start.unixSeconds + Self.cpuInitializationPeriod.count / 1000 > now.unixSeconds {
      let window = Int64(entry.body.window.dropLast()) ?? 0
      return ready.status == "True"
        && (entry.body.timestamp?.unixSeconds ?? 0) >= change.unixSeconds + window
    }
    return ready.status == "True"
      || start.unixSeconds + Self.readinessDelay.count / 1000 <= change.unixSeconds
  }

  /// The first missing resource request, which would make a utilization target fail once the pods
  /// have metrics.
  var missingRequest: Failure.Lack? {
    do throws(Failure) { for pod in pods { _ = try request(of: pod) } } catch { return error.lack }
    return nil
  }

  private func request(of pod: Object<Pod>) throws(Failure) -> Int64 {
    if container == nil, let podLevelRequest = pod.podResources?.requests[resource] {
      return podLevelRequest.clampedMilliValue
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
