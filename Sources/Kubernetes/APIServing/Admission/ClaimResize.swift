import ClusterAPI
import Messages
import Resources
import Store
import Tree

/// Lets a claim grow where its StorageClass allows it (`PersistentVolumeClaimResize`).
enum ClaimResize {
  private static func reason(
    for claim: Object<PersistentVolumeClaim>, _ storageClass: Object<StorageClass>?
  ) -> Reason {
    guard let storageClass else {
      return Reason(
        .command, .denied(.field("spec.resources.requests.storage")),
        Text(
          "\(claim.title) cannot grow, because it has no StorageClass that could expand its volume",
          "\(claim.title) 无法扩容，因为它没有能扩展卷的 StorageClass"),
        fix: Text("Create a larger volume and claim, and copy the data", "创建更大的 PV 和 PVC，再复制数据"),
        evidence: [Evidence("kubectl get storageclass")])
    }
    return Reason(
      .command, .missing(.field("allowVolumeExpansion")),
      Text(
        "\(claim.title) cannot grow, because \(storageClass.title) lacks allowVolumeExpansion: true",
        "\(claim.title) 无法扩容，因为 \(storageClass.title) 没有设置 allowVolumeExpansion: true"),
      fix: Text(
        "Set it if the driver can expand volumes, or copy the data to a larger claim",
        "如果驱动支持扩容，就设置该字段；否则把数据复制到更大的 PVC"),
      evidence: [.yaml(storageClass, shows: "").lacking("allowVolumeExpansion: true")]
    ).owned(by: .init(storageClass))
  }

  static func admit(
    _ claim: Object<PersistentVolumeClaim>, old: Object<PersistentVolumeClaim>, _ store: Store
  ) throws(Status) {
    guard let size = claim.spec.resources.requests["storage"],
      let before = old.spec.resources.requests["storage"], before < size
    else { return }
    func refuse(_ reason: String) -> Status { .forbidden(claim.resource, claim.name, reason) }
    guard old.status.phase == "Bound" else {
      throw refuse("Only bound persistent volume claims can be expanded")
    }
    let name = claim.spec.storageClassName ?? ""
    guard store.get(StorageClass.self, ObjectKey("", name))?.allowVolumeExpansion == true else {
      throw refuse(
        "only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support resize"
      ).because(reason(for: claim, store.get(StorageClass.self, ObjectKey("", name))))
    }
  }
}
