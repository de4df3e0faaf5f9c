import Resources
import Simulation
import Tree

/// Tracks the time of the change that triggered each Service's endpoints update (upstream's
/// `TriggerTimeTracker`).
///
/// kube-proxy measures network programming latency from that time until its rules are in place.
struct TriggerTimes: Sendable {
  static let annotation = "endpoints.kubernetes.io/last-change-trigger-time"

  /// The Service's creation time and its pods' last readiness changes, as of the last reconcile.
  private struct Seen: Sendable {
    var service: Time?
    var pods = PagedDictionary<String, Time>()
  }

  private var services = PagedDictionary<ObjectKey, Seen>()

  mutating func forget(_ key: ObjectKey) { services[key] = nil }

  /// Returns the time of the earliest change since the last call, or nil if no pod's readiness has
  /// changed. The first call returns the Service's creation time.
  mutating func change(_ service: Object<Service>, _ pods: [Object<Pod>]) -> Time? {
    let key = ObjectKey(service.namespace, service.name)
    let before = services[key]
    var seen = Seen(service: service.metadata.creationTimestamp)
    var earliest: Time?
    func note(_ time: Time, _ known: Time?) {
      if let known, time <= known { return }
      earliest = earliest.map { min($0, time) } ?? time
    }
    for pod in pods {
      guard let time = pod.status.condition("Ready")?.lastTransitionTime else { continue }
      seen.pods[pod.name] = time
      note(time, before?.pods[pod.name])
    }
    if let time = seen.service { note(time, before?.service) }
    services[key] = seen
    return before == nil ? seen.service : earliest
  }

  /// Sets the trigger time annotation, or removes it if `time` is nil.
  static func annotate(_ metadata: inout Metadata, _ time: Time?) {
    metadata.annotations[annotation] = time.map { Timestamp(seconds: $0.unixSeconds).text }
  }
}
