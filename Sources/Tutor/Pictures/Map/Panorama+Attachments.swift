import Cluster
import Narration
import Resources
import Tree

// Adds *attachments* to a `Panorama`, the model of an overview in which each object is a `Thing`
// and each arrow a `Tie`. Attachments are the objects around workloads: configuration, storage,
// autoscalers, network policies and role bindings.
extension Panorama {
  private static let attachedKinds: [Int] = [
    "horizontalpodautoscalers.autoscaling", "networkpolicies.networking.k8s.io", "configmaps",
    "secrets", "persistentvolumeclaims", "persistentvolumes", "serviceaccounts",
    "rolebindings.rbac.authorization.k8s.io", "roles.rbac.authorization.k8s.io",
  ].compactMap { name in Catalog.builtIn.lastIndex { $0.resource.groupResource == name } }

  /// Returns the attachments that users created, grouped by kind.
  static func attachments(of api: APIServer) -> [[any Record]] {
    attachedKinds.map { kind in
      api.store.tables[kind].sorted { record in
        hasAttachments(record.namespace) && record.name != "kube-root-ca.crt"
          && (record.name != "default" || record.resource.kind != "ServiceAccount")
      }
    }
  }

  /// False for system namespaces and for ingress-nginx, whose pods and Service are shown but not
  /// its configuration.
  private static func hasAttachments(_ namespace: String) -> Bool {
    !isSystem(namespace) && namespace != "ingress-nginx"
  }

  mutating func addAttachments(_ records: [any Record], pods: [any Record]) {
    let index = PodIndex(records.contains { $0 is Object<NetworkPolicy> } ? pods : [])
    for record in records { add(attachment: record, index) }
    // The pods of a ReplicaSet share a template.
    var byReplicaSet: [String: [String]] = [:]
    for case let pod as Object<Pod> in pods where Self.hasAttachments(pod.namespace) {
      let set = pod.metadata.controller.flatMap { $0.kind == "ReplicaSet" ? $0.uid : nil }
      let used = set.flatMap { byReplicaSet[$0] } ?? Self.references(of: pod).map(\.id)
      if let set { byReplicaSet[set] = used }
      ties += used.map { Tie(kind: .uses, from: sceneID(of: pod), to: $0) }
    }
  }

  private mutating func add(attachment record: any Record, _ pods: PodIndex) {
    var thing = Thing(id: sceneID(of: record), kind: record.resource.kind, name: record.name)
    let version: Substring = record.name.split(separator: ".").last ?? ""
    if let release = record.releaseName { thing.name = release + " " + version }
    func tie(_ kind: Tie.Kind, to reference: Value?) {
      guard let target = reference?["kind"]?.string, let name = reference?["name"]?.string
      else { return }
      let namespace = reference?["namespace"]?.string ?? record.namespace
      guard Self.hasAttachments(namespace), target != "ServiceAccount" || name != "default"
      else { return }
      ties.append(Tie(kind: kind, from: thing.id, to: target + " " + namespace + "/" + name))
    }
    switch thing.kind {
    case "HorizontalPodAutoscaler":
      let tree = record.tree
      let minReplicas = tree["spec"]?["minReplicas"]?.int
      let maxReplicas = tree["spec"]?["maxReplicas"]?.int
      thing.state = "\(minReplicas ?? 1)–\(maxReplicas ?? 1)"
      let conditions = tree["status"]?["conditions"]?.array ?? []
      if conditions.contains(where: { $0["status"] == "False" && $0["type"] != "ScalingLimited" }) {
        thing.health = .pending
      }
      let target = tree["spec"]?["scaleTargetRef"]
      let scalable = ["Deployment", "StatefulSet", "ReplicaSet", "ReplicationController"]
      if scalable.contains(target?["kind"]?.string ?? "") { tie(.scales, to: target) }
    case "NetworkPolicy":
      guard let policy = record as? Object<NetworkPolicy> else { break }
      thing.state = policy.spec.policyTypes.joined(separator: ",")
      thing.labels = policy.spec.podSelector.text
      guard let selector = policy.spec.podSelector.requirements else { break }
      ties += pods.matching(
        selector, with: policy.spec.podSelector.matchLabels, in: policy.namespace
      )
      .map { Tie(kind: .selects, from: thing.id, to: sceneID(of: $0)) }
    case "PersistentVolumeClaim", "PersistentVolume":
      let tree = record.tree
      thing.state = tree["status"]?["phase"]?.string ?? ""
      if let volume = tree["spec"]?["volumeName"]?.string, !volume.isEmpty {
        ties.append(Tie(kind: .uses, from: thing.id, to: "PersistentVolume " + volume))
      }
    case "RoleBinding":
      let tree = record.tree
      if tree["roleRef"]?["kind"] == "Role" {
        tie(.uses, to: tree["roleRef"])
      } else {
        thing.state = "ClusterRole " + (tree["roleRef"]?["name"]?.string ?? "")
      }
      let subjects = tree["subjects"]?.array ?? []
      thing.labels = subjects.compactMap { $0["name"]?.string }.joined(separator: ",")
      for subject in subjects where subject["kind"] == "ServiceAccount" { tie(.uses, to: subject) }
    default: break
    }
    things.append(thing)
  }

  /// The ids of the ConfigMaps, Secrets, claims and the ServiceAccount that a pod requires.
  static func references(of pod: Object<Pod>) -> [(id: String, isMounted: Bool)] {
    var ids: [String] = []
    func add(_ kind: String, _ source: Value?, _ field: String = "name") {
      guard let name = source?[field]?.string, !name.isEmpty, name != "kube-root-ca.crt",
        source?["optional"] != .bool(true)
      else { return }
      let id = kind + " " + pod.namespace + "/" + name
      if !ids.contains(id) { ids.append(id) }
    }
    for volume in pod.spec.volumes.map(\.tree) {
      add("ConfigMap", volume["configMap"])
      add("Secret", volume["secret"], "secretName")
      add("PersistentVolumeClaim", volume["persistentVolumeClaim"], "claimName")
      for source in volume["projected"]?["sources"]?.array ?? [] {
        add("ConfigMap", source["configMap"])
        add("Secret", source["secret"])
      }
    }
    let mounted: Int = ids.count
    for container in pod.spec.initContainers + pod.spec.containers {
      for source in container.rest["envFrom"]?.array ?? [] {
        add("ConfigMap", source["configMapRef"])
        add("Secret", source["secretRef"])
      }
      for variable in container.env.map(\.tree) {
        add("ConfigMap", variable["valueFrom"]?["configMapKeyRef"])
        add("Secret", variable["valueFrom"]?["secretKeyRef"])
      }
    }
    let account: String = pod.spec.serviceAccountName
    if account != "default" { add("ServiceAccount", ["name": .string(account)]) }
    return ids.enumerated().map { ($0.element, $0.offset < mounted) }
  }
}
