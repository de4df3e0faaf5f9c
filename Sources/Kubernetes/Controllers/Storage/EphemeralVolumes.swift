import ClusterAPI
import Resources
import Tree

/// Creates the claims of generic ephemeral volumes, which their pods own
/// (`pkg/controller/volume/ephemeral`).
enum EphemeralVolumes {
  /// Creates the missing claim with the reconciled key, if one of these pods has a template for it.
  static func createClaim(for pods: [Object<Pod>], _ context: inout Reconciliation) {
    for pod in pods where !pod.metadata.isBeingDeleted {
      let volume = pod.spec.volumes.first { pod.claimKey(of: $0) == context.key }
      guard let template = volume?.rest["ephemeral"]?["volumeClaimTemplate"],
        let body = try? PersistentVolumeClaim(tree: ["spec": template["spec"] ?? .emptyObject]),
        var metadata = try? Metadata(tree: template["metadata"] ?? .emptyObject)
      else { continue }
      metadata.name = context.key.name
      metadata.namespace = context.key.namespace
      metadata.ownerReferences = [pod.controllerReference]
      return context.create(Object(metadata, body))
    }
  }
}

extension Object where K == Pod {
  /// The claim behind one of the pod's volumes; nil for a volume of another type.
  package func claimKey(of volume: Volume) -> ObjectKey? {
    if let claim = volume.persistentVolumeClaim { return ObjectKey(namespace, claim.claimName) }
    return volume.rest["ephemeral"] == nil ? nil : ObjectKey(namespace, name + "-" + volume.name)
  }

  var claimKeys: [ObjectKey] { body.spec.volumes.compactMap(claimKey) }

  /// True once the kubelet has finished with a deleted pod, which only a finalizer then keeps
  /// (`podIsShutDown`).
  var isShutDown: Bool { metadata.isBeingDeleted && metadata.deletionGracePeriodSeconds == 0 }

  /// True if the pod blocks a claim's deletion (`podUsesPVC`). Any scheduled pod does, even a
  /// finished one. A pod stops blocking its ephemeral claims once it has shut down, because a
  /// foreground deletion of the pod waits for them.
  func blocksDeletion(_ claim: Object<PersistentVolumeClaim>) -> Bool {
    if spec.nodeName.isEmpty { return false }
    if spec.volumes.contains(where: { $0.persistentVolumeClaim?.claimName == claim.name }) {
      return true
    }
    return claim.metadata.controllerUID == uid && !isShutDown
  }
}

extension ControllerManager {
  /// The pods that name a claim.
  package func pods(using claim: ObjectKey) -> [Object<Pod>] { volumes.pods(using: claim, cache) }
}
