import Messages
import Tree

/// A volume of a pod: a name and one source.
public struct Volume: Modeled {
  public var name = ""
  public var configMap: Value = .null
  public var secret: Value = .null
  public var persistentVolumeClaim: PersistentVolumeClaimSource?
  public var projected: Value = .null
  public var emptyDir: Value = .null
  public var hostPath: Value = .null
  public var rest = Fields()

  public init() {}

  /// The names of the fields that say where the volume comes from.
  public static let sources = [
    "hostPath", "emptyDir", "gcePersistentDisk", "awsElasticBlockStore", "gitRepo", "secret", "nfs",
    "iscsi", "glusterfs", "persistentVolumeClaim", "rbd", "flexVolume", "cinder", "cephfs",
    "flocker",
    "downwardAPI", "fc", "azureFile", "configMap", "vsphereVolume", "quobyte", "azureDisk",
    "photonPersistentDisk", "projected", "portworxVolume", "scaleIO", "storageos", "csi",
    "ephemeral",
    "image",
  ]

  public static let schema = Schema<Volume>(
    "Volume",
    Text(
      "A named volume that the pod's containers can mount. Set exactly one volume source.",
      "可供 Pod 中容器挂载的卷。只能设置一种卷来源。")
  ) {
    $0.field("name", \.name, always: true, required: true)
    $0.field("hostPath", \.hostPath, as: SourceShapes.volumes["hostPath"])
    $0.field("emptyDir", \.emptyDir, as: SourceShapes.volumes["emptyDir"])
    $0.field("secret", \.secret, as: SourceShapes.volumes["secret"])
    $0.field("persistentVolumeClaim", \.persistentVolumeClaim)
    $0.field("configMap", \.configMap, as: SourceShapes.volumes["configMap"])
    $0.field("projected", \.projected, as: SourceShapes.volumes["projected"])
    for name in sources
    where !["hostPath", "emptyDir", "secret", "persistentVolumeClaim", "configMap", "projected"]
      .contains(name)
    {
      $0.kept(name, SourceShapes.volumes[name] ?? .any)
    }
  }
}

/// Names the claim that a volume uses.
public struct PersistentVolumeClaimSource: Modeled {
  public var claimName = ""
  public var readOnly = false
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<PersistentVolumeClaimSource>(
    "PersistentVolumeClaimVolumeSource"
  ) {
    $0.field("claimName", \.claimName, always: true, required: true)
    $0.field("readOnly", \.readOnly)
  }
}
