import Cluster
import Console
import Resources
import Tree

/// The top-level API objects and running Docker containers in a world, and which objects are ready.
/// The guards compare inventories from before and after a task.
package struct Inventory: Sendable {
  /// Kinds that the cluster maintains by itself.
  private static let generated: Set<String> = [
    "events", "leases", "endpoints", "endpointslices", "controllerrevisions", "csinodes",
    "ipaddresses",
  ]

  /// The objects by reference, except those that a controller created.
  package private(set) var objects: [String: any Record] = [:]
  /// The references of ready nodes, pods, workloads and Services.
  private(set) var ready: Set<String> = []
  /// The image of each running Docker container, by `HOST:container/NAME`.
  package private(set) var containers: [String: String] = [:]

  package init(_ console: Console) {
    let api = console.world.api
    for kind in api.types.indices where !Self.generated.contains(api.type(kind).resource.plural) {
      for record in api.store.tables[kind].sorted() where !record.isBeingDeleted {
        // A static pod belongs to its node.
        guard record.ownerReferences.allSatisfy({ $0.kind == "Node" }),
          !record.hasGeneratedName
        else { continue }
        objects[record.reference] = record
        if Self.isReady(record) { ready.insert(record.reference) }
      }
    }
    for slice in console.records(ofKind: "endpointslices")
    where slice.tree.list("endpoints").contains(where: { $0[["conditions", "ready"]] != false }) {
      ready.insert(
        "\(slice.namespace):service/\(slice.metadata.labels["kubernetes.io/service-name"] ?? "")")
    }
    for engine in console.world.docker.engines {
      for container in engine.containers where container.isRunning {
        containers["\(engine.host):container/\(container.name)"] = container.imageID
      }
    }
  }

  /// The references of the objects that the learner may delete only if the task asks for it. Jobs,
  /// certificate requests, RBAC objects and pods that are not running and ready are unprotected.
  package var protected: [String] {
    objects.filter { reference, record in
      !["batch/Job", "certificates.k8s.io/CertificateSigningRequest"].contains(
        "\(record.resource.group)/\(record.resource.kind)")
        && record.resource.group != "rbac.authorization.k8s.io"
        && (!(record is Object<Pod>)
          || ready.contains(reference) && record.tree[["status", "phase"]] == "Running")
    }.keys.sorted()
  }

  /// The roles of the objects that are new since an earlier state.
  package func newRoles(since earlier: Inventory) -> Set<Value> {
    Set(objects.filter { earlier.objects[$0.key]?.uid != $0.value.uid }.values.map { $0.role })
  }

  /// True if an object has the same desired state in both.
  package func hasSame(_ reference: String, as other: Inventory) -> Bool {
    guard let first = objects[reference], let second = other.objects[reference] else {
      return false
    }
    return first === second || first.desiredState == second.desiredState
  }

  private static func isReady(_ record: any Record) -> Bool {
    if let pod = record as? Object<Pod> { return pod.isReady || pod.status.phase == "Succeeded" }
    if let node = record as? Object<Node> {
      return node.status.conditions.contains { $0.type == "Ready" && $0.status == "True" }
    }
    if let deployment = record as? Object<Deployment> {
      return deployment.body.status.readyReplicas > 0
    }
    if let daemonSet = record as? Object<DaemonSet> { return daemonSet.body.status.numberReady > 0 }
    switch record.resource.plural {
    case "statefulsets", "replicasets", "replicationcontrollers":
      return record.tree[["status", "readyReplicas"]]?.int ?? 0 > 0
    default: return false
    }
  }
}

extension Record {
  /// The name by which a check refers to it, such as `dev:pod/web`.
  package var reference: String {
    (namespace.isEmpty ? "" : namespace + ":") + resource.singular + "/" + name
  }

  /// True if the name came from `generateName`. False for a renamed copy that kept that field.
  var hasGeneratedName: Bool {
    !metadata.generateName.isEmpty && name.hasPrefix(metadata.generateName)
  }

  var hasPrivilegedContainer: Bool {
    guard let spec = podSpecPath.flatMap({ tree[$0] }) else { return false }
    return ["initContainers", "containers"].flatMap(spec.list(_:)).contains {
      $0[["securityContext", "privileged"]] == true
    }
  }

  /// A key that an object shares with a replacement under another name: its resource, with its
  /// selector or labels.
  package var role: Value {
    let spec: Value? = tree["spec"]
    let labels: Value =
      ["pods", "nodes", "namespaces"].contains(resource.plural) ? metadata.labels.tree : .null
    return [.string(resource.plural), spec?["selector"] ?? spec?["podSelector"] ?? labels]
  }
}

extension Console {
  /// The objects of a kind in all namespaces.
  package func records(ofKind kind: String) -> [any Record] {
    records(ObjectSelection(kind: kind, namespace: "*", selector: "")) ?? []
  }
}
