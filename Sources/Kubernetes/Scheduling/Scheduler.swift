import ClusterAPI
import Resources
import Simulation
import Store
import Tree

/// kube-scheduler, which takes one pod at a time from its queue and binds it to a node, or reports
/// why no node fits. It follows pkg/scheduler/schedule_one.go in v1.32.
///
/// A pod is counted on its node in `snapshot` as soon as the node is chosen, so the next pod sees
/// it. If the binding fails, the pod is removed again and requeued.
///
/// The extensions handle watch events (`+Watching`), binding and eviction (`+Binding`, `+Volumes`),
/// events and pod status (`+Reports`), and the `why` command (`+Reasons`, `+Remarks`).
package struct Scheduler: Sendable {
  package static let name = "default-scheduler"
  /// The time to schedule one pod, in microseconds.
  private static let cycleTime: Int64 = 100

  /// A pod and its chosen node, until the API server has confirmed the binding.
  struct Binding: Sendable {
    let pod: ObjectKey
    let node: String
    let rationale: Rationale?
  }

  /// The storage of `snapshot`. It is boxed because a copy would retain each of its two dozen
  /// references.
  var sharedSnapshot = Shared(wrappedValue: NodeSnapshot())
  package internal(set) var queue = SchedulingQueue()
  var demands = DemandCache()
  var nominations = Nominations()
  var verdicts = Verdicts()
  /// The binding requests in flight, by ticket.
  var bindings = PagedDictionary<Int, Binding>()
  /// The bindings that are deferred until their pods' claims are bound.
  var bindingsAwaitingVolumes: [Binding] = []
  /// The writes to claims and volumes that the snapshot already assumes, by ticket.
  var volumeWrites: [Int: VolumeWrite] = [:]
  var lastTicket = 0
  var recorder = EventRecorder(component: Scheduler.name)
  var reflectors = Reflectors(.scheduler, .scheduler)
  package var elector: Elector?
  package var random: Random
  /// The index in the node order at which the next search starts, so that all nodes get a turn.
  private var nextStartIndex = 0
  private var hasScheduleTimer = false
  private var hasFlushTimer = false

  package internal(set) var snapshot: NodeSnapshot {
    _read { yield sharedSnapshot.wrappedValue }
    _modify { yield &sharedSnapshot.wrappedValue }
  }

  package init(seed: UInt64) { random = Random(seed: seed).derived(2) }

  /// Discards all state, as a process restart does, except for the random number generator.
  package mutating func restart() {
    let random = random
    self = Scheduler(seed: 0)
    self.random = random
  }

  /// Replaces the default profile with those of a configuration file.
  package mutating func configure(_ configuration: SchedulerConfiguration) {
    demands = DemandCache()
    demands.profiles = configuration.profiles
  }

  func hasProfile(_ name: String) -> Bool {
    demands.profiles.isEmpty ? name == Self.name : demands.profiles.contains { $0.name == name }
  }

  /// The verdict for the pod that was examined last.
  package var lastVerdict: Verdict? { verdicts.latest }

  /// A pod's last verdict, or the verdict that a queued pod would get now.
  package func verdict(of pod: ObjectKey) -> Verdict? {
    if let known = verdicts[pod] { return known }
    guard let entry = queue[pod] else { return nil }
    return Scheduler.verdict(of: entry.pod, entry.demand, snapshot, nominations)
  }

  /// The default profile's verdict for a pod among these nodes and pods.
  package static func verdict(
    of pod: Object<Pod>, nodes: [Object<Node>], pods: [Object<Pod>]
  ) -> Verdict {
    var snapshot = NodeSnapshot()
    for node in nodes { snapshot.set(node) }
    for other in pods where !other.spec.nodeName.isEmpty {
      snapshot.add(other, PodDemand(other), to: other.spec.nodeName)
    }
    return verdict(of: pod, PodDemand(pod), snapshot, Nominations())
  }

  private static func verdict(
    of pod: Object<Pod>, _ demand: PodDemand, _ snapshot: NodeSnapshot, _ nominations: Nominations
  ) -> Verdict {
    var assessment = Assessment(demand)
    assessment.update(snapshot)
    var placement = Placement(pod, Shared(wrappedValue: snapshot), nominations, &assessment)
    placement.scoresAlways = true
    placement.find(from: 0)
    placement.score()
    return placement.verdict()
  }

  package mutating func wake(_ wake: TimerReason, _ effects: inout Effects) {
    switch wake {
    case .start, .elect: elector?.attempt(&effects)
    case .reflect(let kind): reflectors.watch(kind, &effects)
    case .schedule:
      hasScheduleTimer = false
      scheduleNext(&effects)
    case .flushUnschedulable:
      hasFlushTimer = false
      queue.endBackoffs(at: effects.now)
      retryLater(queue.moveLeftovers(at: effects.now), &effects)
    default: break
    }
    setTimers(&effects)
  }

  /// Sets the timers for the next scheduling cycle and for retrying unschedulable pods, if they are
  /// needed and not yet set.
  mutating func setTimers(_ effects: inout Effects) {
    if queue.hasNext, !hasScheduleTimer, reflectors.hasSynced {
      hasScheduleTimer = true
      effects.wake(.scheduler, .schedule, afterMicroseconds: Self.cycleTime)
    }
    if queue.hasUnschedulable, !hasFlushTimer {
      hasFlushTimer = true
      effects.wake(.scheduler, .flushUnschedulable, after: .seconds(30), background: true)
    }
  }

  /// Sets a timer for the end of a back-off.
  mutating func retryLater(_ delay: Milliseconds?, _ effects: inout Effects) {
    guard let delay else { return }
    effects.wake(
      .scheduler, .flushUnschedulable, after: delay + Milliseconds(1), background: true)
  }

  // MARK: One pod

  private mutating func scheduleNext(_ effects: inout Effects) {
    queue.endBackoffs(at: effects.now)
    guard let key = queue.next(), let entry = queue[key] else { return }
    if entry.pod.metadata.isBeingDeleted { return }
    let decision = decide(entry, at: effects.now)
    if let slot = decision.slot {
      assume(entry, slot, decision, &effects)
    } else {
      handleFailure(entry, decision, &effects)
    }
  }

  /// The result of a search for a node.
  struct Decision {
    var verdict: Verdict
    var slot: Int?
    /// The plugins that rejected the pod, which determine the cluster changes that retry it.
    var rejectingPlugins: [String] = []
    var rationale: Rationale?
    var preemption: PreemptionChoice?
    /// True when the pod's nomination is to be cleared.
    var clearsNomination = false
  }

  private mutating func decide(_ entry: SchedulingQueue.Entry, at now: Instant) -> Decision {
    var assessment = demands.takeAssessment(of: entry.demand)
    assessment.update(sharedSnapshot.wrappedValue)
    var placement = Placement(entry.pod, sharedSnapshot, nominations, &assessment)
    placement.find(from: nextStartIndex)
    if snapshot.nodeCount > 0 {
      nextStartIndex = (nextStartIndex + placement.examined) % snapshot.nodeCount
    }
    placement.score()
    var decision = Decision(verdict: Verdict(entry.pod.key))
    decision.slot = placement.choose(&random)
    if decision.slot == nil || snapshot.nodeCount <= Verdicts.detailLimit {
      decision.verdict = placement.verdict()
    }
    if let slot = decision.slot {
      decision.verdict.chosen = snapshot.names[slot]
      if snapshot.nodeCount <= Verdicts.detailLimit,
        let facts = NodeChoice(slot, placement, decision.verdict)
      {
        decision.rationale = Rationale(choice: { facts.choice })
      }
    } else if snapshot.nodeCount > 0 {
      runPostFilter(placement, at: now, &decision)
    }
    placement.giveBack(&assessment)
    demands.putBack(assessment)
    return decision
  }

  /// Records which plugins rejected the pod, and tries preemption.
  private mutating func runPostFilter(
    _ placement: Placement, at now: Instant, _ decision: inout Decision
  ) {
    var plugins: [String] = []
    if let obstacle = placement.cycle.preFilterRejection { plugins.append(obstacle.plugin) }
    if let only = placement.cycle.onlyNodes { plugins.append(only.plugin) }
    for item in placement.rejected where !plugins.contains(item.rejection.plugin) {
      plugins.append(item.rejection.plugin)
    }
    decision.rejectingPlugins = plugins
    if placement.cycle.demand.profile?.preempts == false { return }
    switch Preemption(placement, at: now).run(&random) {
    case .hopeless(let reason):
      decision.verdict.preemption = reason
      decision.clearsNomination = true
    case .ineligible(let reason): decision.verdict.preemption = reason
    case .chosen(let preemption):
      decision.preemption = preemption
      decision.verdict.nominated = preemption.best.node
      decision.verdict.victims = preemption.best.victims.map(\.pod.key)
    }
  }

  /// Adds the pod to its node in the snapshot without waiting for the API server, and starts the
  /// binding.
  private mutating func assume(
    _ entry: SchedulingQueue.Entry, _ slot: Int, _ decision: Decision, _ effects: inout Effects
  ) {
    let key = entry.pod.key
    let node = snapshot[slot].node.name
    snapshot.add(entry.pod, entry.demand, to: node)
    nominations.remove(key)
    var bound = entry
    bound.subqueue = .binding
    queue.set(key, to: bound)
    if decision.verdict.nodeCount > 0 { verdicts.keep(decision.verdict) }
    bind(Binding(pod: key, node: node, rationale: decision.rationale), &effects)
  }

  private mutating func handleFailure(
    _ entry: SchedulingQueue.Entry, _ decision: Decision, _ effects: inout Effects
  ) {
    let key = entry.pod.key
    queue.markUnschedulable(key, decision.rejectingPlugins, at: effects.now)
    verdicts.keep(decision.verdict)
    var nomination: String?
    if let preemption = decision.preemption {
      let node: String = preemption.best.node
      nomination = node
      nominations.set(entry.pod, entry.demand, node: node)
      preempt(preemption, on: node, for: entry, &effects)
    } else if decision.clearsNomination {
      nomination = ""
      nominations.remove(key)
    }
    report(entry.pod, decision.verdict, nomination, &effects)
  }
}
