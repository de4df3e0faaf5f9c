# Claims, CSI drivers and attachments.
- types: [PersistentVolumeClaimStatus]
  fields:
    allocatedResourceStatuses:
      en: How far a resize has come, for each resource.
      zh-Hans: 各项资源扩容的进展。
    allocatedResources:
      en: The size that is granted, which is ahead of capacity during a resize.
      zh-Hans: 已分配的容量，扩容期间会大于 capacity。
    currentVolumeAttributesClassName:
      en: The VolumeAttributesClass that is in force.
      zh-Hans: 当前生效的 VolumeAttributesClass。
    modifyVolumeStatus:
      en: The change to another VolumeAttributesClass, if one is under way.
      zh-Hans: 正在进行的 VolumeAttributesClass 变更（如果有）。
- types: [ModifyVolumeStatus]
  fields:
    status:
      en: How far the change has come; Infeasible if the driver refused it.
      zh-Hans: 变更的进展；被驱动拒绝时为 Infeasible。
    targetVolumeAttributesClassName:
      en: The class that it is changing to.
      zh-Hans: 要变更到的类。
- types: [TopologySelectorTerm]
  fields:
    matchLabelExpressions:
      en: Conditions on nodes' labels that must all hold.
      zh-Hans: 对节点标签的条件，须全部成立。
- types: [TopologySelectorLabelRequirement]
  fields:
    key:
      en: The label, such as topology.kubernetes.io/zone.
      zh-Hans: 标签的键，例如 topology.kubernetes.io/zone。
    values:
      en: The label must have one of these values.
      zh-Hans: 标签的值须是其中之一。
- types: [CSIDriverSpec]
  fields:
    attachRequired:
      en: Volumes must be attached to a node before they are mounted; true by default.
      zh-Hans: 卷须先挂接到节点才能挂载；默认为 true。
    fsGroupPolicy:
      en: "When fsGroup is applied to files: File (always), None, or ReadWriteOnceWithFSType (the default)."
      zh-Hans: 何时对文件应用 fsGroup：File（总是）、None（从不）或 ReadWriteOnceWithFSType（默认）。
    podInfoOnMount:
      en: Tells the driver which pod a mount is for; false by default.
      zh-Hans: 挂载时告诉驱动是哪个 Pod 在使用；默认为 false。
    requiresRepublish:
      en: Repeats the mount call so that the driver can refresh the contents; false by default.
      zh-Hans: 反复发起挂载调用，以便驱动刷新内容；默认为 false。
    seLinuxMount:
      en: The driver can set an SELinux label by a mount option; false by default.
      zh-Hans: 驱动能否通过挂载选项设置 SELinux 标签；默认为 false。
    storageCapacity:
      en: Has the scheduler heed the free space that the driver reports.
      zh-Hans: 让调度器考虑驱动报告的可用容量。
    tokenRequests:
      en: Tokens of the pod's ServiceAccount that the driver gets with a mount.
      zh-Hans: 挂载时交给驱动的 Pod 服务账号令牌。
    volumeLifecycleModes:
      en: Persistent (by claims, the default), Ephemeral (written in the pod), or both.
      zh-Hans: Persistent（通过申领使用，默认）、Ephemeral（直接写在 Pod 中），或两者兼有。
- types: [CSINodeSpec]
  fields:
    drivers:
      en: The CSI drivers that have registered on the node.
      zh-Hans: 已在该节点注册的 CSI 驱动。
- types: [CSINodeDriver]
  fields:
    allocatable:
      en: The driver's limits on this node.
      zh-Hans: 该驱动在此节点上的限额。
    name:
      en: The name of the driver.
      zh-Hans: 驱动的名称。
    nodeID:
      en: The name by which the storage system knows the node.
      zh-Hans: 存储系统对该节点的称呼。
    topologyKeys:
      en: The node's labels by which the driver tells where volumes can be reached.
      zh-Hans: 驱动用哪些节点标签判断卷在何处可用。
- types: [VolumeNodeResources]
  fields:
    count:
      en: The most volumes of this driver on the node; no limit by default.
      zh-Hans: 此节点最多可使用该驱动的几个卷；默认不限。
- types: [CSIPersistentVolumeSource, CSIVolumeSource]
  fields:
    driver:
      en: The CSI driver that provides the volume.
      zh-Hans: 提供该卷的 CSI 驱动。
    nodePublishSecretRef:
      en: The Secret that the driver gets to mount the volume for a pod.
      zh-Hans: 为 Pod 挂载卷时交给驱动的 Secret。
    volumeAttributes:
      en: Settings that only the driver understands.
      zh-Hans: 由驱动自行解释的设置。
- types: [CSIPersistentVolumeSource]
  fields:
    controllerExpandSecretRef:
      en: The Secret that the driver gets to grow the volume in the storage system.
      zh-Hans: 在存储系统中扩容时交给驱动的 Secret。
    controllerPublishSecretRef:
      en: The Secret that the driver gets to attach and detach the volume.
      zh-Hans: 挂接和解除挂接时交给驱动的 Secret。
    nodeExpandSecretRef:
      en: The Secret that the driver gets to grow the volume on the node.
      zh-Hans: 在节点上扩容时交给驱动的 Secret。
    nodeStageSecretRef:
      en: The Secret that the driver gets to prepare the volume on a node.
      zh-Hans: 在节点上准备卷时交给驱动的 Secret。
    volumeHandle:
      en: The ID by which the driver knows the volume.
      zh-Hans: 驱动用来识别该卷的标识。
- types: [VolumeAttachmentSpec]
  fields:
    attacher:
      en: The driver that is to attach the volume.
      zh-Hans: 负责挂接的驱动。
    nodeName:
      en: The node to attach it to.
      zh-Hans: 挂接到哪个节点。
    source:
      en: The volume to attach.
      zh-Hans: 要挂接的卷。
- types: [VolumeAttachmentSource]
  fields:
    inlineVolumeSpec:
      en: A pod's own volume of an old type, translated for a CSI driver.
      zh-Hans: 直接写在 Pod 中的旧式卷，已转换为供 CSI 驱动使用的形式。
    persistentVolumeName:
      en: The PersistentVolume that is meant.
      zh-Hans: 所指的 PersistentVolume。
- types: [VolumeAttachmentStatus]
  fields:
    attachError:
      en: The latest failure to attach.
      zh-Hans: 最近一次挂接失败的情况。
    attached:
      en: True once the node has the volume.
      zh-Hans: 卷已挂接到节点时为 true。
    attachmentMetadata:
      en: Facts from attaching that the driver needs again for mounting.
      zh-Hans: 挂接时得到、挂载时驱动还要用到的信息。
    detachError:
      en: The latest failure to detach.
      zh-Hans: 最近一次解除挂接失败的情况。
- types: [VolumeError]
  fields:
    message:
      en: The text of the error.
      zh-Hans: 错误的内容。
    time:
      en: When it happened.
      zh-Hans: 出错的时间。
