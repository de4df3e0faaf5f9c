import ClusterAPI
import Resources
import Simulation
import Tree

/// The controllers' check that a node has the labels and fields that a pod requires.
enum NodeFit {
  static func fits(_ spec: PodSpec, _ node: Object<Node>) -> Bool {
    RequiredNodeAffinity(spec).match(node)
  }

  /// The name of the node that a pod is bound to, or that its DaemonSet's node affinity pins it to.
  /// Empty if there is neither.
  static func target(of pod: Object<Pod>) -> String {
    if !pod.spec.nodeName.isEmpty { return pod.spec.nodeName }
    let terms = pod.spec.affinity?.nodeAffinity?.required?.nodeSelectorTerms ?? []
    for term in terms {
      for field in term.matchFields where field.key == "metadata.name" && field.operator == "In" {
        return field.values.first ?? ""
      }
    }
    return ""
  }
}

extension Object where K == Pod {
  /// The seconds until the pod has been ready for `minReadySeconds`: 0 once it is available, and
  /// nil while it is not ready.
  func secondsToAvailable(_ minReadySeconds: Int32, now: Int64) -> Int64? {
    guard let ready = body.status.condition("Ready"), ready.status == "True" else { return nil }
    guard minReadySeconds > 0 else { return 0 }
    guard let since = ready.lastTransitionTime else { return nil }
    return max(0, since.unixSeconds +| Int64(minReadySeconds) -| now)
  }
}
