import Cluster
import Narration
import Resources
import Timeline

// Finds what is new between two snapshots of a session, so that pictures can include it. API
// objects come from the store's history, and Docker's things from the journal's occurrences.
// `continues` is true if this snapshot follows the earlier one in the same history.
extension Snapshot {
  /// Everything that was created since an earlier state of the session, as far as the store's
  /// history goes back.
  package func creations(since earlier: Snapshot) -> [VisibleChange.Subject] {
    guard continues(earlier) else { return [] }
    let revision: Int64 = earlier.world.api.store.revision
    let events: Int = earlier.eventCount
    let objects: [VisibleChange.Subject] = world.api.store.history.reversed()
      .prefix { $0.revision > revision }.reversed()
      .filter { $0.old == nil && $0.kind != Catalog.events }.map { .object(kind: $0.kind, $0.key) }
    let kinds: [VisibleChange.Kind] = [.created, .built, .pulled, .tagged]
    let others: [VisibleChange] = world.journal.occurrences.reversed()
      .prefix { $0.eventCount >= events }.reversed()
      .flatMap { ChangeReader.changes(of: $0.occurrence) }
    return objects + others.filter { kinds.contains($0.kind) }.map(\.subject)
  }

  /// The things that the learner created or broke since an earlier state, without what controllers
  /// added.
  package func learnerSubjects(since earlier: Snapshot) -> [VisibleChange.Subject] {
    guard continues(earlier) else { return [] }
    let count: Int = timeline.position.injections - earlier.timeline.position.injections
    let faults: [VisibleChange] = timeline.injections(before: .max).prefix(count)
      .compactMap(ChangeReader.change(of:))
    let created: [VisibleChange.Subject] = creations(since: earlier)
    let hasContainer: Bool = created.contains { if case .container = $0 { true } else { false } }
    let byLearner: [VisibleChange.Subject] = created.filter { subject in
      switch subject {
      case .object(let kind, let key): world.api.store.get(kind, key)?.isAutomatic == false
      // A container's card names its image, and `docker run` may add an anonymous volume,
      // whose name has 64 characters.
      case .image: !hasContainer
      case .volume(let name, _): name.count < 64
      default: true
      }
    }
    return faults.map(\.subject)
      + (byLearner.count > Stage.subjectLimit ? mainSubjects(among: byLearner) : byLearner)
  }

  /// Picks the most informative of many subjects. An installer creates dozens of objects, and its
  /// nodes, or else its workloads, matter more than its roles.
  private func mainSubjects(among all: [VisibleChange.Subject]) -> [VisibleChange.Subject] {
    let nodes: [VisibleChange.Subject] = all.filter { $0.objectKind == Catalog.nodes }
    let components: [VisibleChange.Subject] = nodes.flatMap { node in
      world.controlPlaneParts(on: node.name).map { .component($0.0, host: node.name) }
    }
    let workloads: [VisibleChange.Subject] = all.filter { subject in
      subject.objectKind.map(Catalog.workloadKinds.contains) ?? true
    }
    return [nodes + components, workloads].first { !$0.isEmpty } ?? all
  }
}

extension Record {
  /// True for an object that the cluster creates by itself.
  fileprivate var isAutomatic: Bool {
    switch resource.kind {
    case "Lease", "Endpoints", "IPAddress", "CSINode": true
    case "ServiceAccount" where name == "default", "ConfigMap" where name == "kube-root-ca.crt":
      true
    default: metadata.controller != nil
    }
  }
}
