import Resources
import Simulation

/// A pod that a kubelet has from a file of its own, and the object by which the API server shows it.
package struct StaticPod: Sendable {
  /// Names the file's content in the mirror's annotations; the kubelet's own name for the pod.
  package static let hash = "kubernetes.io/config.hash"
  package static let source = "kubernetes.io/config.source"
  static let mirror = "kubernetes.io/config.mirror"

  package let pod: Object<Pod>
  /// The mirror pod as the watch last told of it; nil while there is none.
  var shown: Metadata?
}

extension Object<Pod> {
  /// The name by which the kubelet and the runtime know the pod: the file's hash for one from a file.
  package var runtimeUID: String { metadata.annotations[StaticPod.mirror] ?? uid }
}

/// Static pods (`pkg/kubelet/config/file.go`, `pkg/kubelet/pod/mirror_client.go`): they run whether or not there is an
/// API server, and are restarted as any others.
extension Kubelet {
  package mutating func add(static pod: Object<Pod>) { statics[pod.uid] = StaticPod(pod: pod) }

  /// The static pods' names, in an order that is the same in every process.
  private var staticNames: [String] {
    statics.values.sorted { $0.pod.name.precedes($1.pod.name) }.map(\.pod.uid)
  }

  mutating func startStaticPods(_ effects: inout Effects) {
    for uid in staticNames where workers[uid] == nil {
      // An earlier pod of the same name has to end first.
      guard let pod = statics[uid]?.pod,
        !workers.values.contains(where: { $0.pod.name == pod.name && $0.isGone })
      else { continue }
      var worker = PodWorker(pod)
      worker.startTime = Time(effects.now)
      scheduleSync(&worker, &effects)
      add(worker, uid)
      showMirror(of: uid, &effects)
    }
  }

  /// Looks at its folder anew: what is no longer there ends, what is new begins.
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
    // A static pod that comes back while its old containers still end has to wait for them.
    let isWaiting = staticNames.contains { workers[$0]?.isGone ?? true }
    if isWaiting { effects.wake(component, .manifests, after: .seconds(1)) }
  }

  /// Creates the object that stands for a static pod.
  private mutating func showMirror(of uid: String, isRetry: Bool = false, _ effects: inout Effects)
  {
    guard let pod = statics[uid]?.pod else { return }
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

  /// Asks for the end of mirrors without a file, until the API server has heard it: it may be the one that is restarted
  /// (`deleteOrphanedMirrorPods`).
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

  /// A mirror without a file is gone: that of the new file takes its place.
  mutating func forget(orphan pod: Metadata, _ effects: inout Effects) {
    orphans.removeAll { $0.uid == pod.uid }
    showMissingMirrors(&effects)
  }

  /// Creates the mirrors that are not there: the API server may have been away. A node that was deleted gets none.
  mutating func showMissingMirrors(isRetry: Bool = false, _ effects: inout Effects) {
    guard reports.node != nil else { return }
    for uid in staticNames where statics[uid]?.shown == nil && workers[uid] != nil {
      showMirror(of: uid, isRetry: isRetry, &effects)
    }
  }

  /// The watch tells of a mirror pod: one that is deleted is made anew, the pod itself runs on.
  mutating func receiveMirror(
    _ pod: Object<Pod>, _ type: WatchEventType, _ effects: inout Effects
  ) {
    let uid = pod.runtimeUID
    guard let known = statics[uid] else { return }
    if type == .deleted {
      orphans.removeAll { $0.uid == pod.uid }
      guard known.shown?.uid == pod.uid else { return }
      statics[uid]?.shown = nil
      return showMissingMirrors(&effects)
    }
    let isNew = known.shown?.uid != pod.uid
    statics[uid]?.shown = pod.metadata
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
