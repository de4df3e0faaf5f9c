import Resources
import Simulation
import Tree

// A Job's own rules for failure and success (`pod_failure_policy.go`, `indexed_job_utils.go`,
// `success_policy.go`).
extension JobController.SyncState {
  /// The action of the first `podFailurePolicy` rule that a failed pod matches, with the message
  /// for the Job's condition.
  func rule(for pod: Object<Pod>) -> (action: String, message: String)? {
    guard pod.status.phase == "Failed" else { return nil }
    for (index, rule) in (spec.rest["podFailurePolicy"]?["rules"]?.array ?? []).enumerated() {
      guard let action = rule["action"]?.string, let match = Self.match(rule, pod) else { continue }
      return (action, "\(match) matching \(action) rule at index \(index)")
    }
    return nil
  }

  /// Describes how a pod matches a rule's exit codes or conditions; nil if it does not match.
  private static func match(_ rule: Value, _ pod: Object<Pod>) -> String? {
    for status in pod.status.containerStatuses + pod.status.initContainerStatuses {
      guard let codes = rule["onExitCodes"], let code = status.state.terminated?.exitCode,
        code != 0,
        (codes["containerName"]?.string ?? status.name) == status.name,
        codes["values"]?.array?.contains(.int(Int64(code))) == (codes["operator"]?.string == "In")
      else { continue }
      return "Container \(status.name) for pod \(pod.key.text) failed with exit code \(code)"
    }
    for pattern in rule["onPodConditions"]?.array ?? [] {
      guard let type = pattern["type"]?.string,
        pod.status.condition(type)?.status == pattern["status"]?.string ?? "True"
      else { continue }
      return "Pod \(pod.key.text) has condition \(type)"
    }
    return nil
  }

  /// The indexes that have used up `backoffLimitPerIndex`, in order.
  var failedIndexes: [Int32] {
    guard let limit = spec.backoffLimitPerIndex else { return [] }
    var failed = Set(IndexRanges.parse(status.failedIndexes ?? ""))
    var counts: [Int32: Int32] = [:]
    for pod in pods where pod.status.phase == "Failed" {
      let action = rule(for: pod)?.action
      guard action != "Ignore", let index = JobPods.index(of: pod) else { continue }
      counts[index, default: 0] += 1
      if action == "FailIndex" || counts[index, default: 0] > limit { failed.insert(index) }
    }
    return failed.sorted()
  }

  /// The Job's failure due to a FailJob rule or to failed indexes, if any.
  var failureByPolicy: (reason: String, message: String)? {
    if let rule = pods.lazy.compactMap(rule).first(where: { $0.action == "FailJob" }) {
      return ("PodFailurePolicy", rule.message)
    }
    let count = Int32(failedIndexes.count)
    if let maxFailedIndexes = spec.maxFailedIndexes, count > maxFailedIndexes {
      return (
        "MaxFailedIndexesExceeded",
        "Job has exceeded the specified maximal number of failed indexes"
      )
    }
    let haveAllIndexesFinished = count > 0 && count +| succeeded >= spec.completions ?? 0
    return haveAllIndexesFinished ? ("FailedIndexes", "Job has failed indexes") : nil
  }

  /// The index of the first rule of `successPolicy` that is met.
  var metSuccessRule: Int? {
    spec.rest["successPolicy"]?["rules"]?.array?.firstIndex { rule in
      let done = Set(IndexRanges.parse(status.completedIndexes))
      let named = rule["succeededIndexes"]?.string.map(IndexRanges.parse)
      let count = named?.count(where: done.contains) ?? done.count
      let required: Int64 = rule["succeededCount"]?.int ?? Int64(named?.count ?? .max)
      return count > 0 && Int64(count) >= required
    }
  }
}
