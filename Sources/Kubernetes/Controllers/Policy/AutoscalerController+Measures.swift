import ClusterAPI
import Resources
import Simulation
import Tree

// Computes the replica count that an autoscaler's metrics call for.
extension AutoscalerController {
  /// Returns the highest replica count that any metric proposes, with that metric's description.
  /// Returns nil if there is no proposal, or if a metric failed and the others would scale down.
  static func computeReplicas(
    _ scaler: Object<HorizontalPodAutoscaler>, _ target: Target, _ metrics: MetricsResponse,
    _ status: inout AutoscalerStatus, _ context: inout Reconciliation
  ) -> (replicas: Int32, name: String)? {
    let now = Time(context.now)
    var best: (replicas: Int32, name: String)?
    var problems: [String] = []
    var current: [Value] = []
    for spec in scaler.spec.metrics {
      do throws(ReplicaCalculator.Failure) {
        let found = try proposal(spec, target, metrics, context)
        current.append(found.status)
        if found.replicas > best?.replicas ?? -1 { best = (found.replicas, found.name) }
      } catch {
        context.holds?.explainMissingMetrics(error, target.record, context.cache)
        let reason = "FailedGet\(spec.type)Metric"
        context.event(scaler, reason, error.message, isWarning: true)
        if problems.isEmpty {
          status.set(
            "ScalingActive", "False", reason,
            "the HPA was unable to compute the replica count: \(error.message)", at: now)
        }
        let kind: String =
          switch spec.type {
          case "Resource": "\(spec.resource["name"]?.string ?? "") resource metric value"
          case "ContainerResource":
            "\(spec.containerResource["container"]?.string ?? "") container metric value"
          default: spec.type.lowercased() + " metric value"
          }
        problems.append("failed to get \(kind): \(error.message)")
        current.append(["type": ""])
      }
    }
    let wouldScaleDown = (best?.replicas ?? 0) < target.replicas
    if let first = problems.first, best == nil || wouldScaleDown {
      context.event(
        scaler, "FailedComputeMetricsReplicas",
        "invalid metrics (\(problems.count) invalid out of \(scaler.spec.metrics.count)), first error is: \(first)",
        isWarning: true)
      return nil
    }
    status.currentMetrics = current
    if let best {
      status.set(
        "ScalingActive", "True", "ValidMetricFound",
        "the HPA was able to successfully calculate a replica count from \(best.name)", at: now)
    }
    return best
  }

  /// Evaluates one metric. Returns its replica count, its description for messages, and its entry
  /// in `status.currentMetrics`.
  private static func proposal(
    _ spec: MetricSpec, _ target: Target, _ metrics: MetricsResponse, _ context: Reconciliation
  ) throws(ReplicaCalculator.Failure) -> (replicas: Int32, name: String, status: Value) {
    guard spec.type == "Resource" || spec.type == "ContainerResource" else {
      throw .init(
        message:
          "unable to get metric: no custom metrics API (custom.metrics.k8s.io) registered",
        lack: .server("prometheus-adapter", group: "custom.metrics.k8s.io"))
    }
    let key = spec.type == "Resource" ? "resource" : "containerResource"
    let source = spec.type == "Resource" ? spec.resource : spec.containerResource
    let container = source["container"]?.string
    let resource = source["name"]?.string ?? "cpu"
    let metricTarget = source["target"]
    let average = metricTarget?["averageValue"].flatMap { try? Quantity(decoding: $0) }
    let kind = average == nil ? "utilization" : "usage"
    guard case .pods(let entries) = metrics else {
      throw .init(
        message:
          "failed to get \(resource) \(kind): unable to get metrics for resource \(resource): unable to fetch metrics from resource metrics API: \(metrics.problem)",
        lack: .server("metrics-server", group: "metrics.k8s.io"))
    }
    let calculator = ReplicaCalculator(
      resource: resource, pods: target.pods(context.cache), metrics: entries,
      current: target.replicas,
      now: context.now, container: container)
    do throws(ReplicaCalculator.Failure) {
      let found: ReplicaCalculator.Proposal
      if let average {
        found = try calculator.proposal(average: average.clampedMilliValue)
      } else {
        found = try calculator.proposal(utilization: metricTarget?["averageUtilization"]?.int ?? 80)
      }
      var current: Value = ["averageValue": .string(Quantity(milli: found.average).text)]
      if let utilization = found.utilization { current["averageUtilization"] = .int(utilization) }
      var measured: Value = ["name": .string(resource), "current": current]
      if let container { measured["container"] = .string(container) }
      var status: Value = ["type": .string(spec.type)]
      status[key] = measured
      let name = resource + (container == nil ? " resource" : " container resource")
      return (
        found.replicas, average == nil ? name + " utilization (percentage of request)" : name,
        status
      )
    } catch {
      throw .init(
        message: "failed to get \(resource) \(kind): \(error.message)",
        lack: error.lack ?? (average == nil ? calculator.missingRequest : nil))
    }
  }
}
