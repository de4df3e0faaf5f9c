import Resources
import Store
import Tree

/// The admission plugins that give claims and Ingresses the default class.
public enum DefaultClasses {
  /// Gives a claim without a class the newest default StorageClass (`DefaultStorageClass`).
  public static func admit(
    _ claim: inout PersistentVolumeClaim, _ metadata: Metadata, classes: [any Record]
  ) {
    guard claim.spec.storageClassName == nil,
      metadata.annotations["volume.beta.kubernetes.io/storage-class"] == nil
    else { return }
    let defaults = classes.filter { StorageClass.isDefault($0.metadata) }
    claim.spec.storageClassName = newest(defaults)?.name
  }

  /// Gives an Ingress without a class the newest default IngressClass (`DefaultIngressClass`).
  public static func admit(
    _ ingress: inout Ingress, _ metadata: Metadata, _ store: Store
  ) throws(Status) {
    guard ingress.spec.ingressClassName == nil,
      metadata.annotations["kubernetes.io/ingress.class"] == nil
    else { return }
    let defaults = store.tables[Catalog.index(of: IngressClass.self)].sorted()
      .filter { $0.metadata.annotations[IngressClass.defaultAnnotation] == "true" }
    ingress.spec.ingressClassName = newest(defaults)?.name
  }

  private static func newest(_ records: [any Record]) -> (any Record)? {
    var best: (any Record)?
    for record in records {
      let time = record.metadata.creationTimestamp?.unixSeconds ?? 0
      if let bestTime = best?.metadata.creationTimestamp?.unixSeconds, time <= bestTime { continue }
      best = record
    }
    return best
  }
}
