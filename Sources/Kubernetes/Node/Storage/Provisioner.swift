import Controllers
import Resources
import Simulation
import Tree

/// A program that creates and deletes volumes for the claims of its StorageClasses.
package struct Provisioner: Sendable {
  /// The kind of storage that a provisioner provides.
  enum Disks: Hashable, Sendable {
    /// Directories on the node that the claim's first pod is scheduled to.
    case nodeFolders
    /// Directories on the only node of a single-node cluster.
    case sharedFolders
    /// Cloud disks, which can move between the nodes of a zone.
    case cloud
  }

  static let localPath: String = "rancher.io/local-path"
  static let minikube: String = "k8s.io/minikube-hostpath"

  /// The value of `provisioner` in a StorageClass.
  package let name: String
  let disks: Disks
  /// The container that the provisioner runs in. Nil for the cloud's driver, which has no pod.
  package let place: ProcessContext.Place?
  var recorder: EventRecorder
  /// The UIDs of the claims that are being provisioned.
  var claimsInProgress: [String] = []
  var isRetryDue: Bool = false

  init?(program: String, at place: ProcessContext.Place) {
    switch program {
    case "local-path-provisioner": self.init(Self.localPath, .nodeFolders, at: place)
    case "storage-provisioner": self.init(Self.minikube, .sharedFolders, at: place)
    default: return nil
    }
  }

  init(_ name: String, _ disks: Disks, at place: ProcessContext.Place? = nil) {
    self.name = name
    self.place = place
    self.disks = disks
    recorder = EventRecorder(component: name)
  }

  /// True for the CSI driver of the cloud's disks.
  static func isCloudDriver(_ name: String, hasCloud: Bool) -> Bool {
    hasCloud && name == "pd.csi.storage.gke.io"
  }

  /// Returns the unsupported setting and the error message if the claim cannot be provisioned.
  func refusal(of claim: Object<PersistentVolumeClaim>) -> (
    field: String, value: String?, message: String
  )? {
    let modes = claim.spec.accessModes
    let access: String = modes.joined(separator: ",")
    switch disks {
    case .nodeFolders where claim.spec.volumeMode == "Block":
      return ("volumeMode", "Block", "\(name) does not support block volume provisioning")
    case .nodeFolders where claim.spec.selector != nil:
      return ("selector", nil, "claim.Spec.Selector is not supported")
    case .nodeFolders:
      if modes.contains(where: { !["ReadWriteOnce", "ReadWriteOncePod"].contains($0) }) {
        let supported: String = "ReadWriteOnce and ReadWriteOncePod (1.22+)"
        return ("accessModes", access, "NodePath only supports \(supported) access modes")
      }
      return claim.metadata.annotations[VolumeBinder.selectedNode] == nil
        ? ("volumeBindingMode", "Immediate", "configuration error, no node was specified") : nil
    case .sharedFolders: return nil
    case .cloud:
      let message: String =
        "rpc error: code = InvalidArgument desc = VolumeCapabilities is invalid: specified multi writer with mount access type"
      return modes.contains("ReadWriteMany") ? ("accessModes", access, message) : nil
    }
  }

  /// The volume for a claim.
  func volume(
    for claim: Object<PersistentVolumeClaim>, _ storageClass: Object<StorageClass>,
    on node: Object<Node>?
  ) -> Value {
    let name = "pvc-" + claim.uid
    let claimPath = claim.namespace + "_" + claim.name
    var annotations: Value = ["pv.kubernetes.io/provisioned-by": .string(self.name)]
    var spec: Value = [
      "accessModes": .array(claim.spec.accessModes.map(Value.string)),
      "capacity": ["storage": .string((claim.spec.resources.requests["storage"] ?? .zero).text)],
      "persistentVolumeReclaimPolicy": .string(storageClass.body.reclaimPolicy ?? "Delete"),
      "storageClassName": .string(storageClass.name),
      "volumeMode": .string(claim.spec.volumeMode ?? "Filesystem"),
    ]
    var reference = ObjectReference(claim)
    reference.fieldPath = ""
    spec["claimRef"] = reference.tree
    func nodeAffinity(_ label: String) -> Value {
      let value = node?.metadata.labels[label] ?? node?.name ?? ""
      return [
        "required": [
          "nodeSelectorTerms": [
            [
              "matchExpressions": [
                ["key": .string(label), "operator": "In", "values": [.string(value)]]
              ]
            ]
          ]
        ]
      ]
    }
    switch disks {
    case .nodeFolders:
      spec["hostPath"] = [
        "path": .string("/opt/local-path-provisioner/\(name)_\(claimPath)"),
        "type": "DirectoryOrCreate",
      ]
      spec["nodeAffinity"] = nodeAffinity("kubernetes.io/hostname")
      annotations["local.path.provisioner/selected-node"] = .string(node?.name ?? "")
    case .sharedFolders:
      spec["hostPath"] = [
        "path": .string("/tmp/hostpath-provisioner/\(claim.namespace)/\(claim.name)"), "type": "",
      ]
    case .cloud:
      let zone = node?.metadata.labels["topology.kubernetes.io/zone"] ?? "zone-a"
      spec["csi"] = [
        "driver": .string(self.name), "fsType": "ext4",
        "volumeHandle": .string("disks/\(zone)/\(name)"),
      ]
      if node?.metadata.labels["topology.kubernetes.io/zone"] != nil {
        spec["nodeAffinity"] = nodeAffinity("topology.kubernetes.io/zone")
      }
    }
    return [
      "apiVersion": "v1", "kind": "PersistentVolume",
      "metadata": ["name": .string(name), "annotations": annotations], "spec": spec,
    ]
  }
}
