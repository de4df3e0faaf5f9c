import ClusterAPI
import Messages
import Resources
import Tree

/// A field of a claim that a volume must satisfy.
enum VolumeRequirement: String, CaseIterable {
  case storage, storageClassName, volumeMode, accessModes, selector

  typealias Volume = Object<PersistentVolume>

  /// The claim's value and the volume's, if they conflict.
  func conflict(_ claim: PersistentVolumeClaimSpec, _ volume: Volume) -> (String, String)? {
    let spec = volume.spec
    let name = claim.storageClassName ?? ""
    let requested: Quantity = claim.resources.requests["storage"] ?? .zero
    let size: Quantity = spec.capacity["storage"] ?? .zero
    return switch self {
    case .storage where size < requested: (requested.text, size.text)
    case .storageClassName where spec.storageClassName != name:
      (quoted(name), quoted(spec.storageClassName))
    case .volumeMode where spec.volumeMode != claim.volumeMode:
      (claim.volumeMode ?? "", spec.volumeMode ?? "")
    case .accessModes where !claim.accessModes.allSatisfy(spec.accessModes.contains):
      (claim.accessModes.joined(separator: ","), spec.accessModes.joined(separator: ","))
    case .selector where claim.selector?.requirements?.matches(volume.metadata.labels) == false:
      (Selector(claim.selector).text, quoted(Selector(labels: volume.metadata.labels).text))
    default: nil
    }
  }

  var setting: Setting {
    switch self {
    case .storage: .field("spec.resources.requests.storage")
    case .selector: .selector("spec.selector")
    default: .field("spec." + rawValue)
    }
  }

  /// The command whose output shows a claim's or volume's conflicting value.
  private func evidence(_ record: any Record, _ value: String) -> Evidence {
    switch self {
    case .storage, .volumeMode: return .line(rawValue, value, of: record)
    case .accessModes: return .yaml(record, shows: "- " + (value.split(separator: ",").last ?? ""))
    case .selector:
      return record is Volume
        ? Evidence("kubectl get pv --show-labels", shows: record.name)
        : .yaml(record, shows: "selector:")
    case .storageClassName:
      return record.tree["spec"]?[rawValue]?.string.map { .line(rawValue, $0, of: record) }
        ?? Evidence.yaml(record, shows: "").lacking("storageClassName: ")
    }
  }

  func reason(_ claim: VolumeBinder.Claim, _ volume: Volume) -> Reason? {
    guard let (wanted, found) = conflict(claim.spec, volume) else { return nil }
    let mismatch = Mismatch(rawValue, wanted: wanted, nearest: volume.title, found: found)
    let text: Text = mismatch.sentence(for: claim.title)
    return Reason(
      .init(claim), .mismatch(setting, wanted: wanted, found: found), text,
      fix: Text(
        "To bind them, \(self == .storageClassName ? "create the claim again with storageClassName: \(found); without the field, it gets the default class" : "correct the volume or create the claim again")",
        "要让两者绑定，请\(self == .storageClassName ? "用 storageClassName: \(found) 重建 PVC；省略该字段会使用默认存储类" : "改正 PV 或重建 PVC")"
      ), evidence: [evidence(claim, wanted), evidence(volume, found)])
  }
}
