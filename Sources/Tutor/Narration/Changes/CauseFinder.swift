import Cluster
import Messages
import Resources
import Simulation
import Store

/// Follows a visible change back through the changes that led to it.
///
/// The journal records which event scheduled which, but that is not always a reason: a work queue's next
/// item follows the previous one, and a periodic check follows its timer. There the search continues
/// with the latest change of the same object instead.
package struct CauseFinder {
  package struct Causes {
    /// The earliest first, ending with the change that was asked about.
    package var changes: [VisibleChange] = []
    /// The reason that the last change's controller gave for it.
    package var reason: Text?
    /// True if a timer lies between the last change and the one before it, which may then merely have come earlier.
    package var followsTimer: Bool = false
    /// The earliest event that was reached.
    package var root: EventID
    /// The node whose missing heartbeats began it all.
    package var silentNode: String?
  }

  private let reader: ChangeReader
  private var world: World { _read { yield reader.world } }

  private static let mostEvents: Int = 100_000
  private static let periodicWakes: [TimerReason] = [.monitorNodes, .elect, .heartbeat, .measure]

  package init(_ world: World) { reader = ChangeReader(world) }

  /// - Parameters:
  ///   - change: one of the event's changes; by default its last.
  ///   - limit: the most changes to return.
  package func causes(
    of id: EventID, change: VisibleChange? = nil, limit: Int = 30, _ index: inout CauseIndex
  ) -> Causes {
    var causes = Causes(root: id)
    guard var entry = world.journal[id] else { return causes }

    var steps: [VisibleChange] =
      (change ?? index.changes(in: entry, reader).main).map { [$0] } ?? []
    causes.reason = steps.first.flatMap(reason(for:))
    if let rule = change, rule.isRule, let endpoint = index.changes(in: entry, reader).main {
      steps.append(endpoint)
    }
    // A chain of timers asks about the same step again and again.
    var shortcut: (stepCount: Int, change: VisibleChange?) = (0, nil)
    var wasProbed: Bool = false
    for _ in 0..<Self.mostEvents {
      causes.root = entry.id
      causes.silentNode = entry.notes.lazy.compactMap(\.silentNode).first

      if steps.count == 1, case .wake = entry.signal.body, entry.signal.isBackground {
        causes.followsTimer = true
      }
      // What a command did earlier is not the cause of what it does next.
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
      if isDetour || mayBeStale, shortcut.stepCount != steps.count {
        shortcut = (steps.count, latestChange(leadingTo: later, &index))
      }
      if isDetour || mayBeStale, let other = shortcut.change,
        let event = other.event.flatMap({ world.journal[$0] }), isDetour || event.at >= next.at
      {
        steps.append(other)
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

  /// The reason that a change's own record, its request or the reconcile that sent it gives.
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

  private func preemptor(behind change: VisibleChange) -> ObjectKey? {
    guard change.kind == .evicted,
      case .preemptor(let pod)? = change.event.flatMap({ world.journal[$0] })?.rationale?.fact
    else { return nil }
    return pod
  }

  /// The newest visible change of an object, or of a pod or ReplicaSet that it controls.
  package func latestChange(of kind: Int, _ key: ObjectKey, _ index: inout CauseIndex)
    -> VisibleChange?
  {
    let isWorkload: Bool = Self.isWorkload(kind) && kind != Catalog.pods
    for write in world.api.store.history.reversed() {
      let mayConcern: Bool =
        write.kind == kind || isWorkload && Self.isWorkload(write.kind)
        || write.kind == Catalog.endpointSlices
      guard mayConcern, write.key.namespace == key.namespace else { continue }
      let isOwn: Bool = write.kind == kind && write.key == key
      let isDependent: Bool =
        isWorkload && Self.isWorkload(write.kind)
        && owners(of: write.record).contains { $0 == (kind, key.name) }
      let isSlice: Bool =
        kind == Catalog.services && write.kind == Catalog.endpointSlices
        && write.record.metadata.labels[EndpointSlice.serviceLabel] == key.name
      guard isOwn || isDependent || isSlice, let entry = write.cause.flatMap({ world.journal[$0] }),
        let change = index.changes(in: entry, reader).last(where: { $0.revision == write.revision })
      else { continue }
      return change
    }
    return nil
  }

  private func latestChange(leadingTo later: VisibleChange, _ index: inout CauseIndex)
    -> VisibleChange?
  {
    guard let event = later.event, let end = world.journal.number(of: event) else { return nil }
    let node: String? = (record(of: later) as? Object<Pod>)?.spec.nodeName
    let preemptor: ObjectKey? = preemptor(behind: later)
    let workload: String? = Self.isWorkload(later.subject.objectKind) ? root(of: later) : nil
    return index.lastChange(in: max(0, end - Self.mostEvents)..<end, reader) { earlier in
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

  /// False if an earlier change concerns something else, and so can only have preceded the later one.
  private func isRelated(_ earlier: VisibleChange, _ later: VisibleChange) -> Bool {
    let isSameName: Bool = earlier.subject.name == later.subject.name
    guard let first = earlier.subject.objectKind, let second = later.subject.objectKind else {
      if case (.container, .container) = (earlier.subject, later.subject) { return isSameName }
      if case (.image, .image) = (earlier.subject, later.subject) { return isSameName }
      // One command may pull the images of several containers.
      if case (.image(let image, _), .container(let name, let host)) = (
        earlier.subject, later.subject
      ) {
        let engine: DockerEngine? = world.dockers.first { $0.host == host }
        let own: String? = engine?.containers.first { $0.name == name }?.order.image
        return own.map { ImageName($0).repository == ImageName(image).repository } ?? true
      }
      return earlier.kind != .leader
    }
    if first == second, isSameName { return true }
    if second == Catalog.nodes { return false }
    if first == Catalog.pods, second == Catalog.pods {
      // One pod makes room for another, or is replaced by it.
      if later.kind == .bound { return [.deleted, .evicted, .completed].contains(earlier.kind) }
      let losses: [VisibleChange.Kind] = [
        .terminating, .evicted, .deleted, .released, .completed, .labeled,
      ]
      let isCause: Bool =
        later.kind == .created
        ? losses.contains(earlier.kind) || earlier.kind == .ready
        : later.kind == .terminating && earlier.kind != .terminating
      return isCause
        && (root(of: earlier) == root(of: later) || earlier.kind == .released
          || earlier.kind == .labeled)
    }
    if Self.isWorkload(first), Self.isWorkload(second) {
      // A deleted owner no longer leads to the top-level workload.
      return root(of: earlier) == root(of: later)
        || record(of: later)?.metadata.controller?.name == earlier.subject.name
    }
    return first != second && first != Catalog.services
  }

  private func isControlledCreation(_ change: VisibleChange) -> Bool {
    change.kind == .created && change.subject.objectKind == Catalog.pods
      && record(of: change)?.metadata.controller != nil
  }

  package static func isWorkload(_ kind: Int?) -> Bool {
    kind.map { $0 != Catalog.services && Catalog.workloadKinds.contains($0) } ?? false
  }

  /// The object that a change concerns. An Event's is looked up, because the write is the Event itself.
  private func record(of change: VisibleChange) -> (any Record)? {
    guard case .object(let kind, let key) = change.subject else { return nil }
    let write: Change? = change.revision.flatMap { world.api.store.change($0) }
    return write?.kind == kind ? write?.record : world.api.store.get(kind, key)
  }

  /// The namespace and name of the top-level workload.
  private func root(of change: VisibleChange) -> String {
    guard let record = record(of: change) else { return change.subject.name }
    return record.namespace + "/" + (owners(of: record).last?.name ?? record.name)
  }

  /// An object's controller, that one's controller, and so on.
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
  /// A proxy rule follows from the endpoint change in the same event.
  fileprivate var isRule: Bool { kind == .ruleAdded || kind == .ruleRemoved }
}

extension [VisibleChange] {
  /// The change that stands for all changes of one event.
  var main: VisibleChange? { last { !$0.isRule } }
}

extension JournalEntry {
  fileprivate var isCommandRequest: Bool {
    if case .request(let request, _) = signal.body {
      !request.client.isProgramOfCluster
    } else {
      false
    }
  }
}
