extension FieldTables {
  /// Claims, CSI drivers and attachments.
  static let storage = """
    # PersistentVolumeClaimStatus
    allocatedResourceStatuses | How far a resize has come, for each resource. | 各项资源扩容的进展。
    allocatedResources | The size that is granted, which is ahead of capacity during a resize. | 已分配的容量，扩容期间会大于 capacity。
    currentVolumeAttributesClassName | The VolumeAttributesClass that is in force. | 当前生效的 VolumeAttributesClass。
    modifyVolumeStatus | The change to another VolumeAttributesClass, if one is under way. | 正在进行的 VolumeAttributesClass 变更（如果有）。
    # ModifyVolumeStatus
    status | How far the change has come; Infeasible if the driver refused it. | 变更的进展；被驱动拒绝时为 Infeasible。
    targetVolumeAttributesClassName | The class that it is changing to. | 要变更到的类。
    # TopologySelectorTerm
    matchLabelExpressions | Conditions on nodes' labels that must all hold. | 对节点标签的条件，须全部成立。
    # TopologySelectorLabelRequirement
    key | The label, such as topology.kubernetes.io/zone. | 标签的键，例如 topology.kubernetes.io/zone。
    values | The label must have one of these values. | 标签的值须是其中之一。
    # CSIDriverSpec
    attachRequired | Volumes must be attached to a node before they are mounted; true by default. | 卷须先挂接到节点才能挂载；默认为 true。
    fsGroupPolicy | When fsGroup is applied to files: File (always), None, or ReadWriteOnceWithFSType (the default). | 何时对文件应用 fsGroup：File（总是）、None（从不）或 ReadWriteOnceWithFSType（默认）。
    podInfoOnMount | Tells the driver which pod a mount is for; false by default. | 挂载时告诉驱动是哪个 Pod 在使用；默认为 false。
    requiresRepublish | Repeats the mount call so that the driver can refresh the contents; false by default. | 反复发起挂载调用，以便驱动刷新内容；默认为 false。
    seLinuxMount | The driver can set an SELinux label by a mount option; false by default. | 驱动能否通过挂载选项设置 SELinux 标签；默认为 false。
    storageCapacity | Has the scheduler heed the free space that the driver reports. | 让调度器考虑驱动报告的可用容量。
    tokenRequests | Tokens of the pod's ServiceAccount that the driver gets with a mount. | 挂载时交给驱动的 Pod 服务账号令牌。
    volumeLifecycleModes | Persistent (by claims, the default), Ephemeral (written in the pod), or both. | Persistent（通过申领使用，默认）、Ephemeral（直接写在 Pod 中），或两者兼有。
    # CSINodeSpec
    drivers | The CSI drivers that have registered on the node. | 已在该节点注册的 CSI 驱动。
    # CSINodeDriver
    allocatable | The driver's limits on this node. | 该驱动在此节点上的限额。
    name | The name of the driver. | 驱动的名称。
    nodeID | The name by which the storage system knows the node. | 存储系统对该节点的称呼。
    topologyKeys | The node's labels by which the driver tells where volumes can be reached. | 驱动用哪些节点标签判断卷在何处可用。
    # VolumeNodeResources
    count | The most volumes of this driver on the node; no limit by default. | 此节点最多可使用该驱动的几个卷；默认不限。
    # CSIPersistentVolumeSource CSIVolumeSource
    driver | The CSI driver that provides the volume. | 提供该卷的 CSI 驱动。
    nodePublishSecretRef | The Secret that the driver gets to mount the volume for a pod. | 为 Pod 挂载卷时交给驱动的 Secret。
    volumeAttributes | Settings that only the driver understands. | 由驱动自行解释的设置。
    # CSIPersistentVolumeSource
    controllerExpandSecretRef | The Secret that the driver gets to grow the volume in the storage system. | 在存储系统中扩容时交给驱动的 Secret。
    controllerPublishSecretRef | The Secret that the driver gets to attach and detach the volume. | 挂接和解除挂接时交给驱动的 Secret。
    nodeExpandSecretRef | The Secret that the driver gets to grow the volume on the node. | 在节点上扩容时交给驱动的 Secret。
    nodeStageSecretRef | The Secret that the driver gets to prepare the volume on a node. | 在节点上准备卷时交给驱动的 Secret。
    volumeHandle | The ID by which the driver knows the volume. | 驱动用来识别该卷的标识。
    # VolumeAttachmentSpec
    attacher | The driver that is to attach the volume. | 负责挂接的驱动。
    nodeName | The node to attach it to. | 挂接到哪个节点。
    source | The volume to attach. | 要挂接的卷。
    # VolumeAttachmentSource
    inlineVolumeSpec | A pod's own volume of an old type, translated for a CSI driver. | 直接写在 Pod 中的旧式卷，已转换为供 CSI 驱动使用的形式。
    persistentVolumeName | The PersistentVolume that is meant. | 所指的 PersistentVolume。
    # VolumeAttachmentStatus
    attachError | The latest failure to attach. | 最近一次挂接失败的情况。
    attached | True once the node has the volume. | 卷已挂接到节点时为 true。
    attachmentMetadata | Facts from attaching that the driver needs again for mounting. | 挂接时得到、挂载时驱动还要用到的信息。
    detachError | The latest failure to detach. | 最近一次解除挂接失败的情况。
    # VolumeError
    message | The text of the error. | 错误的内容。
    time | When it happened. | 出错的时间。
    """
}
