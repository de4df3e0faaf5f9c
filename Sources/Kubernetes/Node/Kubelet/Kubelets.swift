import Resources
import Simulation
import Store
import Tree

/// The kubelets of all nodes, each found by its node's name.
package struct Kubelets: Sendable {
  /// Each kubelet is boxed, because the first change after the world is copied duplicates a whole
  /// page of this array.
  private var all = PagedArray<Shared<Kubelet>>()
  private var indexByNode = PagedDictionary<TextKey, Int>()

  package init() {}

  package subscript(node: String) -> Kubelet? {
    indexByNode[TextKey(node)].map { all[$0].wrappedValue }
  }
  package var names: [String] { all.map(\.wrappedValue.node) }

  /// Reads a pod's worker without a copy of its kubelet.
  package func worker(_ uid: String, on node: String) -> PodWorker? {
    guard let index = indexByNode[TextKey(node)] else { return nil }
    return all[index].wrappedValue.workers[uid]
  }

  package func podChangeCount(on node: String) -> Int {
    guard let index = indexByNode[TextKey(node)] else { return 0 }
    return all[index].wrappedValue.podChangeCount
  }

  package mutating func add(_ kubelet: Kubelet) {
    indexByNode[TextKey(kubelet.node)] = all.count
    all.append(Shared(wrappedValue: kubelet))
  }

  package mutating func receive(
    _ response: Response, _ ticket: Ticket, node: String, _ effects: inout Effects
  ) {
    guard let index = indexByNode[TextKey(node)] else { return }
    all[index].wrappedValue.receive(response, ticket, &effects)
  }

  package mutating func receive(_ notice: WatchEvent, node: String, _ effects: inout Effects) {
    guard let index = indexByNode[TextKey(node)] else { return }
    all[index].wrappedValue.receive(notice, &effects)
  }

  package mutating func wake(
    _ wake: TimerReason, node: String, _ registry: ImageRegistry,
    _ effects: inout Effects
  ) {
    guard let index = indexByNode[TextKey(node)] else { return }
    all[index].wrappedValue.wake(wake, registry, &effects)
  }

  /// Records that a node's containerd has stopped or started. Its containers keep running.
  package mutating func setRuntime(of node: String, isDown: Bool, delay: Milliseconds) {
    guard let index = indexByNode[TextKey(node)] else { return }
    all[index].wrappedValue.reports.isRuntimeDown = isDown
    all[index].wrappedValue.reports.runtimeDelay = delay
    all[index].wrappedValue.reports.isStale = true
  }

  package mutating func setNetwork(of node: String, isDown: Bool, cniError: String?) {
    change(node) { kubelet in
      kubelet.reports.isNetworkDown = isDown
      kubelet.reports.cniError = cniError
      kubelet.reports.isStale = true
    }
  }

  package mutating func change(_ node: String, _ work: (inout Kubelet) -> Void) {
    guard let index = indexByNode[TextKey(node)] else { return }
    work(&all[index].wrappedValue)
  }

  package mutating func changeWorker(_ uid: String, node: String, _ work: (inout PodWorker) -> Void)
  {
    guard let index = indexByNode[TextKey(node)] else { return }
    all[index].wrappedValue.withWorker(uid) { _, worker in work(&worker) }
  }

  package mutating func changeContainer(
    at place: ProcessContext.Place, _ work: (inout ContainerWorker) -> Void
  ) {
    guard case .container(let node, let pod, let name) = place else { return }
    changeWorker(pod, node: node) { worker in
      if let spot = worker.spot(of: name) { work(&worker[spot]) }
    }
  }

  /// Sets the version that a kubelet reports to that of the binary now installed on its machine.
  package mutating func setRelease(_ release: Release, node: String) {
    guard let index = indexByNode[TextKey(node)],
      let machine = all[index].wrappedValue.reports.machine,
      machine.body.status.nodeInfo.kubeletVersion != release.text
    else { return }
    all[index].wrappedValue.reports.setKubeletRelease(release)
  }

  /// Replaces a node's static pods. An unchanged pod keeps its mirror, and the other mirrors become
  /// orphans.
  package mutating func setStatics(_ pods: [Object<Pod>], node: String) {
    guard let index = indexByNode[TextKey(node)] else { return }
    let old = all[index].wrappedValue.statics
    all[index].wrappedValue.statics = [:]
    for pod in pods {
      all[index].wrappedValue.statics[pod.uid] = old[pod.uid] ?? StaticPod(pod: pod)
    }
    let kept = all[index].wrappedValue.statics
    let gone = old.values.filter { kept[$0.pod.uid] == nil }.compactMap(\.mirrorMetadata)
    all[index].wrappedValue.orphans += gone.sorted { $0.name.precedes($1.name) }
  }

  /// Removes all of a node's pods, with their sandboxes and containers.
  package mutating func clear(node: String, _ effects: inout Effects) {
    guard let index = indexByNode[TextKey(node)] else { return }
    for uid in all[index].wrappedValue.workers.values.map(\.uid) {
      all[index].wrappedValue.withWorker(uid) { $0.forget(&$1, &effects) }
    }
  }

  /// Handles a runtime event while the node's kubelet is down.
  package mutating func recordExitWhileDown(
    _ wake: TimerReason, node: String, _ effects: inout Effects
  ) {
    guard let index = indexByNode[TextKey(node)] else { return }
    all[index].wrappedValue.recordExitWhileDown(wake, &effects)
  }
}
