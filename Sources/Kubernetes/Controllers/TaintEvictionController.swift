import Messages
import Resources
import Simulation
import Store
import Tree

/// Evicts pods that do not tolerate their node's NoExecute taints, or whose `tolerationSeconds` has
/// expired.
///
/// As in `pkg/controller/tainteviction`, that period starts when the controller sees the taint.
package struct TaintEvictionController: Sendable {
  private var podsByNode = PagedDictionary<TextKey, [ObjectKey]>()
  /// False until any node has had a taint. Until then, pod events skip the node lookup.
  var hasSeenTaint = false
  /// When each pod's `tolerationSeconds` countdown started.
  private var countdownStarts = PagedDictionary<ObjectKey, Instant>()

  package init() {}

  mutating func observe(_ old: Object<Pod>?, _ new: Object<Pod>?) {
    if let old, let new, old.body.sharedSpec.isIdentical(to: new.body.sharedSpec) { return }
    let before = old?.spec.nodeName ?? ""
    let after = new?.spec.nodeName ?? ""
    if new == nil, let old, !countdownStarts.isEmpty { countdownStarts[old.key] = nil }
    guard before != after || new == nil else { return }
    if !before.isEmpty, let old { podsByNode[TextKey(before)]?.removeAll { $0 == old.key } }
    if !after.isEmpty, let new { podsByNode[TextKey(after), default: []].append(new.key) }
  }

  func pods(on node: String, _ cache: ClusterCache) -> [ObjectKey] {
    podsByNode[TextKey(node)] ?? []
  }

  /// True if the pod's node has a NoExecute taint.
  func isOnNoExecuteNode(_ pod: Object<Pod>, _ cache: ClusterCache) -> Bool {
    guard hasSeenTaint, !pod.spec.nodeName.isEmpty,
      let node = cache.get(Node.self, ObjectKey("", pod.spec.nodeName))
    else { return false }
    return node.spec.taints.contains { $0.effect == "NoExecute" }
  }

  mutating func reconcile(_ context: inout Reconciliation) {
    guard let pod = context.cache.get(Pod.self, context.key), !pod.metadata.isBeingDeleted,
      let node = context.cache.get(Node.self, ObjectKey("", pod.spec.nodeName))
    else { return }
    let taints = node.spec.taints.filter { $0.effect == "NoExecute" }
    let tolerations = taints.map { taint in pod.spec.tolerations.first { $0.tolerates(taint) } }
    if let index = tolerations.firstIndex(where: { $0 == nil }) {
      evict(pod, &context)
      return context.because(
        Text(
          "The pod does not tolerate the taint \(taints[index].text).",
          "该 Pod 不容忍污点 \(taints[index].text)。"))
    }
    guard let seconds = tolerations.compactMap({ $0?.tolerationSeconds }).min() else {
      return cancelEviction(pod, &context)
    }
    let since = countdownStarts[context.key] ?? context.now
    countdownStarts[context.key] = since
    // The cap keeps the conversion from seconds from overflowing.
    let remaining = since + .seconds(max(0, min(seconds, 1 << 40))) - context.now
    guard remaining <= .zero else { return context.requeue(after: remaining) }
    evict(pod, &context)
    let taint: Taint = taints[tolerations.firstIndex { $0?.tolerationSeconds == seconds } ?? 0]
    context.because(
      Text(
        "The pod's toleration of \(taint.text) ran out after \(seconds) seconds.",
        "该 Pod 对 \(taint.text) 的容忍时间（\(seconds) 秒）已到。"))
  }

  private mutating func cancelEviction(_ pod: Object<Pod>, _ context: inout Reconciliation) {
    guard countdownStarts[context.key] != nil else { return }
    countdownStarts[context.key] = nil
    context.event(
      withoutUID(pod), "TaintManagerEviction", "Cancelling deletion of Pod \(pod.key.text)")
  }

  /// The pod as the subject of an event. Upstream's events omit the UID, so `kubectl describe` does
  /// not show them.
  private func withoutUID(_ pod: Object<Pod>) -> Object<Pod> {
    Object(Metadata(name: pod.name, namespace: pod.namespace), pod.body)
  }

  private mutating func evict(_ pod: Object<Pod>, _ context: inout Reconciliation) {
    countdownStarts[context.key] = nil
    context.event(
      withoutUID(pod), "TaintManagerEviction", "Marking for deletion Pod \(pod.key.text)")
    var target = PodCondition(
      type: "DisruptionTarget", status: "True", reason: "DeletionByTaintManager",
      message: "Taint manager: deleting due to NoExecute taint")
    target.lastTransitionTime = Time(context.now)
    var body = pod.body
    body.status.set(target, at: Time(context.now))
    context.update(Object(pod.metadata, body), subresource: "status")
    context.delete(pod, kind: Catalog.pods)
    context.noteAction(
      "\(pod.name) has no toleration left for the NoExecute taint on \(pod.spec.nodeName).",
      "\(pod.name) 对 \(pod.spec.nodeName) 的 NoExecute 污点没有容忍度，或容忍时间已到。")
  }
}
