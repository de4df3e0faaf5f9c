import Resources
import Simulation

/// A kubelet's record of one pod: its desired state and the progress toward it.
package struct PodWorker: Sendable {
  /// The latest version from the watch. During a resize, it has the allocated resources.
  package var pod: Object<Pod>
  package var containers: [ContainerWorker]
  package var initContainers: [ContainerWorker]
  /// The debugging containers, which can be added while the pod runs.
  package var ephemeralContainers: [ContainerWorker]
  /// The pod's IP address. Empty until the creation of the sandbox starts.
  package var address = ""
  package var hasSandbox = false
  package var startTime: Time?
  /// When the pod began to terminate. Nil if it is not terminating.
  package var stoppingSince: Instant?
  /// True once the pod's object has been removed from the API server, or its static manifest is
  /// gone.
  package var isGone = false
  /// The status that was last sent.
  package var sent: Shared<PodStatus>?
  /// The kubelet release under which a probe last found `sent` current; nil after any other change to the worker.
  var confirmedRelease: Release?
  /// True when the watch has shown another status since `sent`.
  var hasStaleStatus: Bool = false
  /// The ConfigMaps and Secrets that it refers to.
  package var configuration: PodConfiguration
  let texts: Shared<[ContainerTexts]>
  let options: PodOptions
  /// The time of the sync that enforces the pod's deadline; nil when the pod has none.
  var deadline: Instant?
  /// Why the kubelet itself ended the pod, which then stays in the Failed phase.
  var failure: PodFailure?
  /// The eviction message for a local storage limit that the pod exceeds.
  package var storageExcess: String?
  /// True when a sync of the pod is already scheduled.
  package var isSyncDue = false
  /// True when the kubelet is to discard this worker.
  var isForgotten = false
  /// Nil unless an in-place resize is pending or in progress.
  var resize: Shared<PodResize>?

  init(_ pod: Object<Pod>) {
    self.pod = pod
    configuration = PodConfiguration(pod.spec)
    texts = ContainerTexts.all(of: pod.spec)
    options = PodOptions(pod.spec)
    containers = pod.spec.containers.map { ContainerWorker($0.name) }
    initContainers = pod.spec.initContainers.map { ContainerWorker($0.name) }
    ephemeralContainers = pod.spec.ephemeralContainers.map { ContainerWorker($0.name) }
  }

  /// Creates a worker from the fresh worker of another pod with the same spec.
  init(_ pod: Object<Pod>, like fresh: PodWorker) {
    self = fresh
    self.pod = pod
  }

  /// The key under which the kubelet stores this worker.
  package var uid: String { pod.uid }

  package var isStopping: Bool { stoppingSince != nil }

  /// True while the runtime is starting a container; the kubelet continues with the pod, and reports, only afterwards.
  ///
  /// In `podWorkerLoop` one call of SyncPod lasts until images are pulled and containers started.
  var isBusy: Bool { has(where: \.isBeingStarted) }

  /// True when the predicate holds for any regular, init or ephemeral container.
  func has(where predicate: (ContainerWorker) -> Bool) -> Bool {
    containers.contains(where: predicate) || initContainers.contains(where: predicate)
      || ephemeralContainers.contains(where: predicate)
  }

  /// Regular, init and ephemeral containers. Most pods have only regular ones, which are returned
  /// without a copy.
  package var allContainers: [ContainerWorker] {
    initContainers.isEmpty && ephemeralContainers.isEmpty
      ? containers : containers + initContainers + ephemeralContainers
  }

  /// True when a newer version of the pod needs a sync; a change of the status, which the kubelet writes, does not
  /// (`podsDifferSemantically` of pkg/kubelet/config).
  func needsSync(_ new: Object<Pod>) -> Bool {
    if resize != nil, new.metadata.generation != pod.metadata.generation { return true }
    if options.hasReadinessGates, new.closedGates != pod.closedGates { return true }
    if !new.body.sharedSpec.isIdentical(to: pod.body.sharedSpec), new.body.spec != pod.body.spec {
      return true
    }
    if new.metadata.isIdentical(to: pod.metadata) {
      return new.body.isTerminal != pod.body.isTerminal
    }
    return new.metadata.deletionTimestamp != pod.metadata.deletionTimestamp
      || new.metadata.deletionGracePeriodSeconds != pod.metadata.deletionGracePeriodSeconds
      || new.metadata.labels != pod.metadata.labels
      || new.metadata.annotations != pod.metadata.annotations
      || new.body.isTerminal != pod.body.isTerminal
  }

  /// True when none of the pod's containers is running any more.
  package var hasNoLiveContainers: Bool {
    !has(where: \.isAlive)
  }

  package subscript(container name: String) -> ContainerWorker? {
    get { spot(of: name).map { self[$0] } }
    set {
      guard let newValue, let spot = spot(of: name) else { return }
      self[spot] = newValue
    }
  }

  /// A container's position: which of the pod's lists it is in, and its index there.
  struct Spot: Hashable, Sendable {
    let isInit: Bool
    let index: Int
    var isEphemeral = false
  }

  func spot(of name: String) -> Spot? {
    if let index = containers.firstIndex(where: { $0.name == name }) {
      return Spot(isInit: false, index: index)
    }
    if let index = initContainers.firstIndex(where: { $0.name == name }) {
      return Spot(isInit: true, index: index)
    }
    return ephemeralContainers.firstIndex { $0.name == name }
      .map { Spot(isInit: false, index: $0, isEphemeral: true) }
  }

  /// Accesses a container in place, because a copy costs more than most reads or changes.
  subscript(spot: Spot) -> ContainerWorker {
    @inline(__always) _read {
      if spot.isInit {
        yield initContainers[spot.index]
      } else if spot.isEphemeral {
        yield ephemeralContainers[spot.index]
      } else {
        yield containers[spot.index]
      }
    }
    @inline(__always) _modify {
      if spot.isInit {
        yield &initContainers[spot.index]
      } else if spot.isEphemeral {
        yield &ephemeralContainers[spot.index]
      } else {
        yield &containers[spot.index]
      }
    }
  }

  func spec(of spot: Spot) -> Container {
    if spot.isEphemeral { return pod.spec.ephemeralContainers[spot.index] }
    return spot.isInit ? pod.spec.initContainers[spot.index] : pod.spec.containers[spot.index]
  }
}
