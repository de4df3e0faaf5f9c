# Mounts, and the volumes that Kubernetes itself provides.
- types: [PersistentVolumeSpec, Volume]
  fields:
    csi:
      en: Storage that a CSI driver provides.
      zh-Hans: 由 CSI 驱动提供的存储。
    fc:
      en: A disk that is reached over Fibre Channel.
      zh-Hans: 通过光纤通道访问的磁盘。
    iscsi:
      en: A disk that is reached over iSCSI.
      zh-Hans: 通过 iSCSI 访问的磁盘。
    nfs:
      en: A folder of an NFS server, which many nodes can mount at once.
      zh-Hans: NFS 服务器上的目录，可由多个节点同时挂载。
- types: [Volume]
  fields:
    downwardAPI:
      en: Facts about the pod itself, as files.
      zh-Hans: 以文件形式提供 Pod 自身的信息。
    ephemeral:
      en: A claim that is made for this pod and deleted with it.
      zh-Hans: 专为该 Pod 创建、随 Pod 一起删除的申领。
    image:
      en: The files of an image, read-only; needs the feature ImageVolume.
      zh-Hans: 镜像中的文件，只读；需要开启 ImageVolume 特性。
- types: [VolumeMount]
  fields:
    mountPropagation:
      en: In which direction later mounts below it pass between node and container; None by default.
      zh-Hans: 其下新增的挂载在节点与容器之间如何传播；默认为 None。
    recursiveReadOnly:
      en: "Extends readOnly to the mounts below: Enabled, IfPossible or Disabled (the default)."
      zh-Hans: 是否把只读扩展到其下的挂载：Enabled、IfPossible 或 Disabled（默认）。
    subPathExpr:
      en: Like subPath, with $(NAME) replaced by the container's variables.
      zh-Hans: 类似 subPath，但 $(NAME) 会替换为容器的环境变量。
- types: [VolumeMountStatus]
  fields:
    mountPath:
      en: Where it is mounted in the container.
      zh-Hans: 在容器中的挂载位置。
    name:
      en: The pod's volume that is mounted.
      zh-Hans: 挂载的是 Pod 的哪个卷。
    readOnly:
      en: True if it cannot be written to.
      zh-Hans: 不可写入时为 true。
    recursiveReadOnly:
      en: Enabled if the mounts below a read-only mount are so too, else Disabled.
      zh-Hans: 只读挂载之下的挂载也只读时为 Enabled，否则为 Disabled。
- types: [VolumeDevice]
  fields:
    devicePath:
      en: Where the raw block device appears in the container.
      zh-Hans: 原始块设备在容器中的路径。
    name:
      en: The pod's volume, which must be a claim.
      zh-Hans: Pod 中的卷，须来自申领。
- types: [ConfigMapVolumeSource, DownwardAPIVolumeSource, ProjectedVolumeSource, SecretVolumeSource]
  fields:
    defaultMode:
      en: The permissions of the files; 0644 (420 in decimal) by default.
      zh-Hans: 文件的权限；默认为 0644（十进制 420）。
- types: [ConfigMapProjection, ConfigMapVolumeSource, SecretProjection, SecretVolumeSource]
  fields:
    items:
      en: Only these keys, at these paths; by default each key is a file of its name.
      zh-Hans: 只把这些键放到指定路径；默认每个键都成为同名文件。
- types: [SecretVolumeSource]
  fields:
    secretName:
      en: The Secret, in the pod's namespace.
      zh-Hans: Secret 的名称，须与 Pod 在同一命名空间。
- types: [DownwardAPIProjection, DownwardAPIVolumeSource]
  fields:
    items:
      en: The files, each with one fact about the pod.
      zh-Hans: 要生成的文件，每个文件包含 Pod 的一项信息。
- types: [DownwardAPIVolumeFile]
  fields:
    fieldRef:
      en: The pod's name, namespace, UID, labels or annotations.
      zh-Hans: 取 Pod 的名称、命名空间、UID、标签或注解。
- types: [DownwardAPIVolumeFile, KeyToPath]
  fields:
    mode:
      en: The permissions of this file; by default the volume's defaultMode.
      zh-Hans: 该文件的权限；默认取卷的 defaultMode。
- types: [ClusterTrustBundleProjection, DownwardAPIVolumeFile, KeyToPath,
    ServiceAccountTokenProjection]
  fields:
    path:
      en: The file's relative path inside the volume.
      zh-Hans: 文件在卷内的相对路径。
- types: [ProjectedVolumeSource]
  fields:
    sources:
      en: The sources whose files share the one folder.
      zh-Hans: 各个来源，它们的文件放在同一目录中。
- types: [VolumeProjection]
  fields:
    clusterTrustBundle:
      en: A file of CA certificates from ClusterTrustBundles.
      zh-Hans: 由 ClusterTrustBundle 生成的 CA 证书文件。
    configMap:
      en: Files from a ConfigMap.
      zh-Hans: 来自 ConfigMap 的文件。
    downwardAPI:
      en: Files with facts about the pod.
      zh-Hans: 包含 Pod 自身信息的文件。
    secret:
      en: Files from a Secret.
      zh-Hans: 来自 Secret 的文件。
    serviceAccountToken:
      en: A token of the pod's ServiceAccount, which the kubelet renews.
      zh-Hans: Pod 的服务账号令牌，由 kubelet 自动续期。
- types: [ServiceAccountTokenProjection, TokenRequest]
  fields:
    audience:
      en: Whom the token is meant for; if empty, the API server.
      zh-Hans: 令牌的受众；为空表示 API 服务器。
    expirationSeconds:
      en: How long the token is good, at least 600 seconds; 3600 by default.
      zh-Hans: 令牌的有效秒数，至少 600；默认为 3600。
- types: [ClusterTrustBundleProjection]
  fields:
    labelSelector:
      en: Chooses among the signer's bundles; without it none is taken.
      zh-Hans: 在该签名者的证书包中筛选；不填则一个也不选。
    name:
      en: One bundle by name; not together with signerName.
      zh-Hans: 按名称指定一个证书包；不能与 signerName 同用。
    signerName:
      en: The signer whose bundles are taken.
      zh-Hans: 取哪个签名者的证书包。
- types: [EmptyDirVolumeSource]
  fields:
    medium:
      en: Memory keeps the files in RAM; by default they are on the node's disk.
      zh-Hans: Memory 表示文件存放在内存中；默认存放在节点的磁盘上。
    sizeLimit:
      en: The most that it may hold; no limit of its own by default.
      zh-Hans: 容量上限；默认不单独限制。
- types: [EphemeralVolumeSource]
  fields:
    volumeClaimTemplate:
      en: The pattern for the claim, which is named POD-VOLUME.
      zh-Hans: 申领的模板，生成的申领名为“Pod 名-卷名”。
- types: [PersistentVolumeClaimTemplate]
  fields:
    metadata:
      en: Labels and annotations for the claim.
      zh-Hans: 申领的标签和注解。
    spec:
      en: The storage that the claim asks for.
      zh-Hans: 申领所请求的存储。
- types: [HostPathVolumeSource]
  fields:
    path:
      en: The file or folder on the node.
      zh-Hans: 节点上的文件或目录。
    type:
      en: The sort of file that must be there, or is created; by default nothing is checked.
      zh-Hans: 该路径须是（或要创建成）何种文件；默认不作检查。
- types: [LocalVolumeSource]
  fields:
    path:
      en: The folder or block device on the node.
      zh-Hans: 节点上的目录或块设备。
- types: [ImageVolumeSource]
  fields:
    pullPolicy:
      en: When to pull; by default Always for the tag latest, else IfNotPresent.
      zh-Hans: 何时拉取；标签为 latest 时默认为 Always，否则为 IfNotPresent。
    reference:
      en: The image, named like a container's.
      zh-Hans: 镜像，写法与容器的镜像相同。
- types: [NFSVolumeSource]
  fields:
    path:
      en: The folder that the server shares.
      zh-Hans: 服务器共享出来的目录。
    server:
      en: The server's name or address, which the node must reach.
      zh-Hans: 服务器的名称或地址，须能从节点访问。
- types: [FCVolumeSource, ISCSIPersistentVolumeSource, ISCSIVolumeSource]
  fields:
    lun:
      en: The number of the disk at the target.
      zh-Hans: 磁盘在目标端的逻辑单元号。
- types: [FCVolumeSource]
  fields:
    targetWWNs:
      en: The worldwide names of the targets, used with lun.
      zh-Hans: 目标端的全球名称（WWN），与 lun 配合使用。
    wwids:
      en: The disk's worldwide IDs, in place of targetWWNs and lun.
      zh-Hans: 磁盘的全球标识（WWID），可代替 targetWWNs 和 lun。
- types: [ISCSIPersistentVolumeSource, ISCSIVolumeSource]
  fields:
    chapAuthDiscovery:
      en: Logs in by CHAP when looking for targets.
      zh-Hans: 发现目标端时使用 CHAP 认证。
    chapAuthSession:
      en: Logs in by CHAP when opening a session.
      zh-Hans: 建立会话时使用 CHAP 认证。
    initiatorName:
      en: The name that the node gives to the target, if not its usual one.
      zh-Hans: 节点连接目标端时改用的发起端名称。
    iqn:
      en: The iSCSI name of the target.
      zh-Hans: 目标端的 iSCSI 名称。
    iscsiInterface:
      en: The node's iSCSI interface; if left out, "default", which is TCP.
      zh-Hans: 节点的 iSCSI 接口；不填则为 default，即 TCP。
    portals:
      en: Further addresses of the same target.
      zh-Hans: 同一目标端的其他地址。
    targetPortal:
      en: The target's address, with its port unless that is 3260.
      zh-Hans: 目标端的地址；端口不是 3260 时须写明。
- types: [AWSElasticBlockStoreVolumeSource, AzureDiskVolumeSource, CSIPersistentVolumeSource,
    CSIVolumeSource, CinderPersistentVolumeSource, CinderVolumeSource, FCVolumeSource,
    FlexPersistentVolumeSource, FlexVolumeSource, GCEPersistentDiskVolumeSource,
    ISCSIPersistentVolumeSource, ISCSIVolumeSource, LocalVolumeSource,
    PhotonPersistentDiskVolumeSource, PortworxVolumeSource, RBDPersistentVolumeSource,
    RBDVolumeSource, ScaleIOPersistentVolumeSource, ScaleIOVolumeSource,
    StorageOSPersistentVolumeSource, StorageOSVolumeSource, VsphereVirtualDiskVolumeSource]
  fields:
    fsType:
      en: The file system on the device, such as ext4 or xfs.
      zh-Hans: 设备上的文件系统，例如 ext4 或 xfs。
- types: [AWSElasticBlockStoreVolumeSource, AzureDiskVolumeSource, AzureFilePersistentVolumeSource,
    AzureFileVolumeSource, CSIPersistentVolumeSource, CSIVolumeSource, CephFSPersistentVolumeSource,
    CephFSVolumeSource, CinderPersistentVolumeSource, CinderVolumeSource, FCVolumeSource,
    FlexPersistentVolumeSource, FlexVolumeSource, GCEPersistentDiskVolumeSource,
    GlusterfsPersistentVolumeSource, GlusterfsVolumeSource, ISCSIPersistentVolumeSource,
    ISCSIVolumeSource, NFSVolumeSource, PortworxVolumeSource, QuobyteVolumeSource,
    RBDPersistentVolumeSource, RBDVolumeSource, ScaleIOPersistentVolumeSource, ScaleIOVolumeSource,
    StorageOSPersistentVolumeSource, StorageOSVolumeSource]
  fields:
    readOnly:
      en: Makes every mount of it read-only; false by default.
      zh-Hans: 使该卷的所有挂载都只读；默认为 false。
- types: [CephFSPersistentVolumeSource, CephFSVolumeSource, CinderPersistentVolumeSource,
    CinderVolumeSource, FlexPersistentVolumeSource, FlexVolumeSource, ISCSIPersistentVolumeSource,
    ISCSIVolumeSource, RBDPersistentVolumeSource, RBDVolumeSource, ScaleIOPersistentVolumeSource,
    ScaleIOVolumeSource, StorageOSPersistentVolumeSource, StorageOSVolumeSource]
  fields:
    secretRef:
      en: The Secret with the login for the storage system.
      zh-Hans: 存有存储系统凭据的 Secret。
