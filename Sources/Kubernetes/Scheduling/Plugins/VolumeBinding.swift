import Resources
import Tree

/// Rejects nodes on which the pod's claims have no reachable volume and cannot get one
/// (pkg/scheduler/framework/plugins/volumebinding).
enum VolumeBinding {
  static let name = "VolumeBinding"

  /// The state of one pod's claims.
  struct State: Sendable {
    var bound: [StorageView.Volume] = []
    /// Unbound claims whose class is WaitForFirstConsumer.
    var delayed: [StorageView.Claim] = []
    /// The names of all of the pod's claims.
    var names: [String] = []
  }

  /// The claims that a pod uses, those made for its ephemeral volumes included.
  static func claims(of spec: PodSpec, pod: String) -> [String] {
    spec.volumes.compactMap { volume in
      if let claim = volume.persistentVolumeClaim { return claim.claimName }
      return volume.rest["ephemeral"] == nil ? nil : pod + "-" + volume.name
    }
  }

  static func prepare(_ cycle: inout Cycle, _ snapshot: NodeSnapshot) {
    if cycle.demand.claims.isEmpty { return }
    var state = State()
    state.names = cycle.demand.claims
    var isUnbound = false
    for name in cycle.demand.claims {
      let key = ObjectKey(cycle.demand.namespace, name)
      guard let claim = snapshot.storage.claims[key] else {
        return rejectPod(&cycle, "persistentvolumeclaim \"\(name)\" not found")
      }
      if claim.phase == "Lost" {
        return rejectPod(
          &cycle,
          "persistentvolumeclaim \"\(name)\" bound to non-existent persistentvolume \"\(claim.volumeName)\""
        )
      }
      if claim.isBeingDeleted {
        return rejectPod(&cycle, "persistentvolumeclaim \"\(name)\" is being deleted")
      }
      if claim.isBound {
        guard let volume = snapshot.storage.volume(claim.volumeName) else { continue }
        state.bound.append(volume)
      } else if isDelayed(claim, snapshot.storage) {
        state.delayed.append(claim)
      } else {
        isUnbound = true
      }
    }
    if isUnbound { return rejectPod(&cycle, "pod has unbound immediate PersistentVolumeClaims") }
    cycle.volumes = state
  }

  private static func isDelayed(_ claim: StorageView.Claim, _ storage: StorageView) -> Bool {
    guard claim.volumeName.isEmpty, let name = claim.storageClass else { return false }
    return storage.storageClass(name)?.waitsForConsumer ?? false
  }

  private static func rejectPod(_ cycle: inout Cycle, _ reason: String) {
    cycle.preFilterRejection = Rejection(name, .unresolvable, reason)
  }

  static func filter(_ info: NodeRecord, _ state: State, _ storage: StorageView) -> Rejection? {
    var reasons: [String] = []
    if !state.bound.allSatisfy({ $0.isReachable(from: info.node) }) {
      reasons.append("node(s) had volume node affinity conflict")
    }
    var taken: [String] = []
    let canBind = state.delayed.allSatisfy { claim in
      if let node = claim.selectedNode { return node == info.node.name }
      if let volume = storage.reservedVolume(for: claim) {
        return volume.isReachable(from: info.node)
      }
      guard let name = match(claim, on: info.node, storage, except: taken) else {
        return canProvision(claim, on: info.node, storage)
      }
      taken.append(name)
      return true
    }
    if !canBind { reasons.append("node(s) didn't find available persistent volumes to bind") }
    return reasons.isEmpty ? nil : Rejection(name, .unresolvable, reasons)
  }

  /// The smallest unclaimed volume that satisfies the claim on this node, or on any
  /// (`FindMatchingVolume`).
  static func match(
    _ claim: StorageView.Claim, on node: Object<Node>?, _ storage: StorageView,
    except taken: [String] = []
  ) -> String? {
    matches(claim, on: node, storage, except: taken).min { $0.size < $1.size }?.name
  }

  static func matches(
    _ claim: StorageView.Claim, on node: Object<Node>?, _ storage: StorageView,
    except taken: [String] = []
  ) -> [(name: String, size: Quantity)] {
    var found: [(name: String, size: Quantity)] = []
    for name in storage.volumeNames {
      guard let volume = storage.volume(name), volume.claim == nil, !taken.contains(name),
        volume.phase.isEmpty || volume.phase == "Available",
        volume.storageClass == claim.storageClass ?? "", volume.volumeMode == claim.volumeMode,
        Quantity.compare(volume.capacity, claim.requested) >= 0,
        claim.accessModes.allSatisfy({ volume.accessModes.contains($0) }),
        claim.matcher?.matches(volume.labels) ?? true, node.map(volume.isReachable) ?? true
      else { continue }
      found.append((name, volume.capacity))
    }
    return found
  }

  static func canProvision(
    _ claim: StorageView.Claim, on node: Object<Node>, _ storage: StorageView
  ) -> Bool {
    guard let name = claim.storageClass, let found = storage.storageClass(name),
      !found.provisioner.isEmpty, found.provisioner != "kubernetes.io/no-provisioner"
    else { return false }
    return found.topologies.isEmpty || found.topologies.contains { $0.matches(node) }
  }
}
