# In-tree volume types that predate CSI, with their status in 1.32.
- types: [PersistentVolumeSpec, Volume]
  fields:
    awsElasticBlockStore: ["An AWS Elastic Block Store volume. Deprecated: operations are redirected to the ebs.csi.aws.com CSI driver.", "AWS EBS 卷。已弃用，相关操作会转交给 CSI 驱动 ebs.csi.aws.com。"]
    azureDisk: ["An Azure data disk. Deprecated: operations are redirected to the disk.csi.azure.com CSI driver.", "Azure 数据盘。已弃用，相关操作会转交给 CSI 驱动 disk.csi.azure.com。"]
    azureFile: ["An Azure file share. Deprecated: operations are redirected to the file.csi.azure.com CSI driver.", "Azure 文件共享。已弃用，相关操作会转交给 CSI 驱动 file.csi.azure.com。"]
    cephfs: ["A CephFS file system. Deprecated and no longer supported.", "CephFS 文件系统。已弃用，不再支持。"]
    cinder: ["An OpenStack Cinder volume. Deprecated: operations are redirected to the cinder.csi.openstack.org CSI driver.", "OpenStack Cinder 卷。已弃用，相关操作会转交给 CSI 驱动 cinder.csi.openstack.org。"]
    flexVolume: ["A volume that a FlexVolume executable on the node mounts. Deprecated: use a CSI driver instead.", "由节点上的 FlexVolume 可执行文件挂载的卷。已弃用，请改用 CSI 驱动。"]
    flocker: ["A Flocker dataset. Deprecated and no longer supported.", "Flocker 数据集。已弃用，不再支持。"]
    gcePersistentDisk: ["A Google Compute Engine persistent disk. Deprecated: operations are redirected to the pd.csi.storage.gke.io CSI driver.", "GCE 持久盘。已弃用，相关操作会转交给 CSI 驱动 pd.csi.storage.gke.io。"]
    glusterfs: ["A GlusterFS volume. Deprecated and no longer supported.", "GlusterFS 卷。已弃用，不再支持。"]
    photonPersistentDisk: ["A Photon Controller persistent disk. Deprecated and no longer supported.", "Photon Controller 持久盘。已弃用，不再支持。"]
    portworxVolume: ["A Portworx volume. Deprecated: with CSI migration, operations are redirected to the pxd.portworx.com CSI driver.", "Portworx 卷。已弃用，启用 CSI 迁移后，相关操作会转交给 CSI 驱动 pxd.portworx.com。"]
    quobyte: ["A Quobyte volume. Deprecated and no longer supported.", "Quobyte 卷。已弃用，不再支持。"]
    rbd: ["A Ceph RADOS block device (RBD). Deprecated and no longer supported.", "Ceph RBD 块设备。已弃用，不再支持。"]
    scaleIO: ["A ScaleIO volume. Deprecated and no longer supported.", "ScaleIO 卷。已弃用，不再支持。"]
    storageos: ["A StorageOS volume. Deprecated and no longer supported.", "StorageOS 卷。已弃用，不再支持。"]
    vsphereVolume: ["A vSphere volume. Deprecated: operations are redirected to the csi.vsphere.vmware.com CSI driver.", "vSphere 卷。已弃用，相关操作会转交给 CSI 驱动 csi.vsphere.vmware.com。"]
- types: [Volume]
  fields:
    gitRepo: ["A clone of a Git repository. Deprecated: clone into an emptyDir from an init container instead.", "Git 仓库的克隆。已弃用，请改用 Init 容器把仓库克隆到 emptyDir。"]
- types: [AWSElasticBlockStoreVolumeSource, CinderPersistentVolumeSource, CinderVolumeSource,
    PortworxVolumeSource]
  fields:
    volumeID: ["The volume's ID in the storage system.", "卷在存储系统中的标识。"]
- types: [AWSElasticBlockStoreVolumeSource, GCEPersistentDiskVolumeSource]
  fields:
    partition: ["The partition to mount, numbered from 1. Defaults to the whole disk.", "要挂载的分区，从 1 开始编号。默认挂载整块磁盘。"]
- types: [AzureDiskVolumeSource]
  fields:
    cachingMode: ["The host caching mode: None, ReadOnly or ReadWrite. Defaults to ReadWrite.", "主机缓存模式：None、ReadOnly 或 ReadWrite。默认为 ReadWrite。"]
    diskName: ["The disk's name in Azure.", "磁盘在 Azure 中的名称。"]
    diskURI: ["The URI of the disk in Azure.", "磁盘在 Azure 中的 URI。"]
    kind: ["The kind of disk: Shared (several blob disks per storage account), Dedicated (one per account) or Managed. Defaults to Shared.", "磁盘的类型：Shared（多个 Blob 磁盘共用存储账户）、Dedicated（独占存储账户）或 Managed（托管磁盘）。默认为 Shared。"]
- types: [AzureFilePersistentVolumeSource, AzureFileVolumeSource]
  fields:
    secretName: ["The Secret that holds the Azure storage account's name and key.", "保存 Azure 存储账户名称和密钥的 Secret。"]
    shareName: ["The file share to mount.", "要挂载的文件共享。"]
- types: [AzureFilePersistentVolumeSource]
  fields:
    secretNamespace: ["The namespace of the Secret. Defaults to the pod's namespace.", "Secret 所在的命名空间。默认与 Pod 相同。"]
- types: [CephFSPersistentVolumeSource, CephFSVolumeSource, RBDPersistentVolumeSource,
    RBDVolumeSource]
  fields:
    monitors: ["The addresses of the Ceph monitors.", "Ceph Monitor 的地址。"]
    user: ["The RADOS user name. Defaults to admin.", "RADOS 用户名。默认为 admin。"]
- types: [CephFSPersistentVolumeSource, CephFSVolumeSource]
  fields:
    path: ["The directory in the Ceph file system to mount. Defaults to /.", "要挂载的 Ceph 文件系统目录。默认为 /。"]
    secretFile: ["The path of the user's keyring on the node, used if secretRef is unset. Defaults to /etc/ceph/user.secret.", "用户的 keyring 在节点上的路径，未设置 secretRef 时使用。默认为 /etc/ceph/user.secret。"]
- types: [RBDPersistentVolumeSource, RBDVolumeSource]
  fields:
    image: ["The name of the RBD image.", "RBD 镜像的名称。"]
    keyring: ["The path of the user's keyring on the node. Defaults to /etc/ceph/keyring.", "用户的 keyring 在节点上的路径。默认为 /etc/ceph/keyring。"]
    pool: ["The name of the RADOS pool. Defaults to rbd.", "RADOS 存储池的名称。默认为 rbd。"]
- types: [FlexPersistentVolumeSource, FlexVolumeSource]
  fields:
    driver: ["The name of the FlexVolume driver, as VENDOR/DRIVER.", "FlexVolume 驱动的名称，格式为 VENDOR/DRIVER。"]
    options: ["Additional options to pass to the driver.", "传给驱动的附加选项。"]
- types: [FlockerVolumeSource]
  fields:
    datasetName: ["The name of the Flocker dataset. Deprecated: use datasetUUID.", "Flocker 数据集的名称。已弃用，请改用 datasetUUID。"]
    datasetUUID: ["The UUID of the Flocker dataset.", "Flocker 数据集的 UUID。"]
- types: [GCEPersistentDiskVolumeSource]
  fields:
    pdName: ["The disk's name in Google Cloud.", "磁盘在 Google Cloud 中的名称。"]
- types: [GitRepoVolumeSource]
  fields:
    directory: ["The directory to clone into. A dot (.) means the volume's root. Defaults to a subdirectory named after the repository.", "克隆的目标目录。“.”表示卷的根目录。默认为与仓库同名的子目录。"]
    repository: ["The URL of the repository.", "仓库的 URL。"]
    revision: ["The commit to check out.", "要检出的提交。"]
- types: [GlusterfsPersistentVolumeSource, GlusterfsVolumeSource]
  fields:
    endpoints: ["The Endpoints object that lists the Gluster servers.", "列出 Gluster 服务器的 Endpoints 对象。"]
    path: ["The Gluster volume to mount.", "要挂载的 Gluster 卷。"]
- types: [GlusterfsPersistentVolumeSource]
  fields:
    endpointsNamespace: ["The namespace of the Endpoints object. Defaults to the namespace of the bound claim.", "Endpoints 所在的命名空间。默认与绑定的 PVC 相同。"]
- types: [PhotonPersistentDiskVolumeSource]
  fields:
    pdID: ["The disk's ID in Photon Controller.", "磁盘在 Photon Controller 中的标识。"]
- types: [QuobyteVolumeSource]
  fields:
    group: ["The group to map volume access to. Defaults to no group.", "访问卷时映射到的用户组。默认不映射。"]
    registry: ["The Quobyte registry servers, as comma-separated HOST:PORT pairs.", "Quobyte 注册服务器，格式为 HOST:PORT，多项用逗号分隔。"]
    tenant: ["The tenant that the volume belongs to.", "卷所属的租户。"]
    user: ["The user to map volume access to. Defaults to the ServiceAccount user.", "访问卷时映射到的用户。默认为 ServiceAccount 用户。"]
    volume: ["The existing volume to mount.", "要挂载的现有卷。"]
- types: [ScaleIOPersistentVolumeSource, ScaleIOVolumeSource]
  fields:
    gateway: ["The address of the ScaleIO API gateway.", "ScaleIO API 网关的地址。"]
    protectionDomain: ["The name of the ScaleIO protection domain.", "ScaleIO 保护域的名称。"]
    sslEnabled: ["Whether to use TLS for the connection to the gateway. Defaults to false.", "连接网关时是否使用 TLS。默认为 false。"]
    storageMode: ["The provisioning mode: ThinProvisioned or ThickProvisioned. Defaults to ThinProvisioned.", "制备模式：ThinProvisioned（精简）或 ThickProvisioned（厚置备）。默认为 ThinProvisioned。"]
    storagePool: ["The pool that holds the volume.", "卷所在的存储池。"]
    system: ["The name of the ScaleIO storage system.", "ScaleIO 存储系统的名称。"]
- types: [ScaleIOPersistentVolumeSource, ScaleIOVolumeSource, StorageOSPersistentVolumeSource,
    StorageOSVolumeSource]
  fields:
    volumeName: ["The volume's name in the storage system.", "卷在存储系统中的名称。"]
- types: [StorageOSPersistentVolumeSource, StorageOSVolumeSource]
  fields:
    volumeNamespace: ["The volume's namespace in StorageOS. Defaults to the pod's namespace.", "卷在 StorageOS 中的命名空间。默认与 Pod 的命名空间相同。"]
- types: [VsphereVirtualDiskVolumeSource]
  fields:
    storagePolicyID: ["The ID of the disk's storage policy.", "磁盘所用存储策略的标识。"]
    storagePolicyName: ["The name of the disk's storage policy.", "磁盘所用存储策略的名称。"]
    volumePath: ["The path of the volume's VMDK file in the datastore.", "卷的 VMDK 文件在数据存储中的路径。"]
