import Resources

/// Why a component's timer was set.
public enum TimerReason: Hashable, Sendable {
  /// A controller processes the next key in its work queue.
  case work(ControllerName)
  /// A key is added to a controller's work queue after a delay.
  case enqueue(ControllerName, ObjectKey)
  /// The controller manager's periodic check of the node Leases.
  case monitorNodes
  /// The scheduler takes the next pod.
  case schedule
  /// The scheduler retries its unschedulable pods.
  case flushUnschedulable
  /// A kubelet's periodic heartbeat.
  case heartbeat
  /// A kubelet's static pod directory has changed.
  case manifests
  /// A kubelet syncs one of its pods.
  case sync(pod: String)
  /// An operation of a container or of the container runtime has finished.
  case runtime(pod: String, container: String, RuntimeStep)
  /// A new kind has appeared in API discovery.
  case discovered(kind: Int)
  /// A delayed flanneld processes the watch event for a node's subnet lease.
  case leases(of: String, revision: Int64)
  /// A controller that runs in a pod reconciles.
  case reconcile
  /// A reflector retries a watch that failed to open.
  case reflect(kind: Int)
  /// The connection that carried the watch of a kind was reset.
  case watchEnded(kind: Int)
  /// A component starts: it lists and watches what it needs.
  case start
  /// The supervisor of a component that has exited restarts it.
  case restart
  /// A component tries to acquire or renew its leader Lease, or an etcd member starts an election.
  case elect
  /// A deadline of the process with this index has expired.
  case giveUp(Int)
  /// A provisioner starts on a claim or, if `isReady`, has finished creating its disk.
  case provision(ObjectKey, isReady: Bool)
  /// A provisioner expands the disk of a claim whose request has grown.
  case expand(ObjectKey)
  /// A provisioner deletes a released volume.
  case reclaim(ObjectKey)
  /// metrics-server scrapes the kubelets.
  case measure
  /// The API server tries to reconnect to etcd.
  case reconnect
  /// A container's server has initialized and opens its ports.
  case initialized
  /// The clients and probes that an initializing server refused have had time to retry.
  case retriesDue
  /// A script's sleep ends, or one of its timers is due.
  case alarm
}

extension TimerReason {
  /// True if the timer fires even when its component is down: containers still exit without their
  /// kubelet.
  public var firesWithoutComponent: Bool {
    if case .runtime(_, _, .exited) = self { true } else { false }
  }
}

/// An operation that the container runtime has finished.
public enum RuntimeStep: Hashable, Sendable {
  case pulled, started, exited(ContainerExit), killed
  /// A probe is due.
  case probe(ProbeKind)
  /// A probe has finished, with its exit code and output. `lacksProgram` is true if its command was
  /// not found.
  case probed(ProbeKind, Int32, lacksProgram: Bool = false, String)
  /// A lifecycle hook has finished, with its exit code, or with nil if it timed out.
  case hooked(HookKind, Int32?)
}

/// How a container's program ended.
public struct ContainerExit: Hashable, Sendable {
  public let status: Int32
  /// The kernel killed it because the container had used up its memory.
  public var isOutOfMemory = false
  /// The text that the container left in its termination log.
  public var terminationMessage = ""

  public init(_ status: Int32) { self.status = status }
}

/// The two lifecycle hooks of a container.
public enum HookKind: String, Hashable, Sendable { case postStart, preStop }

/// The three probes of a container.
public enum ProbeKind: Hashable, Sendable { case startup, liveness, readiness }
