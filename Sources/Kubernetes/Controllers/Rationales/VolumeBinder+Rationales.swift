import ClusterAPI
import Messages
import Resources
import Tree

extension VolumeBinder {
  /// Explains why a claim is bound to `volume`: it was the smallest match, was reserved, or was
  /// provisioned for the claim. Free volumes that do not fit are listed with their first conflict.
  func rationale(
    forBinding claim: Claim, to volume: Object<PersistentVolume>, _ cache: ClusterCache
  ) -> Rationale {
    let isSearched: Bool = claim.spec.volumeName.isEmpty && volume.spec.claimRef == nil
    let fits: [Object<PersistentVolume>] = isSearched ? matches(claim, cache) : []
    let free: [Object<PersistentVolume>] = cache.table(Catalog.volumes).records.prefix(20)
      .compactMap { $0 as? Object<PersistentVolume> }.filter {
        $0.spec.claimRef == nil && $0.name != volume.name
      }
    return Rationale(choice: {
      let chooser: String = ControllerName.volumeBinder.name
      let unfit: [Choice.Candidate] = free.compactMap { other in
        VolumeRequirement.allCases.lazy.compactMap { field in
          field.conflict(claim.spec, other).map {
            Choice.Candidate(
              other.name,
              Text("unsuitable \(field.rawValue): \($0.1)", "\(field.rawValue) 不符：\($0.1)"))
          }
        }.first
      }
      return .smallest(
        of: fits.map { ($0.name, $0.size) }, for: claim.key,
        requesting: claim.spec.resources.requests["storage"] ?? .zero, by: chooser, unfit: unfit)
        ?? Choice(
          .volume, by: chooser, for: claim.title, among: [.init(volume.name)] + unfit,
          winner: volume.name, Self.reservation(claim, volume))
    })
  }

  /// Explains a binding that was fixed in advance, without a search among the volumes.
  private static func reservation(_ claim: Claim, _ volume: Object<PersistentVolume>)
    -> Choice.Basis
  {
    if !claim.spec.volumeName.isEmpty {
      return .rule(
        .field("spec.volumeName"),
        Text("the claim names it in volumeName", "PVC 的 volumeName 指定了该卷"))
    }
    guard volume.name == "pvc-" + claim.uid else {
      return .rule(
        .field("spec.claimRef"),
        Text("its claimRef reserves it for that claim", "该卷的 claimRef 把它预留给了这个 PVC"))
    }
    let name: String = volume.spec.storageClassName
    return .rule(
      .field("spec.storageClassName"),
      Text(
        "no free volume matched, so StorageClass \(name) provisioned this one",
        "没有匹配的空闲 PV，StorageClass \(name) 便制备了这个卷"))
  }
}

extension Object<PersistentVolume> {
  var size: Quantity { self.spec.capacity["storage"] ?? .zero }
}
