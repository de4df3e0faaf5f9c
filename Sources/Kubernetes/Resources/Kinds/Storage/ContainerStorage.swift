import Messages
import Simulation
import Tree

/// A storage driver that follows the Container Storage Interface.
public struct CSIDriver: Kind {
  public var spec: Value = .null
  public var rest = Fields()
  public init() {}

  public static let resource = Resource(
    "storage.k8s.io", "v1", "CSIDriver", plural: "csidrivers", namespaced: false)
  public static let schema = Schema<CSIDriver>(
    "CSIDriver",
    Text(
      "Describes a Container Storage Interface (CSI) driver and the features that it supports.",
      "描述一个容器存储接口（CSI）驱动及其支持的特性。")
  ) {
    $0.field("spec", \.spec, as: .known("CSIDriverSpec"), always: true)
  }
  public static let columns: [Column<CSIDriver>] = [
    .name,
    Column("AttachRequired") { driver, _ in driver.body.flag("attachRequired", true) },
    Column("PodInfoOnMount") { driver, _ in driver.body.flag("podInfoOnMount", false) },
    Column("StorageCapacity") { driver, _ in driver.body.flag("storageCapacity", false) },
    Column("TokenRequests") { driver, _ in
      let audiences = driver.spec["tokenRequests"]?.array?.compactMap { $0["audience"]?.string }
      return audiences.map { $0.joined(separator: ",") } ?? "<unset>"
    },
    Column("RequiresRepublish") { driver, _ in driver.body.flag("requiresRepublish", false) },
    Column("Modes") { driver, _ in
      let modes = driver.spec["volumeLifecycleModes"]?.array?.compactMap(\.string) ?? []
      return modes.joined(separator: ",").orNone
    },
    .age,
  ]
  private func flag(_ name: String, _ fallback: Bool) -> String {
    spec[name]?.bool ?? fallback ? "true" : "false"
  }
  public mutating func setDefaults(_ metadata: inout Metadata) {
    if spec.isNull { spec = .emptyObject }
    let defaults: [(String, Value)] = [
      ("attachRequired", true), ("podInfoOnMount", false), ("storageCapacity", false),
      ("fsGroupPolicy", "ReadWriteOnceWithFSType"), ("volumeLifecycleModes", ["Persistent"]),
      ("requiresRepublish", false), ("seLinuxMount", false),
    ]
    for (name, value) in defaults where spec[name] == nil { spec[name] = value }
  }
}

/// The storage drivers that are installed on one node.
public struct CSINode: Kind {
  public var spec: Value = .null
  public var rest = Fields()
  public init() {}

  public static let resource = Resource(
    "storage.k8s.io", "v1", "CSINode", plural: "csinodes", namespaced: false)
  public static let schema = Schema<CSINode>(
    "CSINode",
    Text("Lists the CSI drivers installed on the node of the same name.", "记录同名节点上安装的 CSI 驱动。")
  ) {
    $0.field("spec", \.spec, as: .known("CSINodeSpec"), always: true)
  }
  public static let columns: [Column<CSINode>] = [
    .name, Column("Drivers") { node, _ in String(node.spec["drivers"]?.array?.count ?? 0) }, .age,
  ]
}

/// The available capacity of a StorageClass in one topology segment.
public struct CSIStorageCapacity: Kind {
  public var nodeTopology: LabelSelector?
  public var storageClassName = ""
  public var capacity: Quantity?
  public var maximumVolumeSize: Quantity?
  public var rest = Fields()
  public init() {}

  public static let resource = Resource(
    "storage.k8s.io", "v1", "CSIStorageCapacity", plural: "csistoragecapacities")
  public static let schema = Schema<CSIStorageCapacity>(
    "CSIStorageCapacity",
    Text(
      "The available capacity of a StorageClass in one topology segment, which the scheduler uses.",
      "某个 StorageClass 在一个拓扑段中的可用容量，供调度器使用。")
  ) {
    $0.field("nodeTopology", \.nodeTopology)
    $0.field("storageClassName", \.storageClassName, always: true, required: true)
    $0.field("capacity", \.capacity)
    $0.field("maximumVolumeSize", \.maximumVolumeSize)
  }
  public static let columns: [Column<CSIStorageCapacity>] = [
    .name, Column("StorageClassName") { object, _ in object.storageClassName },
    Column("Capacity") { object, _ in object.capacity?.text ?? "<unset>" },
  ]
}

/// A request to attach a volume to a node, and whether it is attached.
public struct VolumeAttachment: Kind {
  public var spec: Value = .null
  public var status: Value = .null
  public var rest = Fields()
  public init() {}

  public static let resource = Resource(
    "storage.k8s.io", "v1", "VolumeAttachment", plural: "volumeattachments", namespaced: false,
    status: true)
  public static let schema = Schema<VolumeAttachment>(
    "VolumeAttachment",
    Text(
      "A request to attach a volume to a node. Deleting it detaches the volume.",
      "把卷挂接到节点的请求。删除该对象会解除挂接。")
  ) {
    $0.field("spec", \.spec, as: .known("VolumeAttachmentSpec"), always: true)
    $0.field("status", \.status, as: .known("VolumeAttachmentStatus"))
  }
  public static let columns: [Column<VolumeAttachment>] = [
    .name,
    Column("Attacher") { object, _ in object.spec["attacher"]?.string ?? "" },
    Column("PV") { object, _ in object.spec["source"]?["persistentVolumeName"]?.string ?? "" },
    Column("Node") { object, _ in object.spec["nodeName"]?.string ?? "" },
    Column("Attached") { object, _ in object.status["attached"]?.bool == true ? "true" : "false" },
    .age,
  ]
}
