import Cluster
import Messages
import Resources
import Simulation
import Store

/// Finds the chain of visible changes that led to a given change.
///
/// The search follows the journal from each event to the event that scheduled it. That link is not
/// always a cause: a work queue's next item merely follows the previous item, and a periodic check
/// follows its timer. At such a link (a *detour* in the code), the search continues from the latest
/// change to the same object instead.
package struct CauseFinder {
  package struct Causes {
    /// The chain, oldest first. It ends with the change being explained.
    package var changes: [VisibleChange] = []
    /// The reason that the last change's controller gave for it.
    package var reason: Text?
    /// True if a timer separates the last two changes, so the earlier change may only have preceded
    /// the later one without causing it.
    package var followsTimer: Bool = false
    /// The earliest event that was reached.
    package var root: EventID
    /// The node whose missed heartbeats started the chain, if any.
    package var silentNode: String?
  }

  private let reader: ChangeReader
  private var world: World { _read { yield reader.world } }

  /// The maximum number of journal entries that one search visits.
  private static let maxEvents: Int = 100_000
  private static let periodicWakes: [TimerReason] = [.monitorNodes, .elect, .heartbeat, .measure]

  package init(_ world: World) { reader = ChangeReader(world) }

  /// Walks back from the event `id` and collects the changes that led to it.
  ///
  /// - Parameters:
  ///   - change: The change to explain, if the event made several. Defaults to its main change.
  ///   - limit: The maximum number of changes to return.
  package func causes(
    of id: EventID, change: VisibleChange? = nil, limit: Int = 30, _ index: inout CauseIndex
  ) -> Causes {
    var causes = Causes(root: id)
    guard var entry = world.journal[id] else { return causes }

    // Newest first, until it is reversed at the end.
    var steps: [VisibleChange] =
      (change ?? index.changes(in: entry, reader).main).map { [$0] } ?? []
    causes.reason = steps.first.flatMap(reason(for:))
    // A kube-proxy rule follows from the endpoint change in the same event.
    if let rule = change, rule.isRule, let endpoint = index.changes(in: entry, reader).main {
      steps.append(endpoint)
    }
    // Caches `latestChange(leadingTo:)`, because a chain of timers would repeat that search for the
    // same step many times.
    var cached: (stepCount: Int, change: VisibleChange?) = (0, nil)
    var wasProbed: Bool = false
    for _ in 0..<Self.maxEvents {
      causes.root = entry.id
      causes.silentNode = entry.notes.lazy.compactMap(\.silentNode).first

      if steps.count == 1, case .wake = entry.signal.body, entry.signal.isBackground {
        causes.followsTimer = true
      }
      // Stop at a typed command's request: the command's earlier requests did not cause it.
      guard causes.silentNode == nil, steps.count < limit,
        steps.last?.event != entry.id || !entry.isCommandRequest,
        let next = entry.cause.flatMap({ world.journal[$0] })
      else { break }
      let earlier: VisibleChange? = index.changes(in: next, reader).main
      guard let later = steps.last else {
        steps += earlier.map { [$0] } ?? []
        entry = next
        continue
      }
      // Decide whether the link to `next` is a real cause. It is not if that event concerns
      // something else, or if a preemption, a periodic timer or a probe led to `later`.
      var isDetour: Bool = earlier.map { !isRelated($0, later) } ?? false
      if preemptor(behind: later) != nil { isDetour = true }
      if case .wake(_, let wake) = entry.signal.body, Self.periodicWakes.contains(wake) {
        isDetour = true
      }
      if case .wake(_, .runtime(_, _, .probe)) = entry.signal.body {
        isDetour = true
        wasProbed = wasProbed || steps.count == 1
      }
      // A controller acts on its whole cache, which can be newer than the change that woke it.
      let mayBeStale: Bool = earlier != nil && isControlledCreation(later)
      if isDetour || mayBeStale, cached.stepCount != steps.count {
        cached = (steps.count, latestChange(leadingTo: later, &index))
      }
      if isDetour || mayBeStale, let latest = cached.change,
        let event = latest.event.flatMap({ world.journal[$0] }), isDetour || event.at >= next.at
      {
        steps.append(latest)
        entry = event
        continue
      }
      if let earlier, !isDetour { steps.append(earlier) }
      entry = next
    }
    if steps.count > 1, steps[0].kind == .exited, causes.reason == nil {
      // Nothing came between the container's start and its exit.
      if [.bound, .pulling, .started, .restarted].contains(steps[1].kind), !wasProbed {
        causes.reason = Text("Its main process ended.", "它的主进程结束了。")
      }
      causes.followsTimer = ![.killing, .probeFailed, .terminating, .evicted].contains(
        steps[1].kind)
    }
    causes.changes = steps.reversed()
    return causes
  }

  /// Returns the stated reason for a change. It looks at the change itself, then at the request's
  /// `Rationale`, then at the notes of the event and of the reconcile that sent the request.
  package func reason(for change: VisibleChange) -> Text? {
    guard change.reason == nil, let entry = change.event.flatMap({ world.journal[$0] }) else {
      return change.reason
    }
    if let reason = entry.rationale?.reason { return reason }
    var notes: [Note] = entry.notes
    if case .request = entry.signal.body, let sender = entry.cause.flatMap({ world.journal[$0] }) {
      notes += sender.notes
    }
    return notes.first(where: \.isReason)?.text
  }

  /// Returns the pod for which the scheduler evicted the change's subject, or nil if the change is
  /// not a preemption.
  private func preemptor(behind change: VisibleChange) -> ObjectKey? {
    guard change.kind == .evicted,
      case .preemptor(let pod)? = change.event.flatMap({ world.journal[$0] })?.rationale?.fact
    else { return nil }
    return pod
  }

  /// Returns the newest visible change to an object, to a workload or pod that it controls or, for
  /// a Service, to one of its EndpointSlices.
  package func latestChange(of kind: Int, _ key: ObjectKey, _ index: inout CauseIndex)
    -> VisibleChange?
  {
    let isWorkload: Bool = Self.isWorkload(kind) && kind != Catalog.pods
    for write in world.api.store.history.reversed() {
      let mayBeRelevant: Bool =
        write.kind == kind || isWorkload && Self.isWorkload(write.kind)
        || write.kind == Catalog.endpointSlices
      guard mayBeRelevant, write.key.namespace == key.namespace else { continue }
      let isSameObject: Bool = write.kind == kind && write.key == key
      let isDependent: Bool =
        isWorkload && Self.isWorkload(write.kind)
        && owners(of: write.record).contains { $0 == (kind, key.name) }
      let isSlice: Bool =
        kind == Catalog.services && write.kind == Catalog.endpointSlices
        && write.record.metadata.labels[EndpointSlice.serviceLabel] == key.name
      guard isSameObject || isDependent || isSlice,
        let entry = write.cause.flatMap({ world.journal[$0] }),
        let change = index.changes(in: entry, reader).last(where: { $0.revision == write.revision })
      else { continue }
      return change
    }
    return nil
  }

  /// Returns the newest earlier change that can explain `later`: the creation of its preemptor, a
  /// change to an evicted pod's node, or a change to the same object or top-level workload.
  private func latestChange(leadingTo later: VisibleChange, _ index: inout CauseIndex)
    -> VisibleChange?
  {
    guard let event = later.event, let end = world.journal.number(of: event) else { return nil }
    let node: String? = (record(of: later) as? Object<Pod>)?.spec.nodeName
    let preemptor: ObjectKey? = preemptor(behind: later)
    let workload: String? = Self.isWorkload(later.subject.objectKind) ? root(of: later) : nil
    return index.lastChange(in: max(0, end - Self.maxEvents)..<end, reader) { earlier in
      let kind: Int? = earlier.subject.objectKind
      if let preemptor {
        guard case .object(Catalog.pods, preemptor) = earlier.subject else { return false }
        return earlier.kind == .created
      }
      if later.kind == .evicted, kind == Catalog.nodes, earlier.subject.name == node { return true }
      if later.kind == .evicted, later.actor == ControllerName.taintEviction.name { return false }
      if kind == later.subject.objectKind, earlier.subject.name == later.subject.name {
        return true
      }
      return workload != nil && Self.isWorkload(kind) && earlier.kind != later.kind
        && root(of: earlier) == workload && isRelated(earlier, later)
    }
  }

  /// Returns false if `earlier` concerns something unrelated to `later` and so cannot be its cause.
  private func isRelated(_ earlier: VisibleChange, _ later: VisibleChange) -> Bool {
    let isSameName: Bool = earlier.subject.name == later.subject.name
    guard let earlierKind = earlier.subject.objectKind, let laterKind = later.subject.objectKind
    else {
      if case (.container, .container) = (earlier.subject, later.subject) { return isSameName }
      if case (.image, .image) = (earlier.subject, later.subject) { return isSameName }
      // One command may pull the images of several containers.
      if case (.image(let image, _), .container(let name, let host)) = (
        earlier.subject, later.subject
      ) {
        let engine: DockerEngine? = world.dockers.first { $0.host == host }
        let containerImage: String? = engine?.containers.first { $0.name == name }?.createOptions
          .image
        return containerImage.map { ImageName($0).repository == ImageName(image).repository }
          ?? true
      }
      return earlier.kind != .leader
    }
    if earlierKind == laterKind, isSameName { return true }
    if laterKind == Catalog.nodes { return false }
    if earlierKind == Catalog.pods, laterKind == Catalog.pods {
      // One pod makes room for another, or is replaced by it.
      if later.kind == .bound { return [.deleted, .evicted, .completed].contains(earlier.kind) }
      let losses: [VisibleChange.Kind] = [
        .terminating, .evicted, .deleted, .released, .completed, .labeled,
      ]
      // A pod is created after a sibling is lost or becomes ready, and is terminated after any
      // sibling's change but its termination. A released or relabeled pod may have left its owner.
      let isCause: Bool =
        later.kind == .created
        ? losses.contains(earlier.kind) || earlier.kind == .ready
        : later.kind == .terminating && earlier.kind != .terminating
      return isCause
        && (root(of: earlier) == root(of: later) || earlier.kind == .released
          || earlier.kind == .labeled)
    }
    if Self.isWorkload(earlierKind), Self.isWorkload(laterKind) {
      // A deleted owner no longer leads to the top-level workload.
      return root(of: earlier) == root(of: later)
        || record(of: later)?.metadata.controller?.name == earlier.subject.name
    }
    return earlierKind != laterKind && earlierKind != Catalog.services
  }

  private func isControlledCreation(_ change: VisibleChange) -> Bool {
    change.kind == .created && change.subject.objectKind == Catalog.pods
      && record(of: change)?.metadata.controller != nil
  }

  /// True for a pod and for the kinds that run pods, such as Deployment. `kind` is a `Catalog`
  /// index.
  package static func isWorkload(_ kind: Int?) -> Bool {
    kind.map { $0 != Catalog.services && Catalog.workloadKinds.contains($0) } ?? false
  }

  /// Returns the object that a change concerns, as of that change. If the write was to another
  /// kind, such as an Event, this returns the object's current version instead.
  private func record(of change: VisibleChange) -> (any Record)? {
    guard case .object(let kind, let key) = change.subject else { return nil }
    let write: Change? = change.revision.flatMap { world.api.store.change($0) }
    return write?.kind == kind ? write?.record : world.api.store.get(kind, key)
  }

  /// Returns `NAMESPACE/NAME` of the top-level workload that owns the change's subject.
  private func root(of change: VisibleChange) -> String {
    guard let record = record(of: change) else { return change.subject.name }
    return record.namespace + "/" + (owners(of: record).last?.name ?? record.name)
  }

  /// Returns an object's chain of controlling owners, nearest first, up to three levels.
  package func owners(of record: any Record) -> [(kind: Int, name: String)] {
    var found: [(kind: Int, name: String)] = []
    var next: (any Record)? = record
    while found.count < 3, let owner = next?.metadata.controller,
      let kind = Catalog.workloadKinds.first(where: {
        world.api.type($0).resource.kind == owner.kind
      })
    {
      found.append((kind, owner.name))
      next = world.api.store.get(kind, ObjectKey(record.namespace, owner.name))
    }
    return found
  }
}

extension VisibleChange {
  /// True for a change to kube-proxy's rules, which results from an endpoint change in the same
  /// event.
  fileprivate var isRule: Bool { kind == .ruleAdded || kind == .ruleRemoved }
}

extension [VisibleChange] {
  /// The change that represents an event: its last change other than a kube-proxy rule change.
  var main: VisibleChange? { last { !$0.isRule } }
}

extension JournalEntry {
  fileprivate var isCommandRequest: Bool {
    if case .request(let request, _) = signal.body {
      !request.client.isClusterComponent
    } else {
      false
    }
  }
}
