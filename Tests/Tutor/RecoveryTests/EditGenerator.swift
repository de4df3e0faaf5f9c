import Cluster
import Simulation

/// Draws edits and deletions of the objects that controllers maintain. Any subset is a valid script too.
struct EditGenerator {
  /// Objects that controllers create or depend on. A selector stands for generated names.
  private static let dependents = [
    "rs -l part=app", "pod -l part=app", "pod -l part=daemon", "pod set-0", "pod -l part=job",
    "controllerrevision -l part=set", "controllerrevision -l part=daemon", "pvc data-set-0",
    "pvc user-b",
    "pv $(kubectl get pvc data-set-0 -o jsonpath={.spec.volumeName})", "endpoints app",
    "endpointslice -l kubernetes.io/service-name=app",
    "endpointslice -l kubernetes.io/service-name=manual",
    "sa default", "cm kube-root-ca.crt", "deploy site", "svc site", "cm site", "deploy edge-nginx",
    "svc edge-nginx", "pod -l part=old", "storageclass",
  ]

  /// Edits of one kind's own fields, each as a target and a merge patch.
  private static let patches = [
    ("pv kept", "spec: {claimRef: null}"), ("pv scratch", "spec: {claimRef: null}"),
    ("pv kept", "spec: {claimRef: {uid: null}}"),
    ("pv kept", "spec: {claimRef: {namespace: edits, name: third, uid: null}}"),
    ("pv kept", "spec: {persistentVolumeReclaimPolicy: Delete}"),
    ("pv scratch", "spec: {capacity: {storage: 2Gi}}"), ("pvc third", "spec: {volumeName: kept}"),
    ("endpointslice -l kubernetes.io/service-name=app", "endpoints: []"),
    ("endpointslice -l kubernetes.io/service-name=app", "ports: [{port: 81}]"),
    ("endpointslice -l kubernetes.io/service-name=manual", "endpoints: []"),
    ("endpoints app", "subsets: []"), ("svc app", "spec: {selector: null}"),
    ("svc manual", "spec: {selector: {part: set}}"), ("rs -l part=app", "spec: {replicas: 3}"),
    ("rs -l part=app", "spec: {template: {spec: {hostname: edited}}}"),
    ("ds daemon", "spec: {minReadySeconds: 100000}"),
    ("ds daemon", "spec: {updateStrategy: {type: OnDelete}}"),
    ("ds daemon", "spec: {template: {spec: {hostname: edited}}}"),
    ("sts set", "spec: {replicas: 2}"),
    ("deploy app", "spec: {paused: true, replicas: 1}"), ("job job", "spec: {suspend: true}"),
    ("pod -l part=daemon", "metadata: {labels: {controller-revision-hash: old}}"),
    ("pod set-0", "metadata: {labels: {controller-revision-hash: old}}"),
    ("cm kube-root-ca.crt", "data: {ca.crt: x}"), ("cm site", "data: {index.html: x}"),
    ("secret robot", "data: null"), ("clusterrole whole", "rules: []"),
    ("quota counts", "spec: {hard: {pods: 3}}"),
  ]

  /// Parts of the names of related objects.
  private static let topics = [
    ["pv", "persistentvolume", "user"], ["kept", "first", "third"], ["set", "storageclass"],
    ["app"], ["daemon", "apart"], ["job", "old"],
    ["manual"], ["site", "edge"], ["robot", "role", "counts"],
  ]

  private let objects: EditedObjects
  private let world: World
  private var random: Random
  private var lines: [String] = []
  /// Edits interact when they hit related objects, so most of them go here.
  private var topic: [String] = []

  static func script(seed: Int, _ objects: EditedObjects, in world: World) -> [String] {
    var generator = EditGenerator(
      objects: objects, world: world, random: Random(seed: UInt64(seed)))
    generator.topic = generator.pick(topics)
    for _ in 0..<12 { generator.addStep() }
    return generator.lines
  }

  private mutating func pick<Item>(_ items: [Item]) -> Item { items[random.below(items.count)] }

  private mutating func pick<Item>(_ items: [Item], name: (Item) -> String) -> Item {
    let related = items.filter { topic.contains(where: name($0).contains) }
    return pick(related.isEmpty || random.below(3) == 0 ? items : related)
  }

  private mutating func addStep() {
    switch random.below(12) {
    case 0: lines.append("sleep \(pick([2, 20, 60]))")
    case 1: lines.append(pick(objects.all, name: \.name).line)
    case 2: addRecreation()
    case 3 where topic.contains("site"):
      // The operator does not start without its definition.
      let deletion = Self.forcedDeletion(of: "crd websites.kubestep.example")
      lines.append("\(deletion); kubectl apply -f \(EditedObjects.operatorURL)")
      lines += objects.all.filter { $0.name == "website/site" }.map(\.line)
    case 3: lines.append(nodeEdit())
    case 4 where !world.isManaged:
      // The controller sees both edits at once.
      let component = pick(["kube-controller-manager", "kube-scheduler"])
      let process = component + (world.controlPlaneNodes.first.map { "@" + $0 } ?? "")
      lines += ["hang " + process, edit(), edit(), "start " + process]
    case 5, 6:
      let (target, patch) = pick(Self.patches, name: \.0)
      lines.append(Self.patch(target, patch))
    default: lines.append(edit())
    }
  }

  private mutating func target() -> String {
    pick(objects.all.map(\.name) + Self.dependents, name: \.self)
  }

  /// An edit that any object allows.
  private mutating func edit() -> String {
    let target = target()
    let cascade = pick(["background", "foreground", "orphan"])
    return pick([
      "kubectl delete \(target) --wait=false",
      "kubectl delete \(target) --wait=false --cascade=\(cascade)",
      Self.forcedDeletion(of: target), Self.patch(target, "metadata: {finalizers: null}"),
      Self.patch(target, "metadata: {finalizers: [example.com/hold]}"),
      Self.patch(target, "metadata: {ownerReferences: null}"),
      Self.patch(target, "metadata: {labels: null}"),
      Self.patch(target, "metadata: {annotations: null}"),
      Self.patch(target, "status: null") + " --subresource=status",
    ])
  }

  /// Saves an object, deletes it, and creates it again with its old status, owners and references.
  private mutating func addRecreation() {
    let target = target()
    let file = "/tmp/saved-\(lines.count).yaml"
    lines += [
      "kubectl get \(target) -o yaml > \(file)", Self.forcedDeletion(of: target),
      "kubectl create -f " + file,
    ]
  }

  private mutating func nodeEdit() -> String {
    let node = pick(world.kubelets.names)
    return pick([
      "kubectl label node \(node) --overwrite topology.kubernetes.io/zone=edited",
      "kubectl taint node \(node) --overwrite node.kubernetes.io/unreachable:NoExecute",
      "kubectl label node \(node) kubernetes.io/os-",
      // A kubelet registers its node only when it starts (`registerWithAPIServer`).
      "kubectl delete node \(node); sleep \(pick([1, 60])); ssh \(node) sudo systemctl restart kubelet",
      "kubectl cordon " + node, "kubectl uncordon " + node,
      "kubectl delete lease -n kube-node-lease " + node,
      "kubectl delete pod -n kube-system --wait=false -l tier=control-plane",
      Self.patch("node " + node, "status: {conditions: null}") + " --subresource=status",
    ])
  }

  static func patch(_ target: String, _ patch: String) -> String {
    "kubectl patch $(kubectl get \(target) -o name) --type=merge -p '\(patch)'"
  }

  private static func forcedDeletion(of target: String) -> String {
    "names=$(kubectl get \(target) -o name); kubectl delete $names --wait=false; "
      + "kubectl patch $names --type=merge -p 'metadata: {finalizers: null}'"
  }
}
