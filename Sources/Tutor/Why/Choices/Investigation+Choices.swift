import Cluster
import Narration
import Resources
import Simulation
import Store

extension Investigation {
  private static let mostChoices: Int = 3
  private static let searchedWrites: Int = 20_000

  /// The choices that an event made.
  package func choices(at change: VisibleChange) -> [Choice] {
    guard let revision = change.revision, let write = world.api.store.change(revision) else {
      return []
    }
    if let choice = rationale(of: write)?.choice { return [choice] }
    // A claim's status and an evicted pod's report a choice that an earlier write made.
    let isClaim: Bool = change.kind == .bound && write.kind == Catalog.claims
    guard isClaim || change.kind == .evicted else { return [] }
    return choices(about: write.kind, write.key, until: revision).filter {
      $0.question == (isClaim ? .volume : .evictionVictim)
    }
  }

  /// The choices that led to the state of an object, the latest first. The object may be gone.
  ///
  /// A workload answers with its pods' latest choices: its last scale-down, or the placements and victims since.
  func choices(about kind: Int, _ key: ObjectKey, until revision: Int64 = .max) -> [Choice] {
    let isWorkload: Bool = CauseFinder.isWorkload(kind) && kind != Catalog.pods
    guard isWorkload || [Catalog.pods, Catalog.claims, Catalog.volumes].contains(kind) else {
      return []
    }
    let finder = CauseFinder(world)
    var found: [Choice] = []
    for write in world.api.store.history.suffix(Self.searchedWrites).reversed()
    where write.revision <= revision {
      if found.count == Self.mostChoices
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
      // A workload that removed all of a ReplicaSet's pods made no choice, and the earlier ones are history.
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
