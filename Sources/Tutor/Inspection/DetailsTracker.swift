import Cluster
import Messages
import Narration
import Pictures
import Resources
import Snapshots
import Store
import Timeline
import Why

/// Tracks a session across the web view's frames, and reports which things' details must be
/// computed again. A frame is the state of the session after one input line.
///
/// Details are recomputed only when this tracker reports a change. If you make `inspect` or the
/// details depend on more state, add that state here, in `state(of:_:in:)`.
///
/// Details also mention values that change constantly, such as ages and etcd's revision. The
/// tracker ignores those, so a caller that caches details must show when they were computed.
package struct DetailsTracker {
  /// The state that a thing's details depend on. The details are outdated when it changes.
  private struct Version: Equatable {
    /// The thing as each scene shows it.
    var cards: [Card] = []
    var record: (any Record)?
    var state: [AnyHashable] = []

    static func == (left: Version, right: Version) -> Bool {
      left.record === right.record && left.cards == right.cards && left.state == right.state
    }
  }

  private var cache = DetailsCache()
  private var language: Language?
  /// The IDs of the frame's things.
  private var ids: [String] = []
  private var versions: [String: Version] = [:]
  /// Pairs of IDs. The details of `dependent` also describe `source`, so they change with it.
  private var links: [(source: String, dependent: String)] = []
  /// The lines that injected faults, newest first.
  private var faults: [String] = []

  package init() {}

  /// The details of a thing in the frame that the tracker has advanced to.
  package mutating func details(of id: String, in snapshot: Snapshot, since earlier: Snapshot?)
    -> ThingDetails?
  {
    if versions[id] != nil { return snapshot.details(of: id, since: earlier, &cache) }
    // The thing has left the picture. It may still exist, as the nodes do in Docker's scene.
    let isObject: Bool = !snapshot.isMachinery(kind: Card.kindAndKey(ofID: id).kind)
    if isObject, cache.record(of: id, in: snapshot) == nil { return nil }
    var details: ThingDetails? = snapshot.details(of: id, since: earlier, &cache)
    details?.isManifest = false
    return details
  }

  /// Moves to the next frame, and returns the IDs of the things that changed, appeared or
  /// disappeared.
  ///
  /// - Parameters:
  ///   - earlier: The previous frame's snapshot; nil if it belongs to a different world.
  ///   - changes: The visible changes since then.
  package mutating func advance(
    to snapshot: Snapshot, from earlier: Snapshot?, scenes: Scenes, changes: [VisibleChange]
  ) -> [String] {
    let isTranslated: Bool = language != snapshot.language
    language = snapshot.language
    let earlier: Snapshot? = isTranslated ? nil : earlier
    let continues: Bool = earlier.map(snapshot.continues) ?? false
    cache.move(from: earlier, to: snapshot, machines: scenes.machines, changes: changes)
    let old = isTranslated ? [:] : versions
    let oldLinks = links
    let oldFaults = faults
    let oldIDs: [String] = ids
    readVersions(of: scenes, in: snapshot)
    let gone: [String] = oldIDs.filter { versions[$0] == nil }
    links = Self.links(in: scenes)
    faults = snapshot.timeline.injections(before: .max).compactMap(\.faultLine)

    var outdated = Set(ids.filter { versions[$0] != old[$0] } + gone)
    for change in changes where change.subject.objectKind != nil {
      outdated.formUnion(snapshot.sceneNames(of: change.subject))
    }
    // Propagate over two links: from a pod to its Service and Ingress, or to its ReplicaSet and
    // Deployment.
    for _ in 0..<2 {
      outdated.formUnion(
        (oldLinks + links).filter { outdated.contains($0.source) }.map(\.dependent))
    }
    if !changes.isEmpty || !continues || snapshot.endedLines.last?.hasFailed == true {
      outdated.formUnion([ClusterScene.clientID, ClusterScene.controlPlaneID])
    }
    if earlier.map(snapshot.mayHaveEditedKubeconfig) == true { cache.kubeconfig = nil }
    if snapshot.isAtEvent || cache.kubeconfig == nil { outdated.insert(ClusterScene.clientID) }
    // A new fault outdates every object, because any of them may be waiting for that component.
    return gone
      + ids.filter { outdated.contains($0) || versions[$0]?.record != nil && faults != oldFaults }
  }

  private mutating func readVersions(of scenes: Scenes, in snapshot: Snapshot) {
    ids = []
    versions = [:]
    var investigation = Investigation(snapshot)
    defer { cache.investigation = investigation }
    for thing in scenes.cluster.cards + scenes.objects.cards {
      if versions[thing.id] == nil {
        ids.append(thing.id)
        let record: (any Record)? = cache.record(of: thing.id, in: snapshot)
        var state: [AnyHashable] = state(
          of: thing, scenes.machines.components[thing.id], in: snapshot)
        // A thing's problems can depend on any other state, so compare the `why` answers
        // themselves.
        if let subject = record.map(Reason.Subject.init)
          ?? Self.subject(of: thing, investigation, snapshot)
        {
          state += [investigation.answers(about: subject), snapshot.hidesCauses]
        }
        versions[thing.id] = Version(record: record, state: state)
      }
      versions[thing.id]?.cards.append(thing)
    }
  }

  private static func subject(of thing: Card, _ investigation: Investigation, _ snapshot: Snapshot)
    -> Reason.Subject?
  {
    snapshot.container(withCardID: thing.id).flatMap {
      investigation.dockerSubject(named: $0.id, prefix: "container")
    }
  }

  /// Returns the state that a thing's details depend on, besides its record and its scene entries.
  private mutating func state(
    of thing: Card, _ component: Component?, in snapshot: Snapshot
  )
    -> [AnyHashable]
  {
    if let component { return state(of: component, in: snapshot) }
    switch thing.idKind {
    case "Container": return snapshot.container(withCardID: thing.id).map { [$0] } ?? []
    case "Host" where snapshot.world.isLaboratory, "Pod" where snapshot.world.isLaboratory:
      guard let fabric = snapshot.world.network?.fabric else { return [] }
      let spaces = fabric.spaces.filter { $0.name == thing.name }
      return [Overview(of: spaces, in: fabric, containers: [:])]
    default:
      // An unhealthy object can be blocked by anything in the cluster, so any write outdates it.
      return thing.health == .ok ? [] : [snapshot.world.api.store.revision]
    }
  }

  private mutating func state(of component: Component, in snapshot: Snapshot) -> [AnyHashable] {
    var clients: [Component?] = [component]
    var state: [AnyHashable] = [snapshot.world.kubelets.names.count, snapshot.hidesCauses]
    switch component {
    case .apiServer, .etcd: clients = [nil]
    case .container(let place): clients += snapshot.world.roles(ofContainer: place)
    case .scheduler:
      state += [
        snapshot.world.scheduler.queue.count, snapshot.world.api.store.tables[Catalog.pods].count,
      ]
    case .controllerManager: state += snapshot.world.controllers.queues.map(\.keys.count)
    default: break
    }
    for client in clients {
      guard let write = cache.causes.lastWrite(by: client, in: snapshot.world.journal) else {
        continue
      }
      // Event IDs are reused on other branches, so compare the time and revisions too.
      state += [write.id, write.at, write.revisions]
    }
    return state
  }

  private static func links(in scenes: Scenes) -> [(source: String, dependent: String)] {
    let docker = scenes.cluster.cards.filter { ["Container", "Network"].contains($0.idKind) }
    let children = (scenes.objects.cards + docker).compactMap { thing in
      thing.enclosingID.map { (thing.id, $0) }
    }
    let links = scenes.objects.links + scenes.cluster.links
    // A pod lists its network policies, and a Docker network its containers.
    let mutual = links.filter { $0.kind == .joins || $0.from.hasPrefix("NetworkPolicy ") }
    return children + links.filter { $0.kind != .joins }.map { ($0.to, $0.from) }
      + mutual.map { ($0.from, $0.to) }
  }
}

extension Injection {
  fileprivate var faultLine: String? {
    switch self {
    case .fault, .machineFault, .placeholders: line
    default: nil
    }
  }
}

extension Snapshot {
  /// True after a command that may have changed what `kubectl config view` prints.
  fileprivate func mayHaveEditedKubeconfig(since earlier: Snapshot) -> Bool {
    let count: Int = max(0, timeline.position.injections - earlier.timeline.position.injections)
    return timeline.injections(before: .max).prefix(count).compactMap(\.line).contains { line in
      ["config", "CONFIG", "minikube", "gcloud"].contains { line.contains($0) }
    }
  }
}
