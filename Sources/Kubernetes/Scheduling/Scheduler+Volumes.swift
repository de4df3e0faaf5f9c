import ClusterAPI
import Resources
import Tree

// Binds claims that wait for their first consumer (`Reserve` and `PreBind` of the VolumeBinding
// plugin).
extension Scheduler {
  enum VolumeProgress {
    case bound, waiting
    /// The claims can no longer be satisfied on this node.
    case conflict
  }

  /// A write that reserves `volume` for a claim. If `volume` is nil, it sets the claim's selected
  /// node instead.
  struct VolumeWrite: Sendable {
    let claim: ObjectKey
    var volume: String?
  }

  /// Reserves a matching volume for each unbound claim, or else selects this node for provisioning.
  /// The snapshot assumes both writes at once, so that the next pod sees them.
  mutating func bindVolumes(
    _ names: [String], of pod: Object<Pod>, on name: String, _ effects: inout Effects
  ) -> VolumeProgress {
    guard let node = snapshot.info(of: name)?.node else { return .conflict }
    var progress = VolumeProgress.bound
    for key in names.map({ ObjectKey(pod.namespace, $0) }) {
      guard let claim = snapshot.storage.claims[key] else { return .conflict }
      if claim.isBound {
        if snapshot.storage.volume(claim.volumeName)?.isReachable(from: node) == false {
          return .conflict
        }
        continue
      }
      progress = .waiting
      if let selected = claim.selectedNode {
        if selected != name { return .conflict }
      } else if !claim.volumeName.isEmpty || snapshot.storage.reservedVolume(for: claim) != nil {
        continue
      } else if let volume = VolumeBinding.match(claim, on: node, snapshot.storage) {
        reserve(volume, for: claim, on: node, &effects)
      } else if VolumeBinding.canProvision(claim, on: node, snapshot.storage) {
        snapshot.storage.assume(node: name, for: key)
        let annotations: Value = ["volume.kubernetes.io/selected-node": .string(name)]
        send(VolumeWrite(claim: key), ["metadata": ["annotations": annotations]], &effects)
      } else {
        return .conflict
      }
    }
    return progress
  }

  private mutating func reserve(
    _ volume: String, for claim: StorageView.Claim, on node: Object<Node>, _ effects: inout Effects
  ) {
    let rationale = Rationale(choice: {
      [fits = VolumeBinding.matches(claim, on: node, snapshot.storage)] in
      .smallest(
        of: fits, for: claim.key, requesting: claim.requested, on: node.name, by: "kube-scheduler")
    })
    snapshot.storage.assume(claim: claim.key, for: volume)
    let reference: Value = [
      "apiVersion": "v1", "kind": "PersistentVolumeClaim", "name": .string(claim.key.name),
      "namespace": .string(claim.key.namespace), "uid": .string(claim.uid),
    ]
    let change: Value = [
      "metadata": ["annotations": ["pv.kubernetes.io/bound-by-controller": "yes"]],
      "spec": ["claimRef": reference],
    ]
    send(VolumeWrite(claim: claim.key, volume: volume), change, rationale: rationale, &effects)
  }

  /// Reverts the snapshot after a failed write, and requeues the pods that use the claim
  /// (`Unreserve`).
  mutating func revert(_ write: VolumeWrite, _ effects: inout Effects) {
    if let volume = write.volume {
      // Only a reservation that the server has stored has a UID.
      if snapshot.storage.volume(volume)?.claimUID == "" {
        snapshot.storage.assume(claim: nil, for: volume)
      }
    } else {
      snapshot.storage.assume(node: nil, for: write.claim)
    }
    for binding in bindingsAwaitingVolumes
    where binding.pod.namespace == write.claim.namespace
      && queue[binding.pod]?.demand.content.claims.contains(write.claim.name) == true
    {
      bindingsAwaitingVolumes.removeAll { $0.pod == binding.pod }
      abandon(binding, &effects)
    }
  }

  private mutating func send(
    _ write: VolumeWrite, _ change: Value, rationale: Rationale? = nil, _ effects: inout Effects
  ) {
    var request: Request =
      write.volume.map { Request(.patch, Catalog.volumes, name: $0) }
      ?? Request(.patch, Catalog.claims, namespace: write.claim.namespace, name: write.claim.name)
    request.patchType = .merge
    request.user = .scheduler
    request.manager = "kube-scheduler"
    request.body = .tree(change)
    request.rationale = rationale
    lastTicket += 1
    volumeWrites[lastTicket] = write
    effects.send(request, Ticket(lastTicket))
  }
}
