import Resources
import Simulation
import Tree

/// The spec and placement of a DaemonSet's pods.
enum DaemonPods {
  /// Decides whether a pod should run on a node, and whether an existing one may stay
  /// (`NodeShouldRunDaemonPod`).
  static func verdict(_ set: Object<DaemonSet>, _ node: Object<Node>) -> (run: Bool, stay: Bool) {
    guard let taints = untoleratedTaints(to: set.spec.template.spec, on: node) else {
      return (false, false)
    }
    return (taints.isEmpty, !taints.contains { $0.effect == "NoExecute" })
  }

  /// The untolerated taints that keep a daemon pod off a node; nil if the pod's node name, selector
  /// or affinity excludes the node.
  static func untoleratedTaints(to spec: PodSpec, on node: Object<Node>) -> [Taint]? {
    guard ["", node.name].contains(spec.nodeName), NodeFit.fits(spec, node) else { return nil }
    let tolerations = tolerations(of: spec)
    let taints = node.spec.taints + (node.spec.unschedulable ? [unschedulable] : [])
    return taints.filter { taint in
      taint.effect != "PreferNoSchedule" && !tolerations.contains { $0.tolerates(taint) }
    }
  }

  private static let unschedulable = Taint(
    key: "node.kubernetes.io/unschedulable", effect: "NoSchedule")

  /// The template's tolerations plus those that every daemon pod gets.
  static func tolerations(of spec: PodSpec) -> [Toleration] {
    var all = spec.tolerations
    var taints = [
      ("not-ready", "NoExecute"), ("unreachable", "NoExecute"), ("disk-pressure", "NoSchedule"),
      ("memory-pressure", "NoSchedule"), ("pid-pressure", "NoSchedule"),
      ("unschedulable", "NoSchedule"),
    ]
    if spec.hostNetwork { taints.append(("network-unavailable", "NoSchedule")) }
    for (key, effect) in taints {
      let toleration = Toleration(
        key: "node.kubernetes.io/" + key, operator: "Exists", effect: effect)
      if !all.contains(where: { $0.key == toleration.key && $0.effect == effect }) {
        all.append(toleration)
      }
    }
    return all
  }

  static func pod(of set: Object<DaemonSet>, on node: String, hash: String) -> Object<Pod> {
    let template = set.spec.template
    var metadata = Metadata(
      name: "", namespace: set.namespace, labels: template.metadata.labels)
    metadata.generateName = set.name + "-"
    metadata.annotations = template.metadata.annotations
    metadata.labels[Revisions.label] = hash
    metadata.labels["pod-template-generation"] =
      set.metadata.annotations[DaemonSet.templateGeneration] ?? "1"
    metadata.ownerReferences = [set.controllerReference]
    var pod = Pod()
    pod.spec = template.spec
    pod.spec.tolerations = tolerations(of: template.spec)
    pod.spec.affinity = affinity(template.spec.affinity, node)
    return Object(metadata, pod)
  }

  /// The template's affinity, with its required node affinity replaced by a match on the node's
  /// name.
  private static func affinity(_ affinity: Affinity?, _ node: String) -> Affinity {
    var requirement = NodeSelectorRequirement()
    requirement.key = "metadata.name"
    requirement.operator = "In"
    requirement.values = [node]
    var result = affinity ?? Affinity()
    var nodes = result.nodeAffinity ?? Resources.NodeAffinity()
    var required = nodes.required ?? NodeSelector()
    if required.nodeSelectorTerms.isEmpty { required.nodeSelectorTerms = [NodeSelectorTerm()] }
    for index in required.nodeSelectorTerms.indices {
      required.nodeSelectorTerms[index].matchFields = [requirement]
      required.nodeSelectorTerms[index].matchExpressions = []
    }
    required.nodeSelectorTerms = [required.nodeSelectorTerms[0]]
    nodes.required = required
    result.nodeAffinity = nodes
    return result
  }
}
