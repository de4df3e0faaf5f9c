extension FieldTables {
  /// Mounts, and the volumes that Kubernetes itself provides.
  static let volumes = """
    # PersistentVolumeSpec Volume
    csi | Storage that a CSI driver provides. | 由 CSI 驱动提供的存储。
    fc | A disk that is reached over Fibre Channel. | 通过光纤通道访问的磁盘。
    iscsi | A disk that is reached over iSCSI. | 通过 iSCSI 访问的磁盘。
    nfs | A folder of an NFS server, which many nodes can mount at once. | NFS 服务器上的目录，可由多个节点同时挂载。
    # Volume
    downwardAPI | Facts about the pod itself, as files. | 以文件形式提供 Pod 自身的信息。
    ephemeral | A claim that is made for this pod and deleted with it. | 专为该 Pod 创建、随 Pod 一起删除的申领。
    image | The files of an image, read-only; needs the feature ImageVolume. | 镜像中的文件，只读；需要开启 ImageVolume 特性。
    # VolumeMount
    mountPropagation | In which direction later mounts below it pass between node and container; None by default. | 其下新增的挂载在节点与容器之间如何传播；默认为 None。
    recursiveReadOnly | Extends readOnly to the mounts below: Enabled, IfPossible or Disabled (the default). | 是否把只读扩展到其下的挂载：Enabled、IfPossible 或 Disabled（默认）。
    subPathExpr | Like subPath, with $(NAME) replaced by the container's variables. | 类似 subPath，但 $(NAME) 会替换为容器的环境变量。
    # VolumeMountStatus
    mountPath | Where it is mounted in the container. | 在容器中的挂载位置。
    name | The pod's volume that is mounted. | 挂载的是 Pod 的哪个卷。
    readOnly | True if it cannot be written to. | 不可写入时为 true。
    recursiveReadOnly | Enabled if the mounts below a read-only mount are so too, else Disabled. | 只读挂载之下的挂载也只读时为 Enabled，否则为 Disabled。
    # VolumeDevice
    devicePath | Where the raw block device appears in the container. | 原始块设备在容器中的路径。
    name | The pod's volume, which must be a claim. | Pod 中的卷，须来自申领。
    # ConfigMapVolumeSource DownwardAPIVolumeSource ProjectedVolumeSource SecretVolumeSource
    defaultMode | The permissions of the files; 0644 (420 in decimal) by default. | 文件的权限；默认为 0644（十进制 420）。
    # ConfigMapProjection ConfigMapVolumeSource SecretProjection SecretVolumeSource
    items | Only these keys, at these paths; by default each key is a file of its name. | 只把这些键放到指定路径；默认每个键都成为同名文件。
    # SecretVolumeSource
    secretName | The Secret, in the pod's namespace. | Secret 的名称，须与 Pod 在同一命名空间。
    # DownwardAPIProjection DownwardAPIVolumeSource
    items | The files, each with one fact about the pod. | 要生成的文件，每个文件包含 Pod 的一项信息。
    # DownwardAPIVolumeFile
    fieldRef | The pod's name, namespace, UID, labels or annotations. | 取 Pod 的名称、命名空间、UID、标签或注解。
    # DownwardAPIVolumeFile KeyToPath
    mode | The permissions of this file; by default the volume's defaultMode. | 该文件的权限；默认取卷的 defaultMode。
    # ClusterTrustBundleProjection DownwardAPIVolumeFile KeyToPath ServiceAccountTokenProjection
    path | The file's relative path inside the volume. | 文件在卷内的相对路径。
    # ProjectedVolumeSource
    sources | The sources whose files share the one folder. | 各个来源，它们的文件放在同一目录中。
    # VolumeProjection
    clusterTrustBundle | A file of CA certificates from ClusterTrustBundles. | 由 ClusterTrustBundle 生成的 CA 证书文件。
    configMap | Files from a ConfigMap. | 来自 ConfigMap 的文件。
    downwardAPI | Files with facts about the pod. | 包含 Pod 自身信息的文件。
    secret | Files from a Secret. | 来自 Secret 的文件。
    serviceAccountToken | A token of the pod's ServiceAccount, which the kubelet renews. | Pod 的服务账号令牌，由 kubelet 自动续期。
    # ServiceAccountTokenProjection TokenRequest
    audience | Whom the token is meant for; if empty, the API server. | 令牌的受众；为空表示 API 服务器。
    expirationSeconds | How long the token is good, at least 600 seconds; 3600 by default. | 令牌的有效秒数，至少 600；默认为 3600。
    # ClusterTrustBundleProjection
    labelSelector | Chooses among the signer's bundles; without it none is taken. | 在该签名者的证书包中筛选；不填则一个也不选。
    name | One bundle by name; not together with signerName. | 按名称指定一个证书包；不能与 signerName 同用。
    signerName | The signer whose bundles are taken. | 取哪个签名者的证书包。
    # EmptyDirVolumeSource
    medium | Memory keeps the files in RAM; by default they are on the node's disk. | Memory 表示文件存放在内存中；默认存放在节点的磁盘上。
    sizeLimit | The most that it may hold; no limit of its own by default. | 容量上限；默认不单独限制。
    # EphemeralVolumeSource
    volumeClaimTemplate | The pattern for the claim, which is named POD-VOLUME. | 申领的模板，生成的申领名为“Pod 名-卷名”。
    # PersistentVolumeClaimTemplate
    metadata | Labels and annotations for the claim. | 申领的标签和注解。
    spec | The storage that the claim asks for. | 申领所请求的存储。
    # HostPathVolumeSource
    path | The file or folder on the node. | 节点上的文件或目录。
    type | The sort of file that must be there, or is created; by default nothing is checked. | 该路径须是（或要创建成）何种文件；默认不作检查。
    # LocalVolumeSource
    path | The folder or block device on the node. | 节点上的目录或块设备。
    # ImageVolumeSource
    pullPolicy | When to pull; by default Always for the tag latest, else IfNotPresent. | 何时拉取；标签为 latest 时默认为 Always，否则为 IfNotPresent。
    reference | The image, named like a container's. | 镜像，写法与容器的镜像相同。
    # NFSVolumeSource
    path | The folder that the server shares. | 服务器共享出来的目录。
    server | The server's name or address, which the node must reach. | 服务器的名称或地址，须能从节点访问。
    # FCVolumeSource ISCSIPersistentVolumeSource ISCSIVolumeSource
    lun | The number of the disk at the target. | 磁盘在目标端的逻辑单元号。
    # FCVolumeSource
    targetWWNs | The worldwide names of the targets, used with lun. | 目标端的全球名称（WWN），与 lun 配合使用。
    wwids | The disk's worldwide IDs, in place of targetWWNs and lun. | 磁盘的全球标识（WWID），可代替 targetWWNs 和 lun。
    # ISCSIPersistentVolumeSource ISCSIVolumeSource
    chapAuthDiscovery | Logs in by CHAP when looking for targets. | 发现目标端时使用 CHAP 认证。
    chapAuthSession | Logs in by CHAP when opening a session. | 建立会话时使用 CHAP 认证。
    initiatorName | The name that the node gives to the target, if not its usual one. | 节点连接目标端时改用的发起端名称。
    iqn | The iSCSI name of the target. | 目标端的 iSCSI 名称。
    iscsiInterface | The node's iSCSI interface; if left out, "default", which is TCP. | 节点的 iSCSI 接口；不填则为 default，即 TCP。
    portals | Further addresses of the same target. | 同一目标端的其他地址。
    targetPortal | The target's address, with its port unless that is 3260. | 目标端的地址；端口不是 3260 时须写明。
    # AWSElasticBlockStoreVolumeSource AzureDiskVolumeSource CSIPersistentVolumeSource \
      CSIVolumeSource CinderPersistentVolumeSource CinderVolumeSource FCVolumeSource \
      FlexPersistentVolumeSource FlexVolumeSource GCEPersistentDiskVolumeSource \
      ISCSIPersistentVolumeSource ISCSIVolumeSource LocalVolumeSource \
      PhotonPersistentDiskVolumeSource PortworxVolumeSource RBDPersistentVolumeSource \
      RBDVolumeSource ScaleIOPersistentVolumeSource ScaleIOVolumeSource \
      StorageOSPersistentVolumeSource StorageOSVolumeSource VsphereVirtualDiskVolumeSource
    fsType | The file system on the device, such as ext4 or xfs. | 设备上的文件系统，例如 ext4 或 xfs。
    # AWSElasticBlockStoreVolumeSource AzureDiskVolumeSource AzureFilePersistentVolumeSource \
      AzureFileVolumeSource CSIPersistentVolumeSource CSIVolumeSource \
      CephFSPersistentVolumeSource CephFSVolumeSource CinderPersistentVolumeSource \
      CinderVolumeSource FCVolumeSource FlexPersistentVolumeSource FlexVolumeSource \
      GCEPersistentDiskVolumeSource GlusterfsPersistentVolumeSource GlusterfsVolumeSource \
      ISCSIPersistentVolumeSource ISCSIVolumeSource NFSVolumeSource PortworxVolumeSource \
      QuobyteVolumeSource RBDPersistentVolumeSource RBDVolumeSource ScaleIOPersistentVolumeSource \
      ScaleIOVolumeSource StorageOSPersistentVolumeSource StorageOSVolumeSource
    readOnly | Makes every mount of it read-only; false by default. | 使该卷的所有挂载都只读；默认为 false。
    # CephFSPersistentVolumeSource CephFSVolumeSource CinderPersistentVolumeSource \
      CinderVolumeSource FlexPersistentVolumeSource FlexVolumeSource ISCSIPersistentVolumeSource \
      ISCSIVolumeSource RBDPersistentVolumeSource RBDVolumeSource ScaleIOPersistentVolumeSource \
      ScaleIOVolumeSource StorageOSPersistentVolumeSource StorageOSVolumeSource
    secretRef | The Secret with the login for the storage system. | 存有存储系统凭据的 Secret。
    """
}
