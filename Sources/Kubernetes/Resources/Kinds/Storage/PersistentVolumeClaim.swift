import Messages
import Simulation
import Tree

/// A request for storage: it is bound to one volume, which pods then use by the claim's name.
public struct PersistentVolumeClaim: SpecStatusKind {
  public var spec = PersistentVolumeClaimSpec()
  public var status = PersistentVolumeClaimStatus()
  public var rest = Fields()
  public init() {}

  public static let resource = Resource(
    "", "v1", "PersistentVolumeClaim", plural: "persistentvolumeclaims", short: ["pvc"],
    status: true)

  public static let schema = Schema<PersistentVolumeClaim>(
    "PersistentVolumeClaim",
    Text(
      "A request for storage. It binds to one PersistentVolume, and pods refer to it by name.",
      "对存储的申领（PVC）。PVC 与一个 PV 绑定，Pod 通过名称引用 PVC。")
  ) {
    $0.field("spec", \.spec, always: true)
    $0.field("status", \.status, always: true)
  }

  /// The finalizer that delays a claim's deletion while a pod uses it.
  public static let finalizer = "kubernetes.io/pvc-protection"

  public static let columns: [Column<PersistentVolumeClaim>] = [
    .name,
    Column("Status") { claim, _ in
      claim.metadata.isBeingDeleted ? "Terminating" : claim.status.phase
    },
    Column("Volume") { claim, _ in claim.spec.volumeName },
    Column("Capacity") { claim, _ in
      claim.spec.volumeName.isEmpty ? "" : (claim.status.capacity["storage"] ?? .zero).text
    },
    Column("Access Modes") { claim, _ in
      claim.spec.volumeName.isEmpty ? "" : AccessModes.text(claim.status.accessModes)
    },
    Column("StorageClass") { claim, _ in claim.body.className(claim.metadata) },
    Column("VolumeAttributesClass") { claim, _ in
      claim.spec.rest["volumeAttributesClassName"]?.string ?? "<unset>"
    },
    .age,
    Column("VolumeMode", wide: true) { claim, _ in claim.spec.volumeMode ?? "<unset>" },
  ]

  private func className(_ metadata: Metadata) -> String {
    metadata.annotations["volume.beta.kubernetes.io/storage-class"] ?? spec.storageClassName ?? ""
  }

  public mutating func setDefaults(_ metadata: inout Metadata) {
    spec.setDefaults()
    if status.phase.isEmpty { status.phase = "Pending" }
  }

  public mutating func keepStatus(of old: PersistentVolumeClaim?) {
    if let old { return status = old.status }
    status = PersistentVolumeClaimStatus()
    status.phase = "Pending"
  }

  public mutating func prepare(
    _ metadata: inout Metadata, old: Object<PersistentVolumeClaim>?
  ) {
    if old == nil, !metadata.finalizers.contains(Self.finalizer) {
      metadata.finalizers.append(Self.finalizer)
    }
  }

  public func validate(_ metadata: Metadata, _ errors: inout FieldErrors) {
    spec.validate(at: "spec", &errors)
  }

  public func validateUpdate(
    from old: PersistentVolumeClaim, _ metadata: Metadata, _ errors: inout FieldErrors
  ) {
    // Undo the allowed changes, to see whether anything else differs.
    var allowed = spec
    allowed.resources.requests = old.spec.resources.requests
    if old.spec.volumeName.isEmpty, old.status.phase == "Pending" {
      // Binding fills in the volume.
      allowed.volumeName = old.spec.volumeName
    }
    if old.spec.storageClassName == nil { allowed.storageClassName = nil }
    if old.status.phase == "Bound" {
      allowed.rest["volumeAttributesClassName"] = old.spec.rest["volumeAttributesClassName"]
    }
    if allowed != old.spec {
      errors.forbidden(
        "spec",
        "spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims\n"
          + errors.difference("core.PersistentVolumeClaimSpec", old.spec, allowed))
      errors.note(.immutable(except: old.status.phase == "Bound" ? ["requests"] : []))
    }
    if let new = spec.resources.requests["storage"],
      let before = old.spec.resources.requests["storage"],
      new < before
    {
      if let capacity = old.status.capacity["storage"], !(new < capacity) { return }
      errors.forbidden(
        "spec.resources.requests.storage", "field can not be less than status.capacity")
      errors.note(.shrinksVolume)
    }
  }
}

/// The access modes of volumes, and their abbreviations in tables.
public enum AccessModes {
  public static let all = [
    "ReadOnlyMany", "ReadWriteMany", "ReadWriteOnce", "ReadWriteOncePod",
  ]

  /// `RWO,ROX,RWX,RWOP`, in this order.
  public static func text(_ modes: [String]) -> String {
    [
      ("ReadWriteOnce", "RWO"), ("ReadOnlyMany", "ROX"), ("ReadWriteMany", "RWX"),
      ("ReadWriteOncePod", "RWOP"),
    ].filter { modes.contains($0.0) }.map(\.1).joined(separator: ",")
  }

  static func validate(_ modes: [String], at path: String, _ errors: inout FieldErrors) {
    for mode in modes where !all.contains(mode) { errors.unsupported(path, mode, all) }
    if modes.contains("ReadWriteOncePod"), modes.count > 1 {
      errors.forbidden(path, "may not use ReadWriteOncePod with other access modes")
    }
  }
}

/// The desired state of a claim.
public struct PersistentVolumeClaimSpec: Modeled {
  public var accessModes: [String] = []
  public var selector: LabelSelector?
  public var resources = VolumeResourceRequirements()
  public var volumeName = ""
  public var storageClassName: String?
  public var volumeMode: String?
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<PersistentVolumeClaimSpec>("PersistentVolumeClaimSpec") {
    $0.field("accessModes", \.accessModes)
    $0.field("selector", \.selector)
    $0.field("resources", \.resources, always: true)
    $0.field("volumeName", \.volumeName)
    $0.field("storageClassName", \.storageClassName)
    $0.field("volumeMode", \.volumeMode, values: ["Filesystem", "Block"], default: "Filesystem")
    $0.kept("dataSource", .known("TypedLocalObjectReference"))
    $0.kept("dataSourceRef", .known("TypedObjectReference"))
    $0.kept("volumeAttributesClassName", .string)
  }

  mutating func setDefaults() { if volumeMode == nil { volumeMode = "Filesystem" } }

  func validate(at path: String, _ errors: inout FieldErrors) {
    if accessModes.isEmpty {
      errors.required(path + ".accessModes", "at least 1 access mode is required")
    }
    selector?.validate(at: path + ".selector", &errors)
    AccessModes.validate(accessModes, at: path + ".accessModes", &errors)
    if let storage = resources.requests["storage"] {
      if storage < Quantity.zero || storage.isZero {
        errors.invalid(
          path + ".resources[storage]", string: storage.text, "must be greater than zero")
      }
    } else {
      errors.required(path + ".resources[storage]")
    }
    if let storageClassName, !storageClassName.isEmpty {
      errors.check(storageClassName, path + ".storageClassName", with: NameRules.dns1123Subdomain)
    }
    errors.checkOneOf(volumeMode, path + ".volumeMode", "Block", "Filesystem")
  }
}

/// The observed state of a claim.
public struct PersistentVolumeClaimStatus: Modeled {
  public var phase = ""
  public var accessModes: [String] = []
  public var capacity = NamedValues<Quantity>()
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<PersistentVolumeClaimStatus>("PersistentVolumeClaimStatus") {
    $0.field("phase", \.phase)
    $0.field("accessModes", \.accessModes)
    $0.field("capacity", \.capacity)
    $0.kept(
      "conditions", .list(.known("PersistentVolumeClaimCondition")), merging: .byKey(["type"]))
    $0.kept("allocatedResources", .map(.quantity))
    $0.kept("allocatedResourceStatuses", .map(.string))
    $0.kept("currentVolumeAttributesClassName", .string)
    $0.kept("modifyVolumeStatus", .known("ModifyVolumeStatus"))
  }
}

/// The storage size that a claim requests.
public struct VolumeResourceRequirements: Modeled {
  public var limits = NamedValues<Quantity>()
  public var requests = NamedValues<Quantity>()
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<VolumeResourceRequirements>("VolumeResourceRequirements") {
    $0.field("limits", \.limits)
    $0.field("requests", \.requests)
  }
}
