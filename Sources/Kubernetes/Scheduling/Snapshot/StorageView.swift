import ClusterAPI
import Resources
import Simulation
import Tree

/// The fields of claims, volumes and storage classes that the scheduler reads.
struct StorageView: Sendable {
  struct Claim: Sendable {
    var key = ObjectKey("", "")
    var uid: String = ""
    var volumeMode: String = ""
    var phase = ""
    var volumeName = ""
    var storageClass: String?
    var isBeingDeleted = false
    var isBound = false
    var accessModes: [String] = []
    var requested = Quantity.zero
    var selectedNode: String?
    var matcher: Selector?
  }

  struct Volume: Sendable {
    var nodeTerms: [NodeTerm]?
    var zones: [(key: String, values: [String])] = []
    var storageClass = ""
    var claim: ObjectKey?
    var capacity = Quantity.zero
    var accessModes: [String] = []
    var phase = ""
    var labels = StringMap()
    var driver = ""
    var volumeMode: String = ""
    /// The UID in `claimRef`; empty if the reference has only a name.
    var claimUID: String = ""

    func isReachable(from node: Object<Node>) -> Bool {
      nodeTerms.map { $0.contains { $0.matches(node) } } ?? true
    }
  }

  struct Class: Sendable {
    var waitsForConsumer = false
    var provisioner = ""
    var topologies: [NodeTerm] = []
  }

  private(set) var claims = PagedDictionary<ObjectKey, Claim>()
  private var volumes = PagedDictionary<String, Volume>()
  private var classes: [String: Class] = [:]
  /// Names of volumes in byte order.
  private(set) var volumeNames: [String] = []

  func volume(_ name: String) -> Volume? { volumes[name] }
  func storageClass(_ name: String) -> Class? { classes[name] }

  /// The volume whose `claimRef` names a claim that is not bound yet.
  func reservedVolume(for claim: Claim) -> Volume? {
    volumeNames.lazy.compactMap { volumes[$0] }.first {
      $0.claim == claim.key && ($0.claimUID.isEmpty || $0.claimUID == claim.uid)
    }
  }

  mutating func assume(node: String?, for claim: ObjectKey) { claims[claim]?.selectedNode = node }
  mutating func assume(claim: ObjectKey?, for volume: String) { volumes[volume]?.claim = claim }

  mutating func setClaim(_ key: ObjectKey, _ record: (any Record)?) {
    claims[key] = record.map(Claim.init)
  }

  mutating func setVolume(_ name: String, _ record: (any Record)?) {
    volumes[name] = record.map(Volume.init)
    if let index = volumeNames.firstIndex(where: { !$0.precedes(name) }) {
      if volumeNames[index] == name {
        if record == nil { volumeNames.remove(at: index) }
      } else if record != nil {
        volumeNames.insert(name, at: index)
      }
    } else if record != nil {
      volumeNames.append(name)
    }
  }

  mutating func setClass(_ name: String, _ record: (any Record)?) {
    classes[name] = record.map(Class.init)
  }
}

extension StorageView.Claim {
  init(_ record: any Record) {
    let tree = record.tree
    let spec = tree["spec"]
    key = record.key
    uid = record.uid
    volumeMode = spec?["volumeMode"]?.string ?? "Filesystem"
    phase = tree[["status", "phase"]]?.string ?? ""
    volumeName = spec?["volumeName"]?.string ?? ""
    storageClass = spec?["storageClassName"]?.string
    isBeingDeleted = record.metadata.isBeingDeleted
    let annotations = record.metadata.annotations
    isBound =
      !volumeName.isEmpty && annotations["pv.kubernetes.io/bind-completed"] != nil
      || phase == "Bound"
    accessModes = (spec?["accessModes"]?.array ?? []).compactMap(\.string)
    if let amount = spec?[["resources", "requests", "storage"]] {
      requested = (try? Quantity(tree: amount)) ?? .zero
    }
    selectedNode = annotations["volume.kubernetes.io/selected-node"]
    if let selector = spec?["selector"] {
      matcher = Selector(try? LabelSelector(tree: selector))
    }
  }
}

extension StorageView.Volume {
  init(_ record: any Record) {
    let tree = record.tree
    let spec = tree["spec"]
    if let terms = spec?[["nodeAffinity", "required", "nodeSelectorTerms"]]?.array {
      nodeTerms = terms.compactMap { try? NodeSelectorTerm(tree: $0) }.map(NodeTerm.init)
    }
    labels = record.metadata.labels
    for label in labels where VolumeZone.labels.contains(label.key) {
      let values = label.value.split(separator: "__").map(String.init)
      zones.append((label.key, values))
    }
    storageClass = spec?["storageClassName"]?.string ?? ""
    if let name = spec?[["claimRef", "name"]]?.string {
      claim = ObjectKey(spec?[["claimRef", "namespace"]]?.string ?? "", name)
      claimUID = spec?[["claimRef", "uid"]]?.string ?? ""
    }
    if let amount = spec?[["capacity", "storage"]] {
      capacity = (try? Quantity(tree: amount)) ?? .zero
    }
    accessModes = (spec?["accessModes"]?.array ?? []).compactMap(\.string)
    phase = tree[["status", "phase"]]?.string ?? ""
    volumeMode = spec?["volumeMode"]?.string ?? "Filesystem"
    driver = spec?[["csi", "driver"]]?.string ?? ""
  }
}

extension StorageView.Class {
  init(_ record: any Record) {
    let tree = record.tree
    waitsForConsumer = tree["volumeBindingMode"]?.string == "WaitForFirstConsumer"
    provisioner = tree["provisioner"]?.string ?? ""
    for topology in tree["allowedTopologies"]?.array ?? [] {
      var term = NodeSelectorTerm()
      for expression in topology["matchLabelExpressions"]?.array ?? [] {
        var requirement = NodeSelectorRequirement()
        requirement.key = expression["key"]?.string ?? ""
        requirement.operator = "In"
        requirement.values = (expression["values"]?.array ?? []).compactMap(\.string)
        term.matchExpressions.append(requirement)
      }
      topologies.append(NodeTerm(term))
    }
  }
}
