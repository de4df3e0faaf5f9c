import Messages
import Simulation
import Tree

/// A class of storage, and the provisioner that creates its volumes.
public struct StorageClass: Kind {
  public var provisioner = ""
  public var parameters = StringMap()
  public var reclaimPolicy: String?
  public var mountOptions: [String] = []
  public var allowVolumeExpansion: Bool?
  public var volumeBindingMode: String?
  public var allowedTopologies: Value = .null
  public var rest = Fields()
  public init() {}

  public static let resource = Resource(
    "storage.k8s.io", "v1", "StorageClass", plural: "storageclasses", short: ["sc"],
    namespaced: false)

  public static let schema = Schema<StorageClass>(
    "StorageClass",
    Text(
      "A class of storage for dynamic provisioning. The annotation storageclass.kubernetes.io/is-default-class marks the default class.",
      "用于动态制备卷的存储类。注解 storageclass.kubernetes.io/is-default-class 用于标记默认类。")
  ) {
    $0.field("provisioner", \.provisioner, always: true, required: true)
    $0.field("parameters", \.parameters)
    $0.field(
      "reclaimPolicy", \.reclaimPolicy, values: ["Delete", "Retain", "Recycle"], default: "Delete")
    $0.field("mountOptions", \.mountOptions)
    $0.field("allowVolumeExpansion", \.allowVolumeExpansion)
    $0.field(
      "volumeBindingMode", \.volumeBindingMode, values: ["Immediate", "WaitForFirstConsumer"],
      default: "Immediate")
    $0.field("allowedTopologies", \.allowedTopologies, as: .list(.known("TopologySelectorTerm")))
  }

  public static let defaultAnnotation = "storageclass.kubernetes.io/is-default-class"

  public static func isDefault(_ metadata: Metadata) -> Bool {
    metadata.annotations[defaultAnnotation] == "true"
      || metadata.annotations["storageclass.beta.kubernetes.io/is-default-class"] == "true"
  }

  public static let columns: [Column<StorageClass>] = [
    Column("Name") { object, _ in
      object.metadata.name + (isDefault(object.metadata) ? " (default)" : "")
    },
    Column("Provisioner") { object, _ in object.provisioner },
    Column("ReclaimPolicy") { object, _ in object.reclaimPolicy ?? "Delete" },
    Column("VolumeBindingMode") { object, _ in object.volumeBindingMode ?? "<unset>" },
    Column("AllowVolumeExpansion") { object, _ in
      object.allowVolumeExpansion == true ? "true" : "false"
    },
    .age,
  ]

  public mutating func setDefaults(_ metadata: inout Metadata) {
    if reclaimPolicy == nil { reclaimPolicy = "Delete" }
    if volumeBindingMode == nil { volumeBindingMode = "Immediate" }
  }

  public func validate(_ metadata: Metadata, _ errors: inout FieldErrors) {
    if provisioner.isEmpty {
      errors.required("provisioner")
    } else {
      for problem in NameRules.qualifiedName(provisioner.lowercased()) {
        errors.invalid("provisioner", string: provisioner, problem)
      }
    }
    if reclaimPolicy != "" { errors.checkOneOf(reclaimPolicy, "reclaimPolicy", "Delete", "Retain") }
    errors.checkOneOf(volumeBindingMode, "volumeBindingMode", "Immediate", "WaitForFirstConsumer")
  }

  public func validateUpdate(
    from old: StorageClass, _ metadata: Metadata, _ errors: inout FieldErrors
  ) {
    if parameters != old.parameters {
      errors.forbidden("parameters", "updates to parameters are forbidden.")
    }
    if provisioner != old.provisioner {
      errors.forbidden("provisioner", "updates to provisioner are forbidden.")
    }
    if reclaimPolicy != old.reclaimPolicy {
      errors.forbidden("reclaimPolicy", "updates to reclaimPolicy are forbidden.")
    }
    if volumeBindingMode != old.volumeBindingMode {
      errors.invalid("volumeBindingMode", string: volumeBindingMode ?? "", "field is immutable")
    }
  }
}
