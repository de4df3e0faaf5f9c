import Messages
import Resources
import Simulation
import Store
import Tree

/// Evicts pods from nodes with a NoExecute taint that they do not bear, or bear only for a while.
///
/// After `pkg/controller/tainteviction`: the time that a pod is given counts from when the controller saw the taint.
package struct TaintEvictionController: Sendable {
  private var podsByNode = PagedDictionary<TextKey, [ObjectKey]>()
  /// False until a node has had a taint: so long no pod's node needs to be looked up.
  var hasSeenTaint = false
  /// The start of each pod's toleration period; before that, the pod tolerated its node.
  private var running = PagedDictionary<ObjectKey, Instant>()

  package init() {}

  mutating func observe(_ old: Object<Pod>?, _ new: Object<Pod>?) {
    if let old, let new, old.body.sharedSpec.isIdentical(to: new.body.sharedSpec) { return }
    let before = old?.spec.nodeName ?? ""
    let after = new?.spec.nodeName ?? ""
    if new == nil, let old, !running.isEmpty { running[old.key] = nil }
    guard before != after || new == nil else { return }
    if !before.isEmpty, let old { podsByNode[TextKey(before)]?.removeAll { $0 == old.key } }
    if !after.isEmpty, let new { podsByNode[TextKey(after), default: []].append(new.key) }
  }

  func podsToLookAt(on node: String, _ cache: ClusterCache) -> [ObjectKey] {
    podsByNode[TextKey(node)] ?? []
  }

  func isConcerned(_ pod: Object<Pod>, _ cache: ClusterCache) -> Bool {
    guard hasSeenTaint, !pod.spec.nodeName.isEmpty,
      let node = cache.get(Node.self, ObjectKey("", pod.spec.nodeName))
    else { return false }
    return node.spec.taints.contains { $0.effect == "NoExecute" }
  }

  mutating func reconcile(_ look: inout Reconciliation) {
    guard let pod = look.cache.get(Pod.self, look.key), !pod.metadata.isBeingDeleted,
      let node = look.cache.get(Node.self, ObjectKey("", pod.spec.nodeName))
    else { return }
    let taints = node.spec.taints.filter { $0.effect == "NoExecute" }
    let tolerations = taints.map { taint in pod.spec.tolerations.first { $0.tolerates(taint) } }
    if let index = tolerations.firstIndex(where: { $0 == nil }) {
      evict(pod, &look)
      return look.because(
        Text(
          "The pod does not tolerate the taint \(taints[index].text).",
          "该 Pod 不容忍污点 \(taints[index].text)。"))
    }
    guard let seconds = tolerations.compactMap({ $0?.tolerationSeconds }).min() else {
      return callOff(pod, &look)
    }
    let since = running[look.key] ?? look.now
    running[look.key] = since
    let left = since + .seconds(max(0, min(seconds, 1 << 40))) - look.now
    guard left <= .zero else { return look.again(after: left) }
    evict(pod, &look)
    let taint: Taint = taints[tolerations.firstIndex { $0?.tolerationSeconds == seconds } ?? 0]
    look.because(
      Text(
        "The pod's toleration of \(taint.text) ran out after \(seconds) seconds.",
        "该 Pod 对 \(taint.text) 的容忍时间（\(seconds) 秒）已到。"))
  }

  /// Cancels the eviction of a pod.
  private mutating func callOff(_ pod: Object<Pod>, _ look: inout Reconciliation) {
    guard running[look.key] != nil else { return }
    running[look.key] = nil
    look.event(
      nameless(pod), "TaintManagerEviction", "Cancelling deletion of Pod \(pod.key.text)")
  }

  /// Its events name a pod and not its UID, so that `describe` does not find them.
  private func nameless(_ pod: Object<Pod>) -> Object<Pod> {
    Object(Metadata(name: pod.name, namespace: pod.namespace), pod.body)
  }

  private mutating func evict(_ pod: Object<Pod>, _ look: inout Reconciliation) {
    running[look.key] = nil
    look.event(
      nameless(pod), "TaintManagerEviction", "Marking for deletion Pod \(pod.key.text)")
    var target = PodCondition(
      type: "DisruptionTarget", status: "True", reason: "DeletionByTaintManager",
      message: "Taint manager: deleting due to NoExecute taint")
    target.lastTransitionTime = Time(look.now)
    var body = pod.body
    body.status.set(target, at: Time(look.now))
    look.update(Object(pod.metadata, body), subresource: "status")
    look.delete(pod, kind: Catalog.pods)
    look.noteAction(
      "\(pod.name) has no toleration left for the NoExecute taint on \(pod.spec.nodeName).",
      "\(pod.name) 对 \(pod.spec.nodeName) 的 NoExecute 污点没有容忍度，或容忍时间已到。")
  }
}
