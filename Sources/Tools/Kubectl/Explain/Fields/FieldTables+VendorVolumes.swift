extension FieldTables {
  /// Types of volume from before CSI, with their standing in 1.32.
  static let vendorVolumes = """
    # PersistentVolumeSpec Volume
    awsElasticBlockStore | An EBS disk of AWS; deprecated, a CSI driver now does the work. | AWS 的 EBS 磁盘；已弃用，现由 CSI 驱动接管。
    azureDisk | A disk of Azure; deprecated, a CSI driver now does the work. | Azure 的磁盘；已弃用，现由 CSI 驱动接管。
    azureFile | A file share of Azure; deprecated, a CSI driver now does the work. | Azure 的文件共享；已弃用，现由 CSI 驱动接管。
    cephfs | A Ceph file system; this type no longer works. | Ceph 文件系统；此类型已不再可用。
    cinder | A disk of OpenStack; deprecated, a CSI driver now does the work. | OpenStack 的磁盘；已弃用，现由 CSI 驱动接管。
    flexVolume | Storage that a program on the node mounts; deprecated in favour of csi. | 由节点上的程序挂载的存储；已弃用，请改用 csi。
    flocker | A dataset of Flocker; this type no longer works. | Flocker 数据集；此类型已不再可用。
    gcePersistentDisk | A disk of Google Cloud; deprecated, a CSI driver now does the work. | Google Cloud 的磁盘；已弃用，现由 CSI 驱动接管。
    glusterfs | A GlusterFS volume; this type no longer works. | GlusterFS 卷；此类型已不再可用。
    photonPersistentDisk | A disk of Photon Controller; this type no longer works. | Photon Controller 的磁盘；此类型已不再可用。
    portworxVolume | A Portworx volume; deprecated, a CSI driver now does the work. | Portworx 卷；已弃用，现由 CSI 驱动接管。
    quobyte | A Quobyte volume; this type no longer works. | Quobyte 卷；此类型已不再可用。
    rbd | A block device of Ceph; this type no longer works. | Ceph 块设备；此类型已不再可用。
    scaleIO | A ScaleIO volume; this type no longer works. | ScaleIO 卷；此类型已不再可用。
    storageos | A StorageOS volume; this type no longer works. | StorageOS 卷；此类型已不再可用。
    vsphereVolume | A disk of vSphere; deprecated, a CSI driver now does the work. | vSphere 的磁盘；已弃用，现由 CSI 驱动接管。
    # Volume
    gitRepo | A clone of a Git repository; deprecated, let an init container clone instead. | Git 仓库的克隆；已弃用，请改由 Init 容器克隆。
    # AWSElasticBlockStoreVolumeSource CinderPersistentVolumeSource CinderVolumeSource \
      PortworxVolumeSource
    volumeID | The volume's ID in the storage system. | 卷在存储系统中的标识。
    # AWSElasticBlockStoreVolumeSource GCEPersistentDiskVolumeSource
    partition | The partition to mount, counted from 1; by default the whole disk. | 要挂载的分区，从 1 开始编号；默认为整块磁盘。
    # AzureDiskVolumeSource
    cachingMode | How the host caches the disk; ReadWrite by default. | 主机如何缓存该磁盘；默认为 ReadWrite。
    diskName | The disk's name in Azure. | 磁盘在 Azure 中的名称。
    diskURI | The disk's full address in Azure. | 磁盘在 Azure 中的完整地址。
    kind | A Managed disk, or a blob in a Dedicated or Shared (the default) storage account. | 托管磁盘（Managed），或位于专用（Dedicated）、共享（Shared，默认）存储账户中的 Blob。
    # AzureFilePersistentVolumeSource AzureFileVolumeSource
    secretName | The Secret with the login for the storage account. | 存有存储账户凭据的 Secret。
    shareName | The file share to mount. | 要挂载的文件共享。
    # AzureFilePersistentVolumeSource
    secretNamespace | The namespace of the Secret; by default the pod's. | Secret 所在的命名空间；默认与 Pod 相同。
    # CephFSPersistentVolumeSource CephFSVolumeSource RBDPersistentVolumeSource RBDVolumeSource
    monitors | The addresses of Ceph's monitors. | Ceph 监视器的地址。
    user | The Ceph user to log in as; admin by default. | 登录 Ceph 所用的用户；默认为 admin。
    # CephFSPersistentVolumeSource CephFSVolumeSource
    path | The folder to mount; / by default. | 要挂载的目录；默认为 /。
    secretFile | The node's file with the user's key, where there is no secretRef. | 未设置 secretRef 时，节点上存放用户密钥的文件。
    # RBDPersistentVolumeSource RBDVolumeSource
    image | The block device's name in its pool. | 块设备在存储池中的名称。
    keyring | The node's file with the user's key; /etc/ceph/keyring by default. | 节点上存放用户密钥的文件；默认为 /etc/ceph/keyring。
    pool | The pool that holds it; rbd by default. | 所在的存储池；默认为 rbd。
    # FlexPersistentVolumeSource FlexVolumeSource
    driver | The program that mounts it, as vendor/name. | 负责挂载的程序，写作“厂商/名称”。
    options | Settings that are handed to that program. | 传给挂载程序的设置。
    # FlockerVolumeSource
    datasetName | The dataset by its name. | 按名称指定数据集。
    datasetUUID | The dataset by its UUID. | 按 UUID 指定数据集。
    # GCEPersistentDiskVolumeSource
    pdName | The disk's name in Google Cloud. | 磁盘在 Google Cloud 中的名称。
    # GitRepoVolumeSource
    directory | The folder to clone into; a dot means the volume itself. | 克隆到哪个目录；“.”表示卷的根目录。
    repository | The address to clone from. | 要克隆的仓库地址。
    revision | The commit to check out. | 要检出的提交。
    # GlusterfsPersistentVolumeSource GlusterfsVolumeSource
    endpoints | The Endpoints object that lists the Gluster servers. | 列出 Gluster 服务器的 Endpoints 对象。
    path | The Gluster volume to mount. | 要挂载的 Gluster 卷。
    # GlusterfsPersistentVolumeSource
    endpointsNamespace | The namespace of the Endpoints; by default the claim's. | Endpoints 所在的命名空间；默认与申领相同。
    # PhotonPersistentDiskVolumeSource
    pdID | The disk's ID in Photon Controller. | 磁盘在 Photon Controller 中的标识。
    # QuobyteVolumeSource
    group | The group as which files are accessed. | 以哪个组的身份访问文件。
    registry | Quobyte's registry servers, as host:port with commas between. | Quobyte 的注册服务器，写作 host:port，以逗号分隔。
    tenant | The tenant that the volume belongs to. | 卷所属的租户。
    user | The user as whom files are accessed. | 以哪个用户的身份访问文件。
    volume | The existing volume to mount. | 要挂载的现有卷。
    # ScaleIOPersistentVolumeSource ScaleIOVolumeSource
    gateway | Where ScaleIO's API is reached. | ScaleIO API 的访问地址。
    protectionDomain | The group of servers that holds the pool. | 存储池所在的保护域。
    sslEnabled | Speaks TLS to the gateway; false by default. | 与网关通信时使用 TLS；默认为 false。
    storageMode | ThinProvisioned (the default) takes space as needed, ThickProvisioned at once. | ThinProvisioned（默认）按需占用空间，ThickProvisioned 一次占足。
    storagePool | The pool that holds the volume. | 卷所在的存储池。
    system | The ScaleIO installation, by name. | ScaleIO 系统的名称。
    # ScaleIOPersistentVolumeSource ScaleIOVolumeSource StorageOSPersistentVolumeSource \
      StorageOSVolumeSource
    volumeName | The volume's name in the storage system. | 卷在存储系统中的名称。
    # StorageOSPersistentVolumeSource StorageOSVolumeSource
    volumeNamespace | The volume's namespace inside StorageOS; by default the pod's. | 卷在 StorageOS 中的命名空间；默认与 Pod 的相同。
    # VsphereVirtualDiskVolumeSource
    storagePolicyID | The ID of the disk's storage policy. | 磁盘所用存储策略的标识。
    storagePolicyName | The name of the disk's storage policy. | 磁盘所用存储策略的名称。
    volumePath | The disk's VMDK file in its datastore. | 磁盘在数据存储中的 VMDK 文件。
    """
}
