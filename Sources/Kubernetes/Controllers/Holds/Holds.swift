import ClusterAPI
import Messages
import Resources
import Simulation

/// The reasons why a controller is holding back from bringing one object to its desired state, for
/// the `why` command.
///
/// Reasons are computed on demand. `ControllerManager.holds(of:_:at:)` repeats the object's
/// reconcile as a dry run, which changes none of the manager's state and sends no requests, so the
/// explanation reflects the current state. Only a dry run has a `Holds`, so ordinary reconciles
/// build no text.
package struct Holds: Sendable {
  /// The object to explain.
  let record: any Record
  package var reasons: [Reason] = []
  /// Pods that keep an outdated template, and therefore its faults, with the reason why the
  /// controller does not replace them.
  package var stuck: (pods: [Object<Pod>], reason: Reason)?
  /// Dependents with an old template that the controller will replace by itself, and the new
  /// template.
  package var superseded: (records: [any Record], template: PodTemplate)?
  /// Dependents whose faults are reported for the object, even if it is in its desired state.
  package var faultSources: [any Record] = []
  /// A workload's pods, if they are all ready.
  package var readyPods: [Object<Pod>] = []
  /// The requests that the reconcile would have sent.
  package var requests: [Request] = []

  package init(_ record: any Record) { self.record = record }

  /// Adds a reason, with at most eight of the objects that block it.
  package mutating func add(_ reason: Reason, blockedBy blockers: [any Record] = []) {
    reasons.append(reason.blocked(by: blockers.prefix(8).map { .init($0) }))
  }
}

extension ControllerManager {
  private static let explained: [Int: ControllerName] = [
    Catalog.deployments: .deployment, Catalog.replicaSets: .replicaSet, Catalog.jobs: .job,
    Catalog.replicationControllers: .replicationController, Catalog.daemonSets: .daemonSet,
    Catalog.statefulSets: .statefulSet, Catalog.cronJobs: .cronJob, Catalog.namespaces: .namespace,
    Catalog.autoscalers: .autoscaler, Catalog.disruptionBudgets: .disruption,
  ]

  /// Explains an object by reconciling it on a copy of the manager. For an object that is being
  /// deleted, also reports what each finalizer is waiting for.
  ///
  /// The dry run is skipped if the controller is disabled or has not seen the object's current
  /// generation.
  package func holds(of record: any Record, _ metrics: MetricsResponse, at now: Instant) -> Holds {
    var holds = Holds(record)
    for name in record.isBeingDeleted ? record.metadata.finalizers : [] { explain(name, &holds) }
    guard case .object(let kind, let key) = Reason.Subject(record), let name = Self.explained[kind],
      !disabled.contains(name),
      cache.table(kind)[key]?.metadata.generation == record.metadata.generation
    else { return holds }
    var copy = self
    var context = Reconciliation(name, key, cache, now)
    copy.metrics = metrics
    context.holds = holds
    copy.reconcile(&context)
    holds = context.holds ?? holds
    holds.requests = context.requests
    return holds
  }

  private func explain(_ finalizer: String, _ holds: inout Holds) {
    let record: any Record = holds.record
    var blockers: [any Record] = []
    switch finalizer {
    case PersistentVolumeClaim.finalizer, PersistentVolume.finalizer: return
    case "orphan", JobController.finalizer, LoadBalancerController.finalizer,
      GKEIngressController.finalizer:
      break
    case "foregroundDeletion": blockers = garbageCollector.blockers(of: holds.record, cache)
    case CustomResourceDefinition.finalizer:
      blockers = (Catalog.builtIn.count..<cache.kinds).flatMap {
        cache.table($0).sorted { $0.resource.groupResource == holds.record.name }
      }
    default:
      let patch: String =
        holds.record.command("patch") + #" --type=merge -p '{"metadata":{"finalizers":null}}'"#
      return holds.add(
        Reason(
          .init(record), .missing(.program(finalizer), namedBy: .field("metadata.finalizers")),
          Text(
            "\(record.title) is being deleted, but no controller here removes its finalizer "
              + finalizer, "\(record.title) 正在删除，但这里没有控制器会移除其 finalizer " + finalizer),
          fix: Text(
            "Restore that controller, or skip its cleanup: " + patch, "恢复该控制器，或跳过其清理：" + patch),
          evidence: [.yaml(record, shows: "- " + finalizer)]))
    }
    holds.add(
      Reason(
        .init(record), .symptom,
        Text(
          "\(record.title) is being deleted, and its finalizer \(finalizer) waits for what depends on it",
          "\(record.title) 正在删除，其 finalizer \(finalizer) 在等待依赖它的对象"),
        severity: blockers.isEmpty ? .waiting : .fault,
        evidence: [.yaml(record, shows: "- " + finalizer)]), blockedBy: blockers)
  }
}

extension Record {
  /// `kubectl VERB KIND/NAME`, for a fix.
  package func command(_ verb: String) -> String {
    Evidence.kubectl("\(verb) \(resource.cliName)/\(name)", in: namespace).command
  }
}
