import ClusterAPI
import Resources
import Tree

/// Adopts and releases objects, so that a controller owns those that match its selector
/// (`pkg/controller/controller_ref_manager.go`).
extension Reconciliation {
  mutating func adopt(_ record: any Record, kind: Int, by owner: any Record) {
    patchOwners(of: record, kind: kind, with: owner.controllerReference.tree)
  }

  mutating func release(_ record: any Record, kind: Int, from owner: any Record) {
    patchOwners(of: record, kind: kind, with: ["$patch": "delete", "uid": .string(owner.uid)])
  }

  /// Adopts a pod that has no controller, with a note.
  mutating func adopt(pod: Object<Pod>, by owner: any Record) {
    adopt(pod, kind: Catalog.pods, by: owner)
    note(
      "\(owner.name) adopts \(pod.name): its labels match and it has no controller.",
      "\(owner.name) 收养 \(pod.name)：标签匹配且没有控制器管理它。")
  }

  /// Releases a pod whose labels no longer match, with a note.
  mutating func release(pod: Object<Pod>, from owner: any Record) {
    release(pod, kind: Catalog.pods, from: owner)
    noteAction(
      "\(owner.name) releases pod \(pod.name): its labels no longer match.",
      "\(owner.name) 释放 Pod \(pod.name)：标签不再匹配。")
  }

  /// The UID makes the patch fail if the object was replaced meanwhile.
  private mutating func patchOwners(of record: any Record, kind: Int, with entry: Value) {
    patch(
      record, kind: kind, ["metadata": ["ownerReferences": [entry], "uid": .string(record.uid)]])
  }
}
