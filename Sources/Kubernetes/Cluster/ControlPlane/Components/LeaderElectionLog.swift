import Simulation
import Tree

/// The log lines of the scheduler and the controller manager about their leader election.
struct LeaderElectionLog {
  let component: Component
  let now: Instant

  var acquired: String {
    klog("I", "leaderelection.go:271", "successfully acquired lease kube-system/\(component.name)")
  }

  /// The last lines of a component that exits because it could not renew its Lease.
  var lost: String {
    let failure = klog(
      "I", "leaderelection.go:297",
      "failed to renew lease kube-system/\(component.name): context deadline exceeded")
    let last =
      component == .scheduler
      ? klog("E", "server.go:309", "\"Leaderelection lost\"")
      : klog("E", "controllermanager.go:348", "\"leaderelection lost\"")
    return failure + last
  }

  private func klog(_ level: String, _ source: String, _ text: String) -> String {
    "\(level)\(Timestamp(microseconds: now.unixMicroseconds).klogText)       1 \(source)] \(text)\n"
  }
}
