import Messages
import Simulation
import Tree

/// A piece of cluster storage that a PersistentVolumeClaim can bind to.
public struct PersistentVolume: SpecStatusKind {
  public var spec = PersistentVolumeSpec()
  public var status = PersistentVolumeStatus()
  public var rest = Fields()
  public init() {}

  public static let resource = Resource(
    "", "v1", "PersistentVolume", plural: "persistentvolumes", short: ["pv"], namespaced: false,
    status: true)

  public static let schema = Schema<PersistentVolume>(
    "PersistentVolume",
    Text(
      "A cluster-scoped piece of storage that a PersistentVolumeClaim can bind to.",
      "集群级的存储资源，可以被 PVC 绑定。")
  ) {
    $0.field("spec", \.spec, always: true)
    $0.field("status", \.status, always: true)
  }

  /// The finalizer that delays a volume's deletion while a claim is bound to it.
  public static let finalizer = "kubernetes.io/pv-protection"

  public static let columns: [Column<PersistentVolume>] = [
    .name,
    Column("Capacity") { volume, _ in (volume.spec.capacity["storage"] ?? .zero).text },
    Column("Access Modes") { volume, _ in AccessModes.text(volume.spec.accessModes) },
    Column("Reclaim Policy") { volume, _ in volume.spec.persistentVolumeReclaimPolicy },
    Column("Status") { volume, _ in
      volume.metadata.isBeingDeleted ? "Terminating" : volume.status.phase
    },
    Column("Claim") { volume, _ in
      volume.spec.claimRef.map { $0.namespace + "/" + $0.name } ?? ""
    },
    Column("StorageClass") { volume, _ in
      volume.metadata.annotations["volume.beta.kubernetes.io/storage-class"]
        ?? volume.spec.storageClassName
    },
    Column("VolumeAttributesClass") { volume, _ in
      volume.spec.rest["volumeAttributesClassName"]?.string ?? "<unset>"
    },
    Column("Reason") { volume, _ in volume.status.reason },
    .age,
    Column("VolumeMode", wide: true) { volume, _ in volume.spec.volumeMode ?? "<unset>" },
  ]

  public mutating func setDefaults(_ metadata: inout Metadata) {
    if spec.persistentVolumeReclaimPolicy.isEmpty { spec.persistentVolumeReclaimPolicy = "Retain" }
    if spec.volumeMode == nil { spec.volumeMode = "Filesystem" }
    if status.phase.isEmpty { status.phase = "Pending" }
    if spec.hostPath.object != nil, spec.hostPath["type"] == nil { spec.hostPath["type"] = "" }
  }

  public mutating func keepStatus(of old: PersistentVolume?) {
    if let old { return status = old.status }
    status = PersistentVolumeStatus()
    status.phase = "Pending"
  }

  public mutating func prepare(_ metadata: inout Metadata, old: Object<PersistentVolume>?) {
    if old == nil, !metadata.finalizers.contains(Self.finalizer) {
      metadata.finalizers.append(Self.finalizer)
    }
  }

  public func validate(_ metadata: Metadata, _ errors: inout FieldErrors) {
    if spec.accessModes.isEmpty { errors.required("spec.accessModes") }
    AccessModes.validate(spec.accessModes, at: "spec.accessModes", &errors)
    if spec.capacity.isEmpty { errors.required("spec.capacity") }
    if spec.capacity.isEmpty || spec.capacity.names != ["storage"] {
      errors.unsupported("spec.capacity", spec.capacity.goText, ["storage"])
    }
    for (name, amount) in spec.capacity where amount < Quantity.zero || amount.isZero {
      errors.invalid("spec.capacity[\(name)]", string: amount.text, "must be greater than zero")
    }
    errors.checkOneOf(
      spec.persistentVolumeReclaimPolicy, "spec.persistentVolumeReclaimPolicy", "Delete", "Recycle",
      "Retain")
    let sources = spec.sources
    for extra in sources.dropFirst() {
      errors.forbidden("spec." + extra, "may not specify more than 1 volume type")
    }
    if sources.isEmpty { errors.required("spec", "must specify a volume type") }
    if let kind = sources.first, let source = spec.tree[kind] {
      Volume.validate(source, kind, at: "spec." + kind, &errors)
      if kind == "csi", source["volumeHandle"]?.string ?? "" == "" {
        errors.required("spec.csi.volumeHandle")
      }
    }
    if !spec.local.isNull, spec.nodeAffinity == nil {
      errors.required("spec.nodeAffinity", "Local volume requires node affinity")
    }
    errors.checkOneOf(spec.volumeMode, "spec.volumeMode", "Block", "Filesystem")
  }

  public func validateUpdate(
    from old: PersistentVolume, _ metadata: Metadata, _ errors: inout FieldErrors
  ) {
    if spec.source != old.spec.source {
      errors.forbidden(
        "spec.persistentvolumesource", "spec.persistentvolumesource is immutable after creation")
    }
    if spec.volumeMode != old.spec.volumeMode {
      errors.invalid("volumeMode", string: spec.volumeMode ?? "", "field is immutable")
    }
    if old.spec.nodeAffinity != nil, spec.nodeAffinity != old.spec.nodeAffinity {
      let shown: String = errors.shown(spec.nodeAffinity?.tree ?? .null, VolumeNodeAffinity.shape)
      errors.invalid("nodeAffinity", shown, "field is immutable")
    }
  }
}

extension NamedValues where Element == Quantity {
  /// The map as Go's `%v` shows it, without the quantities' inner parts.
  var goText: String { "map[" + map { $0.name + ":" + $0.value.text }.joined(separator: " ") + "]" }
}

/// The spec of a PersistentVolume.
public struct PersistentVolumeSpec: Modeled {
  public var capacity = NamedValues<Quantity>()
  public var hostPath: Value = .null
  public var local: Value = .null
  public var accessModes: [String] = []
  public var claimRef: ObjectReference?
  public var persistentVolumeReclaimPolicy = ""
  public var storageClassName = ""
  public var volumeMode: String?
  public var nodeAffinity: VolumeNodeAffinity?
  public var rest = Fields()
  public init() {}

  /// The type names of the other volume sources, by field name.
  private static let otherSources: KeyValuePairs = [
    "gcePersistentDisk": "GCEPersistentDiskVolumeSource",
    "awsElasticBlockStore": "AWSElasticBlockStoreVolumeSource",
    "glusterfs": "GlusterfsPersistentVolumeSource",
    "nfs": "NFSVolumeSource",
    "rbd": "RBDPersistentVolumeSource",
    "iscsi": "ISCSIPersistentVolumeSource",
    "cinder": "CinderPersistentVolumeSource",
    "cephfs": "CephFSPersistentVolumeSource",
    "fc": "FCVolumeSource",
    "flocker": "FlockerVolumeSource",
    "flexVolume": "FlexPersistentVolumeSource",
    "azureFile": "AzureFilePersistentVolumeSource",
    "vsphereVolume": "VsphereVirtualDiskVolumeSource",
    "quobyte": "QuobyteVolumeSource",
    "azureDisk": "AzureDiskVolumeSource",
    "photonPersistentDisk": "PhotonPersistentDiskVolumeSource",
    "portworxVolume": "PortworxVolumeSource",
    "scaleIO": "ScaleIOPersistentVolumeSource",
    "storageos": "StorageOSPersistentVolumeSource",
    "csi": "CSIPersistentVolumeSource",
  ]

  public static let schema = Schema<PersistentVolumeSpec>("PersistentVolumeSpec") {
    $0.field("capacity", \.capacity)
    $0.field("hostPath", \.hostPath, as: .known("HostPathVolumeSource"))
    $0.field("local", \.local, as: .known("LocalVolumeSource"))
    for (name, type) in otherSources { $0.kept(name, .known(type)) }
    $0.field("accessModes", \.accessModes)
    $0.field("claimRef", \.claimRef, merging: .atomic)
    $0.field(
      "persistentVolumeReclaimPolicy", \.persistentVolumeReclaimPolicy,
      values: ["Retain", "Delete", "Recycle"], default: "Retain")
    $0.field("storageClassName", \.storageClassName)
    $0.kept("mountOptions", .list(.string))
    $0.field("volumeMode", \.volumeMode, values: ["Filesystem", "Block"], default: "Filesystem")
    $0.field("nodeAffinity", \.nodeAffinity)
    $0.kept("volumeAttributesClassName", .string)
  }

  /// The volume source fields that are set. A valid volume has exactly one.
  var source: Fields {
    var fields = Fields()
    if !hostPath.isNull { fields["hostPath"] = hostPath }
    if !local.isNull { fields["local"] = local }
    for (name, _) in Self.otherSources { if let value = rest[name] { fields[name] = value } }
    return fields
  }
  var sources: [String] { source.names }
}

/// The nodes from which a volume can be reached.
public struct VolumeNodeAffinity: Modeled {
  public var required: NodeSelector?
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<VolumeNodeAffinity>("VolumeNodeAffinity") {
    $0.field("required", \.required)
  }
}

/// The observed state of a volume.
public struct PersistentVolumeStatus: Modeled {
  public var phase = ""
  public var message = ""
  public var reason = ""
  public var lastPhaseTransitionTime: Time?
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<PersistentVolumeStatus>("PersistentVolumeStatus") {
    $0.field("phase", \.phase)
    $0.field("message", \.message)
    $0.field("reason", \.reason)
    $0.field("lastPhaseTransitionTime", \.lastPhaseTransitionTime)
  }
}
