import Resources
import Simulation
import Store
import Tree

/// The kubelets of all nodes, each found by its node's name.
package struct Kubelets: Sendable {
  /// Each behind one reference: the first change after a copy of the world copies a page of these.
  private var all = PagedArray<Shared<Kubelet>>()
  private var places = PagedDictionary<TextKey, Int>()

  package init() {}

  package subscript(node: String) -> Kubelet? { places[TextKey(node)].map { all[$0].wrappedValue } }
  package var names: [String] { all.map(\.wrappedValue.node) }

  /// Reads a pod's worker without a copy of its kubelet.
  package func worker(_ uid: String, on node: String) -> PodWorker? {
    guard let place = places[TextKey(node)] else { return nil }
    return all[place].wrappedValue.workers[uid]
  }

  package func podChangeCount(on node: String) -> Int {
    guard let place = places[TextKey(node)] else { return 0 }
    return all[place].wrappedValue.podChangeCount
  }

  package mutating func add(_ kubelet: Kubelet) {
    places[TextKey(kubelet.node)] = all.count
    all.append(Shared(wrappedValue: kubelet))
  }

  package mutating func receive(
    _ response: Response, _ ticket: Ticket, node: String, _ effects: inout Effects
  ) {
    guard let place = places[TextKey(node)] else { return }
    all[place].wrappedValue.receive(response, ticket, &effects)
  }

  package mutating func receive(_ notice: WatchEvent, node: String, _ effects: inout Effects) {
    guard let place = places[TextKey(node)] else { return }
    all[place].wrappedValue.receive(notice, &effects)
  }

  package mutating func wake(
    _ wake: TimerReason, node: String, _ registry: ImageRegistry, _ effects: inout Effects
  ) {
    guard let place = places[TextKey(node)] else { return }
    all[place].wrappedValue.wake(wake, registry, &effects)
  }

  /// containerd of a node stops or starts; its containers go on without it.
  package mutating func setRuntime(of node: String, isDown: Bool, delay: Milliseconds) {
    guard let place = places[TextKey(node)] else { return }
    all[place].wrappedValue.reports.isRuntimeDown = isDown
    all[place].wrappedValue.reports.runtimeDelay = delay
    all[place].wrappedValue.reports.isStale = true
  }

  package mutating func setNetwork(of node: String, isDown: Bool, cniError: String?) {
    change(node) { kubelet in
      kubelet.reports.isNetworkDown = isDown
      kubelet.reports.cniError = cniError
      kubelet.reports.isStale = true
    }
  }

  package mutating func change(_ node: String, _ work: (inout Kubelet) -> Void) {
    guard let place = places[TextKey(node)] else { return }
    work(&all[place].wrappedValue)
  }

  package mutating func changeWorker(_ uid: String, node: String, _ work: (inout PodWorker) -> Void)
  {
    guard let place = places[TextKey(node)] else { return }
    all[place].wrappedValue.withWorker(uid) { _, worker in work(&worker) }
  }

  package mutating func changeContainer(
    at place: ProcessContext.Place, _ work: (inout ContainerWorker) -> Void
  ) {
    guard case .container(let node, let pod, let name) = place else { return }
    changeWorker(pod, node: node) { worker in
      if let spot = worker.spot(of: name) { work(&worker[spot]) }
    }
  }

  /// A kubelet starts as the program that its machine has by now.
  package mutating func setRelease(_ release: Release, node: String) {
    guard let place = places[TextKey(node)],
      let machine = all[place].wrappedValue.reports.machine,
      machine.body.status.nodeInfo.kubeletVersion != release.text
    else { return }
    all[place].wrappedValue.reports.run(release)
  }

  /// The pods that a kubelet's folder holds by now; one that was there before keeps its mirror.
  package mutating func setStatics(_ pods: [Object<Pod>], node: String) {
    guard let place = places[TextKey(node)] else { return }
    let old = all[place].wrappedValue.statics
    all[place].wrappedValue.statics = [:]
    for pod in pods {
      all[place].wrappedValue.statics[pod.uid] = old[pod.uid] ?? StaticPod(pod: pod)
    }
    let kept = all[place].wrappedValue.statics
    let gone = old.values.filter { kept[$0.pod.uid] == nil }.compactMap(\.shown)
    all[place].wrappedValue.orphans += gone.sorted { $0.name.precedes($1.name) }
  }

  /// The sandboxes of a node go, with all that is in them; its kubelet knows of no pod any more.
  package mutating func clear(node: String, _ effects: inout Effects) {
    guard let place = places[TextKey(node)] else { return }
    for uid in all[place].wrappedValue.workers.values.map(\.uid) {
      all[place].wrappedValue.withWorker(uid) { $0.forget(&$1, &effects) }
    }
  }

  /// Handles a runtime event while the node's kubelet is down.
  package mutating func miss(_ wake: TimerReason, node: String, _ effects: inout Effects) {
    guard let place = places[TextKey(node)] else { return }
    all[place].wrappedValue.miss(wake, &effects)
  }
}
