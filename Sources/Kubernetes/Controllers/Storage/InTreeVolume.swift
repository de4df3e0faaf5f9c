/// An in-tree volume type that has been migrated to a CSI driver (`k8s.io/csi-translation-lib`).
package struct InTreeVolume: Sendable {
  /// The name of the volume source's field, such as `gcePersistentDisk`.
  package let field: String
  /// The field within the volume source that identifies the disk.
  package let handle: String
  /// The in-tree provisioner's name in a StorageClass.
  let plugin: String
  package let driver: String

  package static let all: [InTreeVolume] = [
    ("gcePersistentDisk", "pdName", "gce-pd", "pd.csi.storage.gke.io"),
    ("awsElasticBlockStore", "volumeID", "aws-ebs", "ebs.csi.aws.com"),
    ("azureDisk", "diskURI", "azure-disk", "disk.csi.azure.com"),
    ("azureFile", "shareName", "azure-file", "file.csi.azure.com"),
    ("cinder", "volumeID", "cinder", "cinder.csi.openstack.org"),
    ("vsphereVolume", "volumePath", "vsphere-volume", "csi.vsphere.vmware.com"),
    ("portworxVolume", "volumeID", "portworx-volume", "pxd.portworx.com"),
  ].map { InTreeVolume(field: $0, handle: $1, plugin: "kubernetes.io/" + $2, driver: $3) }
}
