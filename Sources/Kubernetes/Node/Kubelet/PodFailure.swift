import ClusterAPI
import Simulation

/// A reason for which a kubelet ends a pod by itself.
enum PodFailure: Hashable, Sendable {
  case deadline
  indirect case eviction(String)
  /// The kubelet did not admit the pod.
  indirect case rejection(reason: String, message: String)

  var reason: String {
    switch self {
    case .deadline: "DeadlineExceeded"
    case .eviction: "Evicted"
    case .rejection(let reason, _): reason
    }
  }

  var message: String {
    switch self {
    case .deadline: "Pod was active on the node longer than the specified deadline"
    case .eviction(let text), .rejection(_, let text): text
    }
  }
}

// Pods that the kubelet fails by itself, and active deadlines (`pkg/kubelet/active_deadline.go`).
extension Kubelet {
  mutating func fail(
    _ worker: inout PodWorker, for failure: PodFailure, rationale: Rationale? = nil,
    _ effects: inout Effects
  ) {
    guard !worker.isStopping, !worker.pod.body.isTerminal else { return }
    worker.failure = failure
    worker.stoppingSince = effects.now
    event(
      worker, failure.reason, failure.message, isWarning: failure != .deadline,
      rationale: rationale, &effects)
  }

  /// Fails a pod that is past its deadline; otherwise schedules a sync for the deadline.
  mutating func enforceDeadline(_ worker: inout PodWorker, _ effects: inout Effects) {
    guard let seconds = worker.pod.spec.activeDeadlineSeconds, let start = worker.startTime,
      !worker.isStopping, !worker.pod.body.isTerminal
    else { return }
    let deadline = Instant(unixSeconds: start.unixSeconds +| seconds)
    if effects.now >= deadline {
      fail(&worker, for: .deadline, &effects)
    } else if worker.deadline != deadline {
      worker.deadline = deadline
      // A difference of instants is rounded down.
      let wait = deadline - effects.now + Milliseconds(1)
      scheduleSync(&worker, after: wait, background: true, &effects)
    }
  }
}
