# PersistentVolumes, claims, StorageClasses and CSI drivers.
- types: [PersistentVolumeClaimStatus]
  fields:
    accessModes: ["The access modes of the bound volume.", "所绑定的卷的访问模式。"]
    capacity: ["The actual capacity of the bound volume.", "所绑定的卷的实际容量。"]
    phase: ["The claim's phase: Pending (not bound yet), Bound or Lost (its volume no longer exists).", "PVC 的阶段：Pending（尚未绑定）、Bound（已绑定）或 Lost（绑定的卷已不存在）。"]
    allocatedResourceStatuses: ["The status of a volume expansion for each resource, such as ControllerResizeInProgress or NodeResizePending.", "各项资源的扩容状态，例如 ControllerResizeInProgress、NodeResizePending。"]
    allocatedResources: ["The storage allocated to the claim. It can exceed capacity during an expansion.", "已分配给 PVC 的存储容量。扩容期间可能大于 capacity。"]
    currentVolumeAttributesClassName: ["The VolumeAttributesClass that the claim currently uses.", "PVC 当前使用的 VolumeAttributesClass。"]
    modifyVolumeStatus: ["The status of a change to another VolumeAttributesClass. Unset if none is in progress.", "切换 VolumeAttributesClass 的状态。没有进行中的变更时为空。"]
- types: [ModifyVolumeStatus]
  fields:
    status: ["The status of the change: Pending, InProgress or Infeasible (the CSI driver rejected it).", "变更的状态：Pending、InProgress 或 Infeasible（被 CSI 驱动拒绝）。"]
    targetVolumeAttributesClassName: ["The VolumeAttributesClass that the claim is changing to.", "PVC 要切换到的 VolumeAttributesClass。"]
- types: [TopologySelectorTerm]
  fields:
    matchLabelExpressions: ["Requirements on topology labels. All must be met.", "对拓扑标签的要求，必须全部满足。"]
- types: [TopologySelectorLabelRequirement]
  fields:
    key: ["The label key, such as topology.kubernetes.io/zone.", "标签键，例如 topology.kubernetes.io/zone。"]
    values: ["The allowed label values. The label must have one of them.", "允许的标签值，匹配任意一个即可。"]
- types: [CSIDriverSpec]
  fields:
    attachRequired: ["Whether volumes must be attached to a node before they are mounted. Defaults to true.", "卷是否需要先挂接到节点才能挂载。默认为 true。"]
    fsGroupPolicy: ["When Kubernetes applies fsGroup to a volume: File (always), None (never) or ReadWriteOnceWithFSType (only to ReadWriteOnce volumes with an fsType). Defaults to ReadWriteOnceWithFSType.", "何时对卷应用 fsGroup：File（总是）、None（从不）或 ReadWriteOnceWithFSType（仅限设置了 fsType 的 ReadWriteOnce 卷）。默认为 ReadWriteOnceWithFSType。"]
    podInfoOnMount: ["Whether the kubelet passes pod information, such as its name and UID, to the driver on mount. Defaults to false.", "挂载时 kubelet 是否把 Pod 的名称、UID 等信息传给驱动。默认为 false。"]
    requiresRepublish: ["Whether the kubelet calls NodePublishVolume periodically, so that the driver can refresh the volume's contents. Defaults to false.", "kubelet 是否定期调用 NodePublishVolume，以便驱动刷新卷的内容。默认为 false。"]
    seLinuxMount: ["Whether the driver supports the SELinux mount option -o context. Defaults to false.", "驱动是否支持 SELinux 挂载选项 -o context。默认为 false。"]
    storageCapacity: ["Whether the scheduler considers the capacity that the driver reports in CSIStorageCapacity objects. Defaults to false.", "调度器是否考虑驱动通过 CSIStorageCapacity 上报的容量。默认为 false。"]
    tokenRequests: ["The ServiceAccount tokens of the pod that the kubelet passes to the driver on mount.", "挂载时 kubelet 传给驱动的 Pod ServiceAccount 令牌。"]
    volumeLifecycleModes: ["The supported volume modes: Persistent (through PVCs), Ephemeral (inline in the pod spec) or both. Defaults to Persistent.", "支持的卷模式：Persistent（通过 PVC 使用）、Ephemeral（内联在 Pod 中），可同时支持。默认为 Persistent。"]
- types: [CSINodeSpec]
  fields:
    drivers: ["The CSI drivers that are registered on the node.", "已在该节点上注册的 CSI 驱动。"]
- types: [CSINodeDriver]
  fields:
    allocatable: ["The driver's volume limits on this node, used for scheduling.", "该驱动在此节点上的卷数量限制，供调度使用。"]
    name: ["The name of the CSI driver.", "CSI 驱动的名称。"]
    nodeID: ["The node's ID in the storage system.", "节点在存储系统中的 ID。"]
    topologyKeys: ["The node label keys that the driver uses for topology, such as a zone label.", "驱动用于表示拓扑的节点标签键，例如可用区标签。"]
- types: [VolumeNodeResources]
  fields:
    count: ["The maximum number of this driver's volumes that the node can use. No limit by default.", "该节点最多可使用此驱动的多少个卷。默认不限制。"]
- types: [CSIPersistentVolumeSource, CSIVolumeSource]
  fields:
    driver: ["The name of the CSI driver that provides the volume.", "提供该卷的 CSI 驱动的名称。"]
    nodePublishSecretRef: ["The Secret to pass to the driver in NodePublishVolume calls, which mount the volume for a pod.", "调用 NodePublishVolume（为 Pod 挂载卷）时传给驱动的 Secret。"]
    volumeAttributes: ["Driver-specific attributes of the volume.", "由驱动定义的卷属性。"]
- types: [CSIPersistentVolumeSource]
  fields:
    controllerExpandSecretRef: ["The Secret to pass to the driver in ControllerExpandVolume calls.", "调用 ControllerExpandVolume（在存储系统中扩容）时传给驱动的 Secret。"]
    controllerPublishSecretRef: ["The Secret to pass to the driver in ControllerPublishVolume and ControllerUnpublishVolume calls, which attach and detach the volume.", "调用 ControllerPublishVolume 和 ControllerUnpublishVolume（挂接和解除挂接）时传给驱动的 Secret。"]
    nodeExpandSecretRef: ["The Secret to pass to the driver in NodeExpandVolume calls.", "调用 NodeExpandVolume（在节点上扩容）时传给驱动的 Secret。"]
    nodeStageSecretRef: ["The Secret to pass to the driver in NodeStageVolume calls.", "调用 NodeStageVolume（在节点上准备卷）时传给驱动的 Secret。"]
    volumeHandle: ["The unique ID of the volume, as returned by the CSI driver.", "CSI 驱动返回的卷唯一标识。"]
- types: [VolumeAttachmentSpec]
  fields:
    attacher: ["The name of the driver that must attach the volume.", "负责挂接该卷的驱动名称。"]
    nodeName: ["The node to attach the volume to.", "卷要挂接到的节点。"]
    source: ["The volume to attach.", "要挂接的卷。"]
- types: [VolumeAttachmentSource]
  fields:
    inlineVolumeSpec: ["The spec of a pod's inline in-tree volume, translated for CSI migration.", "Pod 中内联的树内（in-tree）卷，已为 CSI 迁移做过转换。"]
    persistentVolumeName: ["The name of the PersistentVolume to attach.", "要挂接的 PV 的名称。"]
- types: [VolumeAttachmentStatus]
  fields:
    attachError: ["The last error from the attach operation, if any.", "挂接操作最近一次的错误（如果有）。"]
    attached: ["Whether the volume has been attached.", "卷是否已成功挂接。"]
    attachmentMetadata: ["Information from the attach operation that the driver needs for mounting.", "挂接操作返回的信息，供驱动在挂载时使用。"]
    detachError: ["The last error from the detach operation, if any.", "解除挂接操作最近一次的错误（如果有）。"]
- types: [VolumeError]
  fields:
    message: ["The error message.", "错误信息。"]
    time: ["The time when the error occurred.", "错误发生的时间。"]
- types: [CSIDriver]
  fields:
    spec: ["How Kubernetes interacts with the driver.", "Kubernetes 与该驱动的交互方式。"]
- types: [CSINode]
  fields:
    spec: ["The CSI drivers on the node.", "节点上的 CSI 驱动。"]
- types: [CSIStorageCapacity]
  fields:
    capacity: ["The available capacity, as reported by the CSI driver.", "CSI 驱动上报的可用容量。"]
    maximumVolumeSize: ["The size of the largest volume that can be provisioned.", "可以制备的单个卷的最大容量。"]
    nodeTopology: ["Selects the nodes that can access the storage. If unset, no node can; if empty, all can.", "选择可以访问该存储的节点。未设置表示没有节点可以访问，空选择器表示所有节点。"]
    storageClassName: ["The StorageClass that the capacity applies to.", "该容量对应的 StorageClass。"]
- types: [VolumeAttachment]
  fields:
    spec: ["The volume, the node and the driver that attaches it.", "要挂接的卷、目标节点和负责挂接的驱动。"]
    status: ["The result of the attach or detach operation.", "挂接或解除挂接操作的结果。"]
- types: [PersistentVolume]
  fields:
    spec: ["The volume's source, capacity and access modes.", "卷的来源、容量和访问模式。"]
- types: [PersistentVolumeSpec]
  fields:
    accessModes: ["The supported access modes: ReadWriteOnce (one node), ReadOnlyMany, ReadWriteMany or ReadWriteOncePod (one pod).", "支持的访问模式：ReadWriteOnce（单节点读写）、ReadOnlyMany（多节点只读）、ReadWriteMany（多节点读写）或 ReadWriteOncePod（单 Pod 读写）。"]
    capacity: ["The size of the volume, such as storage: 10Gi.", "卷的容量，例如 storage: 10Gi。"]
    claimRef: ["The PersistentVolumeClaim that the volume is bound to or reserved for.", "该卷已绑定或预留给的 PVC。"]
    hostPath: ["A directory on whichever node runs the pod. Suitable only for single-node testing.", "Pod 所在节点上的目录。只适合单节点测试。"]
    local: ["A disk, partition or directory on a specific node. Requires nodeAffinity.", "特定节点上的磁盘、分区或目录。必须同时设置 nodeAffinity。"]
    mountOptions: ["Mount options, such as ro or nfsvers=4.1. They are not validated, so an invalid one makes the mount fail.", "挂载选项，例如 ro、nfsvers=4.1。不做校验，选项无效时挂载会失败。"]
    nodeAffinity: ["The nodes from which the volume can be accessed. Pods that use it are scheduled only on those nodes.", "可以访问该卷的节点。使用该卷的 Pod 只会调度到这些节点。"]
    persistentVolumeReclaimPolicy: ["What happens to the volume when its claim is deleted: Retain, Delete or Recycle (deprecated). A dynamically provisioned volume gets its StorageClass's policy.", "PVC 删除后的回收策略：Retain（保留）、Delete（删除）或 Recycle（已弃用）。动态制备的卷沿用 StorageClass 的策略。"]
    storageClassName: ["The StorageClass that the volume belongs to. Empty means no class.", "卷所属的 StorageClass。为空表示不属于任何类。"]
- types: [PersistentVolumeClaimSpec, PersistentVolumeSpec]
  fields:
    volumeAttributesClassName: ["The VolumeAttributesClass with the volume's mutable parameters, such as IOPS. Requires the VolumeAttributesClass feature gate.", "VolumeAttributesClass 的名称，其中定义了 IOPS 等可修改的卷参数。需要启用 VolumeAttributesClass 特性门控。"]
    volumeMode: ["Whether the volume is mounted as a file system (Filesystem) or used as a raw block device (Block).", "卷模式：Filesystem（挂载为文件系统）或 Block（作为原始块设备）。"]
- types: [VolumeNodeAffinity]
  fields:
    required: ["The node selector that a node must match.", "节点必须满足的选择条件。"]
- types: [PersistentVolumeStatus]
  fields:
    lastPhaseTransitionTime: ["The time when the phase last changed.", "阶段最近一次变化的时间。"]
    message: ["A human-readable message with details about the current status.", "当前状态的详细说明。"]
    phase: ["The volume's phase: Pending, Available (not bound), Bound, Released (its claim was deleted) or Failed (reclamation failed).", "卷的阶段：Pending、Available（未绑定）、Bound（已绑定）、Released（PVC 已删除）或 Failed（回收失败）。"]
    reason: ["A machine-readable reason for the current status, in CamelCase.", "处于当前状态的原因，采用驼峰写法，供程序读取。"]
- types: [PersistentVolumeClaimSpec]
  fields:
    accessModes: ["The access modes that the volume must support: ReadWriteOnce (one node), ReadOnlyMany, ReadWriteMany or ReadWriteOncePod (one pod).", "卷必须支持的访问模式：ReadWriteOnce（单节点读写）、ReadOnlyMany（多节点只读）、ReadWriteMany（多节点读写）或 ReadWriteOncePod（单 Pod 读写）。"]
    dataSource: ["A VolumeSnapshot or PersistentVolumeClaim whose data populates the new volume.", "用于填充新卷的数据源，可以是 VolumeSnapshot 或 PVC。"]
    dataSourceRef: ["An object whose data populates the new volume. Unlike dataSource, it can be any custom resource that has a volume populator.", "用于填充新卷的对象。与 dataSource 不同，还可以是任何有卷填充器的自定义资源。"]
    resources: ["The storage that the volume must provide. Increase requests.storage to expand a bound claim.", "卷必须提供的存储容量。增大 requests.storage 可为已绑定的 PVC 扩容。"]
    selector: ["A label selector for the PersistentVolumes that the claim can bind to.", "标签选择器，限定可以绑定的 PV。"]
    storageClassName: ["The StorageClass to use. If unset, the default class is used; \"\" requests a volume with no class.", "要使用的 StorageClass。未设置时使用默认类，\"\" 表示只绑定不属于任何类的卷。"]
    volumeName: ["The PersistentVolume that the claim is bound to. Set it to request a specific volume.", "PVC 绑定的 PV。手动填写可指定要绑定的卷。"]
- types: [VolumeResourceRequirements]
  fields:
    limits: ["The maximum amount of storage.", "存储容量的上限。"]
    requests: ["The minimum amount of storage, such as storage: 1Gi.", "所需的最小存储容量，例如 storage: 1Gi。"]
- types: [StorageClass]
  fields:
    allowVolumeExpansion: ["Whether claims of this class can be expanded. Defaults to false.", "是否允许该类的 PVC 扩容。默认为 false。"]
    allowedTopologies: ["The topologies, such as zones, in which volumes can be provisioned. Empty means no restriction.", "允许制备卷的拓扑范围，例如可用区。为空表示不限制。"]
    mountOptions: ["The mount options of dynamically provisioned volumes, such as ro. They are not validated.", "动态制备的卷的挂载选项，例如 ro。不做校验。"]
    parameters: ["Provisioner-specific parameters for new volumes.", "创建卷时传给制备器的参数。"]
    provisioner: ["The provisioner that creates volumes, usually a CSI driver. kubernetes.io/no-provisioner disables dynamic provisioning.", "负责创建卷的制备器，通常是 CSI 驱动。kubernetes.io/no-provisioner 表示不做动态制备。"]
    reclaimPolicy: ["The reclaim policy of dynamically provisioned volumes: Delete or Retain.", "动态制备的卷的回收策略：Delete 或 Retain。"]
    volumeBindingMode: ["When claims are provisioned and bound: Immediate, or WaitForFirstConsumer to wait until a pod that uses the claim is being scheduled.", "何时制备并绑定卷：Immediate（立即）或 WaitForFirstConsumer（等到使用该 PVC 的 Pod 被调度时）。"]
