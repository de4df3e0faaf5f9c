# Types of volume from before CSI, with their standing in 1.32.
- types: [PersistentVolumeSpec, Volume]
  fields:
    awsElasticBlockStore:
      en: An EBS disk of AWS; deprecated, a CSI driver now does the work.
      zh-Hans: AWS 的 EBS 磁盘；已弃用，现由 CSI 驱动接管。
    azureDisk:
      en: A disk of Azure; deprecated, a CSI driver now does the work.
      zh-Hans: Azure 的磁盘；已弃用，现由 CSI 驱动接管。
    azureFile:
      en: A file share of Azure; deprecated, a CSI driver now does the work.
      zh-Hans: Azure 的文件共享；已弃用，现由 CSI 驱动接管。
    cephfs:
      en: A Ceph file system; this type no longer works.
      zh-Hans: Ceph 文件系统；此类型已不再可用。
    cinder:
      en: A disk of OpenStack; deprecated, a CSI driver now does the work.
      zh-Hans: OpenStack 的磁盘；已弃用，现由 CSI 驱动接管。
    flexVolume:
      en: Storage that a program on the node mounts; deprecated in favour of csi.
      zh-Hans: 由节点上的程序挂载的存储；已弃用，请改用 csi。
    flocker:
      en: A dataset of Flocker; this type no longer works.
      zh-Hans: Flocker 数据集；此类型已不再可用。
    gcePersistentDisk:
      en: A disk of Google Cloud; deprecated, a CSI driver now does the work.
      zh-Hans: Google Cloud 的磁盘；已弃用，现由 CSI 驱动接管。
    glusterfs:
      en: A GlusterFS volume; this type no longer works.
      zh-Hans: GlusterFS 卷；此类型已不再可用。
    photonPersistentDisk:
      en: A disk of Photon Controller; this type no longer works.
      zh-Hans: Photon Controller 的磁盘；此类型已不再可用。
    portworxVolume:
      en: A Portworx volume; deprecated, a CSI driver now does the work.
      zh-Hans: Portworx 卷；已弃用，现由 CSI 驱动接管。
    quobyte:
      en: A Quobyte volume; this type no longer works.
      zh-Hans: Quobyte 卷；此类型已不再可用。
    rbd:
      en: A block device of Ceph; this type no longer works.
      zh-Hans: Ceph 块设备；此类型已不再可用。
    scaleIO:
      en: A ScaleIO volume; this type no longer works.
      zh-Hans: ScaleIO 卷；此类型已不再可用。
    storageos:
      en: A StorageOS volume; this type no longer works.
      zh-Hans: StorageOS 卷；此类型已不再可用。
    vsphereVolume:
      en: A disk of vSphere; deprecated, a CSI driver now does the work.
      zh-Hans: vSphere 的磁盘；已弃用，现由 CSI 驱动接管。
- types: [Volume]
  fields:
    gitRepo:
      en: A clone of a Git repository; deprecated, let an init container clone instead.
      zh-Hans: Git 仓库的克隆；已弃用，请改由 Init 容器克隆。
- types: [AWSElasticBlockStoreVolumeSource, CinderPersistentVolumeSource, CinderVolumeSource,
    PortworxVolumeSource]
  fields:
    volumeID:
      en: The volume's ID in the storage system.
      zh-Hans: 卷在存储系统中的标识。
- types: [AWSElasticBlockStoreVolumeSource, GCEPersistentDiskVolumeSource]
  fields:
    partition:
      en: The partition to mount, counted from 1; by default the whole disk.
      zh-Hans: 要挂载的分区，从 1 开始编号；默认为整块磁盘。
- types: [AzureDiskVolumeSource]
  fields:
    cachingMode:
      en: How the host caches the disk; ReadWrite by default.
      zh-Hans: 主机如何缓存该磁盘；默认为 ReadWrite。
    diskName:
      en: The disk's name in Azure.
      zh-Hans: 磁盘在 Azure 中的名称。
    diskURI:
      en: The disk's full address in Azure.
      zh-Hans: 磁盘在 Azure 中的完整地址。
    kind:
      en: A Managed disk, or a blob in a Dedicated or Shared (the default) storage account.
      zh-Hans: 托管磁盘（Managed），或位于专用（Dedicated）、共享（Shared，默认）存储账户中的 Blob。
- types: [AzureFilePersistentVolumeSource, AzureFileVolumeSource]
  fields:
    secretName:
      en: The Secret with the login for the storage account.
      zh-Hans: 存有存储账户凭据的 Secret。
    shareName:
      en: The file share to mount.
      zh-Hans: 要挂载的文件共享。
- types: [AzureFilePersistentVolumeSource]
  fields:
    secretNamespace:
      en: The namespace of the Secret; by default the pod's.
      zh-Hans: Secret 所在的命名空间；默认与 Pod 相同。
- types: [CephFSPersistentVolumeSource, CephFSVolumeSource, RBDPersistentVolumeSource,
    RBDVolumeSource]
  fields:
    monitors:
      en: The addresses of Ceph's monitors.
      zh-Hans: Ceph 监视器的地址。
    user:
      en: The Ceph user to log in as; admin by default.
      zh-Hans: 登录 Ceph 所用的用户；默认为 admin。
- types: [CephFSPersistentVolumeSource, CephFSVolumeSource]
  fields:
    path:
      en: The folder to mount; / by default.
      zh-Hans: 要挂载的目录；默认为 /。
    secretFile:
      en: The node's file with the user's key, where there is no secretRef.
      zh-Hans: 未设置 secretRef 时，节点上存放用户密钥的文件。
- types: [RBDPersistentVolumeSource, RBDVolumeSource]
  fields:
    image:
      en: The block device's name in its pool.
      zh-Hans: 块设备在存储池中的名称。
    keyring:
      en: The node's file with the user's key; /etc/ceph/keyring by default.
      zh-Hans: 节点上存放用户密钥的文件；默认为 /etc/ceph/keyring。
    pool:
      en: The pool that holds it; rbd by default.
      zh-Hans: 所在的存储池；默认为 rbd。
- types: [FlexPersistentVolumeSource, FlexVolumeSource]
  fields:
    driver:
      en: The program that mounts it, as vendor/name.
      zh-Hans: 负责挂载的程序，写作“厂商/名称”。
    options:
      en: Settings that are handed to that program.
      zh-Hans: 传给挂载程序的设置。
- types: [FlockerVolumeSource]
  fields:
    datasetName:
      en: The dataset by its name.
      zh-Hans: 按名称指定数据集。
    datasetUUID:
      en: The dataset by its UUID.
      zh-Hans: 按 UUID 指定数据集。
- types: [GCEPersistentDiskVolumeSource]
  fields:
    pdName:
      en: The disk's name in Google Cloud.
      zh-Hans: 磁盘在 Google Cloud 中的名称。
- types: [GitRepoVolumeSource]
  fields:
    directory:
      en: The folder to clone into; a dot means the volume itself.
      zh-Hans: 克隆到哪个目录；“.”表示卷的根目录。
    repository:
      en: The address to clone from.
      zh-Hans: 要克隆的仓库地址。
    revision:
      en: The commit to check out.
      zh-Hans: 要检出的提交。
- types: [GlusterfsPersistentVolumeSource, GlusterfsVolumeSource]
  fields:
    endpoints:
      en: The Endpoints object that lists the Gluster servers.
      zh-Hans: 列出 Gluster 服务器的 Endpoints 对象。
    path:
      en: The Gluster volume to mount.
      zh-Hans: 要挂载的 Gluster 卷。
- types: [GlusterfsPersistentVolumeSource]
  fields:
    endpointsNamespace:
      en: The namespace of the Endpoints; by default the claim's.
      zh-Hans: Endpoints 所在的命名空间；默认与申领相同。
- types: [PhotonPersistentDiskVolumeSource]
  fields:
    pdID:
      en: The disk's ID in Photon Controller.
      zh-Hans: 磁盘在 Photon Controller 中的标识。
- types: [QuobyteVolumeSource]
  fields:
    group:
      en: The group as which files are accessed.
      zh-Hans: 以哪个组的身份访问文件。
    registry:
      en: Quobyte's registry servers, as host:port with commas between.
      zh-Hans: Quobyte 的注册服务器，写作 host:port，以逗号分隔。
    tenant:
      en: The tenant that the volume belongs to.
      zh-Hans: 卷所属的租户。
    user:
      en: The user as whom files are accessed.
      zh-Hans: 以哪个用户的身份访问文件。
    volume:
      en: The existing volume to mount.
      zh-Hans: 要挂载的现有卷。
- types: [ScaleIOPersistentVolumeSource, ScaleIOVolumeSource]
  fields:
    gateway:
      en: Where ScaleIO's API is reached.
      zh-Hans: ScaleIO API 的访问地址。
    protectionDomain:
      en: The group of servers that holds the pool.
      zh-Hans: 存储池所在的保护域。
    sslEnabled:
      en: Speaks TLS to the gateway; false by default.
      zh-Hans: 与网关通信时使用 TLS；默认为 false。
    storageMode:
      en: ThinProvisioned (the default) takes space as needed, ThickProvisioned at once.
      zh-Hans: ThinProvisioned（默认）按需占用空间，ThickProvisioned 一次占足。
    storagePool:
      en: The pool that holds the volume.
      zh-Hans: 卷所在的存储池。
    system:
      en: The ScaleIO installation, by name.
      zh-Hans: ScaleIO 系统的名称。
- types: [ScaleIOPersistentVolumeSource, ScaleIOVolumeSource, StorageOSPersistentVolumeSource,
    StorageOSVolumeSource]
  fields:
    volumeName:
      en: The volume's name in the storage system.
      zh-Hans: 卷在存储系统中的名称。
- types: [StorageOSPersistentVolumeSource, StorageOSVolumeSource]
  fields:
    volumeNamespace:
      en: The volume's namespace inside StorageOS; by default the pod's.
      zh-Hans: 卷在 StorageOS 中的命名空间；默认与 Pod 的相同。
- types: [VsphereVirtualDiskVolumeSource]
  fields:
    storagePolicyID:
      en: The ID of the disk's storage policy.
      zh-Hans: 磁盘所用存储策略的标识。
    storagePolicyName:
      en: The name of the disk's storage policy.
      zh-Hans: 磁盘所用存储策略的名称。
    volumePath:
      en: The disk's VMDK file in its datastore.
      zh-Hans: 磁盘在数据存储中的 VMDK 文件。
