import Cluster
import Narration
import Simulation
import Snapshots
import Store
import Timeline
import Tree

// Lets the web view animate a command one *visible change* at a time. A visible change is an effect
// that a learner would notice, such as a pod becoming ready. `Scenes` are the view's overviews of
// machines and objects, and a *frame* is one update of the page. `continues` tells whether this
// snapshot's history passes through an earlier one's.
extension Snapshot {
  /// The maximum number of events read for one frame's changes, which bounds the time per frame.
  private static let maxEventsRead: Int = 200_000

  /// The change that the last `forward` or `rewind` stopped at.
  package var steppedChange: VisibleChange? { isAtEvent ? shownChange : nil }

  /// The visible changes from an earlier state of the session to this one, without `steppedChange`.
  package func visibleChanges(since earlier: Snapshot) -> [VisibleChange] {
    guard continues(earlier) else { return [] }
    if steppedChange != nil {
      // Changes can share a point in time, so only the cursor knows which ones were passed.
      let (log, count): (ChangeLog, Int) = changes
      let start: Int =
        earlier.steppedChange == nil
        ? log.count(at: earlier.timeline.position) : earlier.changes.count
      return Array(log.changes.prefix(count - 1).dropFirst(start))
    }
    guard hasMoved(since: earlier),
      timeline.branch.tip.events - earlier.eventCount <= Self.maxEventsRead
    else { return [] }
    return ChangeLog(timeline, from: earlier.timeline.position)
      .changes
      .filter { $0.position <= timeline.position }
  }

  /// The changes of one event, which is given by its index in the journal.
  package func visibleChanges(ofEvent number: Int) -> [VisibleChange] {
    guard let entry = world.journal[number] else { return [] }
    return ChangeReader(world).changes(in: entry).map {
      var change: VisibleChange = $0
      change.position = timeline.position(ofEvent: number + 1)
      return change
    }
  }

  /// A copy of the snapshot just after a change.
  ///
  /// - Parameter previous: the result for an earlier change. The replay starts there, unless a
  ///   checkpoint is closer.
  package func moved(to change: VisibleChange, after previous: Snapshot? = nil) -> Snapshot {
    var copy: Snapshot = self
    copy.traceWalk = nil
    copy.listedTrace = nil
    copy.timeline.restoreCheckpoint(to: change.position)
    if let previous, previous.timeline.position > copy.timeline.position,
      previous.timeline.position <= change.position
    {
      copy = previous
    }
    copy.timeline.reduceCheckpoints()
    copy.timeline.go(to: change.position)
    return copy
  }

  /// The scenes just after a change, from the store's history instead of a replay; nil if that is not possible.
  ///
  /// - Parameter present: this snapshot's scenes, whose machines must be the same as at the change.
  package func scenes(at change: VisibleChange, like present: Scenes, isAboutDocker: Bool)
    -> Scenes?
  {
    let number: Int = change.position.events - 1
    guard let store = store(at: change) else { return nil }
    var illustrator = Illustrator(self, Focus())
    illustrator.world = world.showing(store)
    let census = PodCensus(illustrator.world.api)
    let objects: Overview = illustrator.objectScene(census)
    guard present.machines.isAboutDocker == (isAboutDocker && objects.isIdle(census)) else {
      return nil
    }
    var cluster: ClusterScene = present.machines
    cluster.addPods(of: objects, census)
    return Scenes(
      cluster: cluster.overview, objects: objects,
      requests: RequestLog(self, in: world, cluster).arrows(ofEvent: number),
      machines: present.machines)
  }

  /// The store just after a change; nil if its history does not go back that far.
  func store(at change: VisibleChange) -> Store? {
    guard let entry = world.journal[change.position.events - 1], entry.id == change.event
    else { return nil }
    return world.api.store.reverted(to: entry.revisions.upperBound - 1)
  }

  /// False if the overview scenes cannot show this subject.
  package func draws(_ subject: VisibleChange.Subject, in scene: SceneKind) -> Bool {
    guard scene != .focus, scene != .packet else { return true }
    switch subject {
    case .layer, .image, .volume: return false
    case .object(let kind, let key) where world.api.store.get(kind, key) != nil:
      let scenes: Scenes = scenes(since: nil, isAboutDocker: false)
      // The page switches to the overview that has the subject.
      return (scenes.cluster.cards + scenes.objects.cards).contains {
        sceneNames(of: subject).contains($0.id)
      }
    default: return true
    }
  }

}
