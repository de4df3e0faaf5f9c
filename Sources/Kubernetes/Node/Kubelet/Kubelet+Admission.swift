import Resources
import Scheduling
import Simulation

/// Delays the status reports of rejected pods. A controller replaces each such pod at once, a loop
/// that in a real cluster only the clients' rate limits slow down.
struct RejectionPace: Sendable {
  private var count: Int64 = 0
  private var last: Instant = .zero

  mutating func nextDelay(at now: Instant) -> Milliseconds {
    count = now - last > .seconds(60) ? 1 : count + 1
    last = now
    return Milliseconds(min(30_000, 200 * count))
  }
}

// The kubelet's own checks of a new pod (`canAdmitPod`).
extension Kubelet {
  /// `pkg/kubelet/sysctl/safe_sysctls.go`.
  private static let safeSysctls: [String] =
    ["kernel.shm_rmid_forced"]
    + [
      "ip_local_port_range", "ip_local_reserved_ports", "ip_unprivileged_port_start",
      "ping_group_range", "tcp_fin_timeout", "tcp_keepalive_intvl", "tcp_keepalive_probes",
      "tcp_keepalive_time", "tcp_rmem", "tcp_syncookies", "tcp_wmem",
    ].map { "net.ipv4." + $0 }

  mutating func admit(_ worker: inout PodWorker, _ effects: inout Effects) {
    guard let failure = rejection(of: worker) else { return }
    fail(&worker, for: failure, &effects)
    guard worker.pod.metadata.controllerUID != nil else { return }
    let delay = rejections.nextDelay(at: effects.now)
    worker.isSyncDue = true
    scheduleSync(&worker, after: delay, background: delay > .seconds(1), &effects)
  }

  /// Admits the pods again after a kubelet restart, oldest first, because they may no longer all
  /// fit.
  mutating func readmitPods(_ effects: inout Effects) {
    guard let node = reports.node, let machine = reports.machine else { return }
    var body = node.body
    body.status = status(of: node, machine, effects.now)
    var admission = NodeAdmission(Object(node.metadata, body))
    let active = workers.values.filter(isActive).sorted {
      ($0.startTime?.unixSeconds ?? 0) < ($1.startTime?.unixSeconds ?? 0)
    }
    for existing in active {
      guard !existing.pod.isCritical, let (reason, message) = admission.rejection(of: existing.pod)
      else {
        admission.add(existing.pod)
        continue
      }
      withWorker(existing.uid) { kubelet, worker in
        kubelet.fail(&worker, for: .rejection(reason: reason, message: message), &effects)
        kubelet.scheduleSync(&worker, &effects)
      }
    }
  }

  /// True while a pod counts toward the node's resources.
  func isActive(_ worker: PodWorker) -> Bool {
    worker.failure == nil && !worker.isGone && !worker.pod.body.isTerminal
      && finalPhase(of: worker) == nil
  }

  private func rejection(of worker: PodWorker) -> PodFailure? {
    if let message = pressure.refusal(of: worker.pod) {
      return .rejection(reason: "Evicted", message: message)
    }
    if worker.options.needsAdmission {
      if let message = forbiddenSysctl(of: worker.pod.spec) {
        return .rejection(reason: "SysctlForbidden", message: "forbidden sysctl: " + message)
      }
      if let name = worker.pod.spec.rest["os"]?["name"]?.string, name != "linux" {
        return .rejection(
          reason: "PodOSNotSupported",
          message: "Failed to admit pod as the OS field doesn't match node OS")
      }
    }
    // The scheduler has run the same filters for a pod that it has bound.
    guard worker.pod.status.conditions.isEmpty, let node = reports.node else { return nil }
    var admission = NodeAdmission(node)
    for other in workers.values where isActive(other) { admission.add(other.pod) }
    return admission.rejection(of: worker.pod).map { .rejection(reason: $0, message: $1) }
  }

  private func forbiddenSysctl(of spec: PodSpec) -> String? {
    for sysctl in spec.securityContext["sysctls"]?.array ?? [] {
      let name = (sysctl["name"]?.string ?? "").replacing("/", with: ".")
      let isAllowed = (Self.safeSysctls + settings.unsafeSysctls).contains {
        $0.hasSuffix("*") ? name.hasPrefix($0.dropLast()) : name == $0
      }
      if !isAllowed { return "\(quoted(name)) not allowlisted" }
      if spec.hostNetwork, name.hasPrefix("net.") {
        return "\(quoted(name)) not allowed with host net enabled"
      }
    }
    return nil
  }
}

extension Object where K == Pod {
  /// True for a static pod and one of a system priority class (`IsCriticalPod`).
  var isCritical: Bool {
    metadata.annotations[StaticPod.source] == "file" || body.spec.priority ?? 0 >= 2_000_000_000
  }
}
