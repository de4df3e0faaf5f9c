import Cluster
import Narration
import Resources
import Simulation
import Store

// Finds the recorded `Choice` behind a write, such as a pod's node, a claim's volume or the pod
// that was evicted.
extension Investigation {
  private static let maxChoices: Int = 3
  private static let searchedWrites: Int = 20_000

  /// Returns the choices behind a visible change.
  package func choices(at change: VisibleChange) -> [Choice] {
    guard let revision = change.revision, let write = world.api.store.change(revision) else {
      return []
    }
    if let choice = rationale(of: write)?.choice { return [choice] }
    // A claim's binding and a pod's eviction result from a choice recorded with an earlier write.
    let isClaim: Bool = change.kind == .bound && write.kind == Catalog.claims
    guard isClaim || change.kind == .evicted else { return [] }
    return choices(about: write.kind, write.key, until: revision).filter {
      $0.question == (isClaim ? .volume : .evictionVictim)
    }
  }

  /// Returns the choices that led to an object's state, newest first. The object may have been
  /// deleted.
  ///
  /// For a workload, these are its pods' latest choices: its last scale-down, or the placements and
  /// evictions since then.
  func choices(about kind: Int, _ key: ObjectKey, until revision: Int64 = .max) -> [Choice] {
    let isWorkload: Bool = CauseFinder.isWorkload(kind) && kind != Catalog.pods
    guard isWorkload || [Catalog.pods, Catalog.claims, Catalog.volumes].contains(kind) else {
      return []
    }
    let finder = CauseFinder(world)
    var found: [Choice] = []
    for write in world.api.store.history.suffix(Self.searchedWrites).reversed()
    where write.revision <= revision {
      if found.count == Self.maxChoices
        || write.kind == kind && write.old == nil && write.key == key
      {
        break
      }
      guard let rationale = rationale(of: write), rationale.hasChoice else { continue }
      let isConcerned: Bool = parties(to: write, rationale).contains { party in
        guard isWorkload else { return party == (kind, key) }
        guard party.kind == Catalog.pods, party.key.namespace == key.namespace else { return false }
        let pod: (any Record)? =
          party.key == write.key ? write.record : world.api.store.get(party.kind, party.key)
        return pod.map(finder.owners)?.contains { $0 == (kind, key.name) } ?? false
      }
      guard isConcerned else { continue }
      // A scale-down that removed all of a ReplicaSet's pods involved no choice, and it makes
      // earlier choices obsolete.
      guard let choice = rationale.choice else { if isWorkload { break } else { continue } }
      if isWorkload, let latest = found.first, latest.question != choice.question,
        [latest.question, choice.question].contains(.podToRemove) || choice.question == .node
      {
        break
      }
      found.append(choice)
    }
    return found
  }

  private func rationale(of write: Change) -> Rationale? {
    write.cause.flatMap { world.journal[$0] }?.rationale
  }

  /// The objects that the choice behind a write concerns.
  private func parties(to write: Change, _ rationale: Rationale) -> [(kind: Int, key: ObjectKey)] {
    var found: [(kind: Int, key: ObjectKey)] = [(write.kind, write.key)]
    if case .preemptor(let pod)? = rationale.fact { found.append((Catalog.pods, pod)) }
    if let pod = (write.new as? Object<ClusterEvent>)?.body.involvedObject {
      found.append((Catalog.pods, ObjectKey(pod.namespace, pod.name)))
    } else if let claim = (write.new as? Object<PersistentVolume>)?.spec.claimRef {
      found.append((Catalog.claims, ObjectKey(claim.namespace, claim.name)))
    } else if let volume = (write.new as? Object<PersistentVolumeClaim>)?.spec.volumeName {
      found.append((Catalog.volumes, ObjectKey("", volume)))
    }
    return found
  }
}
