import Resources
import Simulation

/// A pod that a kubelet runs from a manifest file, and its mirror pod in the API server.
package struct StaticPod: Sendable {
  /// The annotation that holds the manifest's hash, which the kubelet uses as the pod's UID.
  package static let hash = "kubernetes.io/config.hash"
  package static let source = "kubernetes.io/config.source"
  static let mirror = "kubernetes.io/config.mirror"

  package let pod: Object<Pod>
  /// The mirror pod's metadata from the latest watch event. Nil if there is no mirror pod.
  var mirrorMetadata: Metadata?
}

extension Object<Pod> {
  /// The UID by which the kubelet and the runtime know the pod. For a mirror pod, this is the
  /// manifest's hash.
  package var runtimeUID: String { metadata.annotations[StaticPod.mirror] ?? uid }
}

/// Static pods (`pkg/kubelet/config/file.go`, `pkg/kubelet/pod/mirror_client.go`), which run and
/// restart even without an API server.
extension Kubelet {
  package mutating func add(static pod: Object<Pod>) { statics[pod.uid] = StaticPod(pod: pod) }

  /// The static pods' UIDs, sorted by pod name for determinism.
  private var staticUIDs: [String] {
    statics.values.sorted { $0.pod.name.precedes($1.pod.name) }.map(\.pod.uid)
  }

  mutating func startStaticPods(_ effects: inout Effects) {
    for uid in staticUIDs where workers[uid] == nil {
      // An earlier pod of the same name has to end first.
      guard let pod = statics[uid]?.pod,
        !workers.values.contains(where: { $0.pod.name == pod.name && $0.isGone })
      else { continue }
      var worker = PodWorker(pod)
      worker.startTime = Time(effects.now)
      scheduleSync(&worker, &effects)
      add(worker, uid)
      createMirror(of: uid, &effects)
    }
  }

  /// Stops the static pods whose manifest is gone, and starts the new ones.
  mutating func readManifests(_ effects: inout Effects) {
    let gone = workers.values.map(\.pod).filter {
      $0.metadata.annotations[StaticPod.source] == "file" && statics[$0.uid] == nil
    }
    for pod in gone.sorted(by: { $0.name.precedes($1.name) }) {
      if let worker = workers[pod.uid], !worker.isGone {
        withWorker(pod.uid) { $0.remove(&$1, &effects) }
      }
    }
    removeOrphans(&effects)
    startStaticPods(&effects)
    // If a static pod returns while its old containers are still stopping, try again later.
    let isWaiting = staticUIDs.contains { workers[$0]?.isGone ?? true }
    if isWaiting { effects.wake(component, .manifests, after: .seconds(1)) }
  }

  /// Creates a static pod's mirror pod.
  private mutating func createMirror(
    of uid: String, isRetry: Bool = false, _ effects: inout Effects
  ) {
    guard !connection.defersMirrors, let pod = statics[uid]?.pod else { return }
    var metadata = pod.metadata
    metadata.uid = ""
    metadata.annotations[StaticPod.mirror] = uid
    // The Node may have been registered again, and the garbage collector deletes a mirror whose owner is gone.
    if let owner = reports.node?.uid, !metadata.ownerReferences.isEmpty {
      metadata.ownerReferences[0].uid = owner
    }
    var request = Request(.create, Catalog.pods, namespace: pod.namespace)
    request.body = .record(Object(metadata, pod.body))
    request.user = user
    request.manager = "kubelet"
    effects.send(request, .report, background: isRetry)
  }

  /// Deletes the mirror pods that have no manifest (`deleteOrphanedMirrorPods`). This repeats until
  /// it succeeds, because the changed static pod may be the API server itself.
  func removeOrphans(_ effects: inout Effects) {
    for mirror in orphans {
      var request = Request(
        .delete, Catalog.pods, namespace: mirror.namespace, name: mirror.name)
      request.gracePeriod = 0
      request.preconditionUID = mirror.uid
      request.user = user
      effects.send(request, .report)
    }
  }

  /// Handles the deletion of an orphaned mirror pod, whose name the new mirror pod can now take.
  mutating func forget(orphan pod: Metadata, _ effects: inout Effects) {
    orphans.removeAll { $0.uid == pod.uid }
    createMissingMirrors(&effects)
  }

  /// Creates the missing mirror pods, for example after an API server outage. Does nothing if the
  /// Node has been deleted.
  mutating func createMissingMirrors(isRetry: Bool = false, _ effects: inout Effects) {
    guard reports.node != nil else { return }
    for uid in staticUIDs where statics[uid]?.mirrorMetadata == nil && workers[uid] != nil {
      createMirror(of: uid, isRetry: isRetry, &effects)
    }
  }

  /// Creates the mirror pods that waited for the Node after a restart (`getNodeUID`).
  mutating func createDeferredMirrors(_ effects: inout Effects) {
    guard connection.defersMirrors, reports.node != nil else { return }
    connection.defersMirrors = false
    createMissingMirrors(&effects)
  }

  /// Handles a watch event for a mirror pod. A deleted mirror is created again, and the static pod
  /// keeps running.
  mutating func receiveMirror(
    _ pod: Object<Pod>, _ type: WatchEventType, _ effects: inout Effects
  ) {
    let uid = pod.runtimeUID
    guard let known = statics[uid] else { return }
    if type == .deleted {
      orphans.removeAll { $0.uid == pod.uid }
      guard known.mirrorMetadata?.uid == pod.uid else { return }
      statics[uid]?.mirrorMetadata = nil
      return createMissingMirrors(&effects)
    }
    let isNew = known.mirrorMetadata?.uid != pod.uid
    statics[uid]?.mirrorMetadata = pod.metadata
    orphans.removeAll { $0.uid == pod.uid }
    if pod.metadata.isBeingDeleted {
      var request = Request(.delete, Catalog.pods, namespace: pod.namespace, name: pod.name)
      request.gracePeriod = 0
      request.preconditionUID = pod.uid
      request.user = user
      effects.send(request, .report)
    } else if isNew {
      withWorker(uid) { kubelet, worker in
        worker.sent = nil
        kubelet.report(&worker, &effects)
      }
    } else {
      withWorker(uid) { $0.compareStatus(of: &$1, with: pod) }
    }
  }
}
