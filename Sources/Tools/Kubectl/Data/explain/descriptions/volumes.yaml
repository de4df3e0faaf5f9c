# Mounts, and the volumes that Kubernetes itself provides.
- types: [PersistentVolumeSpec, Volume]
  fields:
    csi: ["A volume that a Container Storage Interface (CSI) driver provides.", "由容器存储接口（CSI）驱动提供的卷。"]
    fc: ["A Fibre Channel block volume.", "光纤通道（FC）块存储卷。"]
    iscsi: ["An iSCSI block volume.", "iSCSI 块存储卷。"]
    nfs: ["An NFS export, which many nodes can mount at once.", "NFS 共享目录，可由多个节点同时挂载。"]
- types: [Volume]
  fields:
    configMap: ["Mounts the keys of a ConfigMap as files.", "把 ConfigMap 的各个键挂载为文件。"]
    emptyDir: ["A temporary directory that starts empty, survives container restarts and is deleted with the pod.", "初始为空的临时目录。容器重启后数据仍在，Pod 删除时一并删除。"]
    hostPath: ["Mounts a file or directory from the node's file system.", "挂载宿主机上的文件或目录。"]
    name: ["The name of the volume, which volumeMounts refer to. It must be a DNS label that is unique in the pod.", "卷的名称，供 volumeMounts 引用。必须是 DNS 标签，且在 Pod 内唯一。"]
    persistentVolumeClaim: ["Mounts the volume of a PersistentVolumeClaim in the same namespace.", "挂载同一命名空间中某个 PVC 绑定的卷。"]
    projected: ["Combines Secrets, ConfigMaps, downward API data and ServiceAccount tokens in one directory.", "投射卷，把 Secret、ConfigMap、Downward API 数据和 ServiceAccount 令牌合并到同一目录。"]
    secret: ["Mounts the keys of a Secret as files.", "把 Secret 的各个键挂载为文件。"]
    downwardAPI: ["Exposes pod fields and container resources as files, through the downward API.", "通过 Downward API 把 Pod 的字段和容器的资源信息挂载为文件。"]
    ephemeral: ["A generic ephemeral volume: a PersistentVolumeClaim that is created for the pod and deleted with it.", "通用临时卷，即为该 Pod 创建并随 Pod 一起删除的 PVC。"]
    image: ["Mounts the contents of an OCI image, read-only. Requires the ImageVolume feature gate.", "以只读方式挂载 OCI 镜像的内容。需要启用 ImageVolume 特性门控。"]
- types: [VolumeMount]
  fields:
    mountPropagation: ["How mounts under this path propagate: None, HostToContainer or Bidirectional (privileged containers only). Defaults to None.", "该路径下的挂载如何传播：None（不传播）、HostToContainer（从宿主机到容器）或 Bidirectional（双向，仅限特权容器）。默认为 None。"]
    recursiveReadOnly: ["Whether a read-only mount also makes its submounts read-only: Disabled, IfPossible or Enabled. Requires readOnly. Defaults to Disabled.", "只读挂载是否递归作用于子挂载：Disabled、IfPossible 或 Enabled。需要启用 readOnly。默认为 Disabled。"]
    subPathExpr: ["Like subPath, but $(NAME) expands to the container's environment variables. Cannot be combined with subPath.", "与 subPath 类似，但 $(NAME) 会展开为容器的环境变量。不能与 subPath 同时设置。"]
- types: [VolumeMountStatus]
  fields:
    mountPath: ["The path in the container at which the volume is mounted.", "卷在容器内的挂载路径。"]
    name: ["The name of the mounted volume.", "所挂载的卷的名称。"]
    readOnly: ["Whether the mount is read-only.", "该挂载是否只读。"]
    recursiveReadOnly: ["Whether the mount is recursively read-only: Enabled or Disabled. Unset for a writable mount.", "该挂载是否递归只读：Enabled 或 Disabled。可写的挂载不设置此字段。"]
- types: [VolumeDevice]
  fields:
    devicePath: ["The path in the container at which the block device appears.", "块设备在容器内的路径。"]
    name: ["The name of a pod volume that is backed by a PersistentVolumeClaim.", "Pod 中某个卷的名称，该卷必须来自 PVC。"]
- types: [ConfigMapVolumeSource, DownwardAPIVolumeSource, ProjectedVolumeSource, SecretVolumeSource]
  fields:
    defaultMode: ["The default permission bits of the files: octal from 0000 to 0777 in YAML, or decimal from 0 to 511. Defaults to 0644 (420).", "文件的默认权限，可写成八进制 0000 到 0777（仅限 YAML）或十进制 0 到 511。默认为 0644（420）。"]
- types: [ConfigMapProjection, ConfigMapVolumeSource, SecretProjection, SecretVolumeSource]
  fields:
    items: ["The keys to mount and their paths. Other keys are omitted. By default, every key becomes a file of the same name.", "要挂载的键及其路径，未列出的键不会挂载。默认每个键都挂载为同名文件。"]
- types: [SecretVolumeSource]
  fields:
    secretName: ["The name of a Secret in the pod's namespace.", "Secret 的名称，须与 Pod 在同一命名空间中。"]
- types: [DownwardAPIProjection, DownwardAPIVolumeSource]
  fields:
    items: ["The files to create, each from a pod field or container resource.", "要生成的文件，每个文件对应一个 Pod 字段或容器资源。"]
- types: [DownwardAPIVolumeFile]
  fields:
    fieldRef: ["Selects a field of the pod: its name, namespace, UID, labels or annotations.", "引用 Pod 的字段：名称、命名空间、UID、标签或注解。"]
- types: [DownwardAPIVolumeFile, KeyToPath]
  fields:
    mode: ["The permission bits of this file: octal from 0000 to 0777 in YAML, or decimal from 0 to 511. Defaults to the volume's defaultMode.", "该文件的权限，可写成八进制 0000 到 0777（仅限 YAML）或十进制 0 到 511。默认为卷的 defaultMode。"]
- types: [ClusterTrustBundleProjection, DownwardAPIVolumeFile, KeyToPath,
    ServiceAccountTokenProjection]
  fields:
    path: ["The path of the file, relative to the mount point. It cannot contain '..'.", "文件相对于挂载点的路径，不能包含“..”。"]
- types: [ProjectedVolumeSource]
  fields:
    sources: ["The sources to project into the volume.", "要投射到卷中的数据源。"]
- types: [VolumeProjection]
  fields:
    clusterTrustBundle: ["Projects the CA certificates of ClusterTrustBundles into a file. Requires the ClusterTrustBundleProjection feature gate.", "把 ClusterTrustBundle 中的 CA 证书投射为文件。需要启用 ClusterTrustBundleProjection 特性门控。"]
    configMap: ["Projects the keys of a ConfigMap.", "投射 ConfigMap 的键。"]
    downwardAPI: ["Projects pod fields and container resources through the downward API.", "通过 Downward API 投射 Pod 的字段和容器的资源信息。"]
    secret: ["Projects the keys of a Secret.", "投射 Secret 的键。"]
    serviceAccountToken: ["Projects a token for the pod's ServiceAccount. The kubelet rotates it before it expires.", "投射 Pod 的 ServiceAccount 令牌。kubelet 会在过期前自动轮换。"]
- types: [ServiceAccountTokenProjection, TokenRequest]
  fields:
    audience: ["The intended audience of the token. Defaults to the API server.", "令牌的受众。默认为 API 服务器。"]
    expirationSeconds: ["The requested lifetime of the token in seconds, at least 600. Defaults to 3600.", "申请的令牌有效期（秒），至少为 600。默认为 3600。"]
- types: [ClusterTrustBundleProjection]
  fields:
    labelSelector: ["Selects the signer's ClusterTrustBundles by label. If unset, it matches none; if empty, it matches all.", "按标签筛选该签名者的 ClusterTrustBundle。未设置时不匹配任何对象，空选择器匹配全部。"]
    name: ["The name of a single ClusterTrustBundle. Cannot be combined with signerName or labelSelector.", "单个 ClusterTrustBundle 的名称。不能与 signerName 或 labelSelector 同时设置。"]
    signerName: ["Selects the ClusterTrustBundles of this signer. Cannot be combined with name.", "选择该签名者的 ClusterTrustBundle。不能与 name 同时设置。"]
- types: [EmptyDirVolumeSource]
  fields:
    medium: ["The storage medium: \"\" for the node's default storage, or Memory for a tmpfs, whose files count toward the container's memory use. Defaults to \"\".", "存储介质：\"\" 表示节点的默认存储，Memory 表示 tmpfs，其中的文件计入容器的内存用量。默认为 \"\"。"]
    sizeLimit: ["The maximum size of the volume, such as 500Mi. No limit by default.", "卷的容量上限，例如 500Mi。默认不限制。"]
- types: [EphemeralVolumeSource]
  fields:
    volumeClaimTemplate: ["The template for the PersistentVolumeClaim, which is named POD_NAME-VOLUME_NAME.", "PVC 的模板。生成的 PVC 名为 POD_NAME-VOLUME_NAME。"]
- types: [PersistentVolumeClaimTemplate]
  fields:
    metadata: ["The labels and annotations to copy to the claim.", "要复制到 PVC 上的标签和注解。"]
    spec: ["The spec of the PersistentVolumeClaim to create.", "要创建的 PVC 的期望状态。"]
- types: [HostPathVolumeSource]
  fields:
    path: ["The path of the file or directory on the node.", "文件或目录在宿主机上的路径。"]
    type: ["What must exist at the path: Directory, File, Socket, CharDevice or BlockDevice. DirectoryOrCreate and FileOrCreate create it if it is missing. Defaults to \"\", which skips the check.", "路径上必须存在的文件类型：Directory、File、Socket、CharDevice 或 BlockDevice。DirectoryOrCreate 和 FileOrCreate 会在不存在时创建。默认为 \"\"，表示不检查。"]
- types: [LocalVolumeSource]
  fields:
    path: ["The full path of the directory or block device on the node.", "目录或块设备在节点上的完整路径。"]
- types: [ImageVolumeSource]
  fields:
    pullPolicy: ["When the kubelet pulls the image: Always, IfNotPresent or Never. Defaults to Always for the latest tag or no tag, and IfNotPresent otherwise.", "镜像拉取策略：Always、IfNotPresent 或 Never。标签为 latest 或未写标签时默认为 Always，否则为 IfNotPresent。"]
    reference: ["The image reference, in the same format as a container's image.", "镜像引用，格式与容器的 image 相同。"]
- types: [NFSVolumeSource]
  fields:
    path: ["The path that the NFS server exports.", "NFS 服务器导出的路径。"]
    server: ["The host name or IP address of the NFS server. It must be reachable from the node.", "NFS 服务器的主机名或 IP，必须能从节点访问。"]
- types: [FCVolumeSource, ISCSIPersistentVolumeSource, ISCSIVolumeSource]
  fields:
    lun: ["The logical unit number (LUN) on the target.", "目标端的逻辑单元号（LUN）。"]
- types: [FCVolumeSource]
  fields:
    targetWWNs: ["The worldwide names (WWNs) of the targets, used with lun.", "目标端的全球名称（WWN），与 lun 配合使用。"]
    wwids: ["The worldwide identifiers (WWIDs) of the volume. Set either this, or targetWWNs and lun.", "卷的全球标识符（WWID）。与 targetWWNs 加 lun 二选一。"]
- types: [ISCSIPersistentVolumeSource, ISCSIVolumeSource]
  fields:
    chapAuthDiscovery: ["Whether to use CHAP authentication for iSCSI discovery.", "iSCSI 发现阶段是否使用 CHAP 认证。"]
    chapAuthSession: ["Whether to use CHAP authentication for iSCSI sessions.", "iSCSI 会话是否使用 CHAP 认证。"]
    initiatorName: ["A custom iSCSI initiator name.", "自定义的 iSCSI 发起端名称。"]
    iqn: ["The iSCSI qualified name (IQN) of the target.", "目标端的 iSCSI 限定名称（IQN）。"]
    iscsiInterface: ["The name of the iSCSI interface. Defaults to \"default\", which uses TCP.", "iSCSI 接口的名称。默认为 default，即使用 TCP。"]
    portals: ["Additional target portals, each as IP or IP:PORT.", "其他目标门户，格式为 IP 或 IP:PORT。"]
    targetPortal: ["The target portal, as IP or IP:PORT. The port defaults to 3260.", "目标门户，格式为 IP 或 IP:PORT。端口默认为 3260。"]
- types: [AWSElasticBlockStoreVolumeSource, AzureDiskVolumeSource, CSIPersistentVolumeSource,
    CSIVolumeSource, CinderPersistentVolumeSource, CinderVolumeSource, FCVolumeSource,
    FlexPersistentVolumeSource, FlexVolumeSource, GCEPersistentDiskVolumeSource,
    ISCSIPersistentVolumeSource, ISCSIVolumeSource, LocalVolumeSource,
    PhotonPersistentDiskVolumeSource, PortworxVolumeSource, RBDPersistentVolumeSource,
    RBDVolumeSource, ScaleIOPersistentVolumeSource, ScaleIOVolumeSource,
    StorageOSPersistentVolumeSource, StorageOSVolumeSource, VsphereVirtualDiskVolumeSource]
  fields:
    fsType: ["The type of file system to mount, such as ext4 or xfs. Most volume types default to ext4.", "要挂载的文件系统类型，例如 ext4、xfs。多数卷类型默认为 ext4。"]
- types: [AWSElasticBlockStoreVolumeSource, AzureDiskVolumeSource, AzureFilePersistentVolumeSource,
    AzureFileVolumeSource, CSIPersistentVolumeSource, CSIVolumeSource, CephFSPersistentVolumeSource,
    CephFSVolumeSource, CinderPersistentVolumeSource, CinderVolumeSource, FCVolumeSource,
    FlexPersistentVolumeSource, FlexVolumeSource, GCEPersistentDiskVolumeSource,
    GlusterfsPersistentVolumeSource, GlusterfsVolumeSource, ISCSIPersistentVolumeSource,
    ISCSIVolumeSource, NFSVolumeSource, PortworxVolumeSource, QuobyteVolumeSource,
    RBDPersistentVolumeSource, RBDVolumeSource, ScaleIOPersistentVolumeSource, ScaleIOVolumeSource,
    StorageOSPersistentVolumeSource, StorageOSVolumeSource]
  fields:
    readOnly: ["Whether to force all mounts of the volume to be read-only. Defaults to false.", "是否强制以只读方式挂载该卷。默认为 false。"]
- types: [CephFSPersistentVolumeSource, CephFSVolumeSource, CinderPersistentVolumeSource,
    CinderVolumeSource, FlexPersistentVolumeSource, FlexVolumeSource, ISCSIPersistentVolumeSource,
    ISCSIVolumeSource, RBDPersistentVolumeSource, RBDVolumeSource, ScaleIOPersistentVolumeSource,
    ScaleIOVolumeSource, StorageOSPersistentVolumeSource, StorageOSVolumeSource]
  fields:
    secretRef: ["The Secret that holds the credentials for the storage system.", "保存存储系统凭据的 Secret。"]
- types: [PersistentVolumeClaimVolumeSource]
  fields:
    claimName: ["The name of a PersistentVolumeClaim in the pod's namespace.", "Pod 所在命名空间中 PVC 的名称。"]
    readOnly: ["Whether to force all mounts of the volume to be read-only. Defaults to false.", "是否强制以只读方式挂载该卷。默认为 false。"]
