import ClusterAPI
import Resources
import Simulation
import Store
import Tree

/// kube-controller-manager, or with a cloud, cloud-controller-manager: one process, one set of watch caches, many
/// controllers with a work queue each.
package struct ControllerManager: Sendable {
  /// A request in flight, with the controller and key that it was sent for.
  private struct Errand: Sendable {
    let controller: ControllerName
    let key: ObjectKey
    let request: Request
    /// The events to record once the request has succeeded.
    let events: [EventDraft]
  }

  /// The progress of the requests from one reconcile of a key.
  private struct Round: Sendable {
    var outstanding = 0
    var hasFailed = false
  }

  package private(set) var cache: ClusterCache
  package private(set) var queues: [WorkQueue]
  private var rounds = PagedDictionary<RoundKey, Round>()
  private var errands = PagedDictionary<Int, Errand>()
  private var tickets = 0
  private let component: Component
  private var recorder: EventRecorder
  private var reflectors: Reflectors
  /// One entry for each queued key that waits for the caches to fill.
  private var deferredWork: [ControllerName] = []
  package var elector: Elector?

  /// The controllers that `--controllers` leaves out.
  package var disabled: [ControllerName] = []
  package var switches = Switches()
  /// `--terminated-pod-gc-threshold`; 0 keeps all terminated pods.
  package var terminatedPodLimit: Int = 0
  var deployments = DeploymentController()
  var replicaSets = ReplicaSetController()
  var replicationControllers = ReplicaSetController()
  var garbage = GarbageCollector()
  var nodes = NodeLifecycleController()
  var evictions = TaintEvictionController()
  var daemonSets = DaemonSetController()
  var volumes = VolumeBinder()
  var quotas = QuotaController()
  var serviceMembers = SelectorIndex()
  var slices = EndpointSliceTracker()
  /// Nil in kube-controller-manager.
  package var cloud: Cloud?
  var autoscalers = AutoscalerController()
  private var endpointsTriggers = TriggerTimes()
  private var sliceTriggers = TriggerTimes()
  var budgetMembers = SelectorIndex()
  /// Nodes that have gone and whose pods are to follow.
  var goneNodes = Set<String>()
  /// Nonexistent nodes that pods were bound to since the last check of the nodes.
  var unknownNodes = Set<String>()

  /// The answer of the resource metrics API when the autoscalers were last looked at.
  package var metrics = MetricsAnswer.unknown

  private struct RoundKey: Hashable { let controller: Int, key: ObjectKey }

  package init(kinds: Int, cloud: Cloud? = nil) {
    self.cloud = cloud
    component = cloud == nil ? .controllerManager : .cloudControllerManager
    recorder = EventRecorder(component: component.name)
    reflectors = Reflectors(component, .component(component.name))
    cache = ClusterCache(kinds: kinds)
    queues = ControllerName.allCases.map { _ in WorkQueue() }
  }

  // MARK: Inputs

  /// Starts the watches that fill the caches.
  mutating func start(_ effects: inout Effects, kinds: Int) {
    if let cloud {
      for kind in cloud.watchedKinds { reflectors.start(kind, &effects) }
      return
    }
    for kind in 0..<kinds where kind != Catalog.events && kind != Catalog.leases {
      if kind < Catalog.builtIn.count, !Catalog.builtIn[kind].resource.verbs.contains("watch") {
        continue
      }
      reflectors.start(kind, &effects)
    }
    reflectors.start(Catalog.leases, background: true, &effects)
    if terminatedPodLimit > 0 {
      enqueue(.podGarbageCollector, PodGarbageCollector.terminatedKey, &effects)
    }
    effects.wake(.controllerManager, .monitorNodes, after: nodes.period, background: true)
  }

  package mutating func receive(_ notice: WatchEvent, _ effects: inout Effects) {
    let old = cache.apply(notice)
    let new = notice.type == .deleted ? nil : notice.record
    let cloudWork = cloud?.work(for: notice.kind, old: old, new: new, cache)
    let startsDeletion: Bool =
      old?.metadata.isBeingDeleted == false && new?.metadata.isBeingDeleted == true
    for route in cloudWork ?? routes(notice.kind, old: old, new: new, effects.now) {
      if route.controller == .namespace, startsDeletion, switches.hasRealisticDelays,
        !disabled.contains(.namespace)
      {
        enqueue(
          .namespace, route.key, after: NamespaceController.gracePeriod, background: false, &effects
        )
      } else if let time = batchTime(of: route) {
        enqueue(route.controller, route.key, after: time, background: false, &effects)
      } else {
        enqueue(route.controller, route.key, &effects)
      }
    }
  }

  /// The time that a controller needs to go over hundreds of pods; the changes of that time are handled together. Without
  /// it, each change of one pod would cost a look at all of them. Nil for the few pods that most objects have.
  private func batchTime(of route: Route) -> Milliseconds? {
    // A status can be edited to claim more pods than exist.
    var all: Int { cache.table(Catalog.pods).count }
    let pods =
      switch route.controller {
      case .endpoints, .endpointSlice: serviceMembers.count(of: route.key)
      case .disruption: budgetMembers.count(of: route.key)
      case .job: min(cache.get(Job.self, route.key).map { Int($0.status.active) } ?? 0, all)
      case .statefulSet:
        min(cache.get(StatefulSet.self, route.key).map { Int($0.status.replicas) } ?? 0, all)
      default: 0
      }
    return pods < 200 || disabled.contains(route.controller) ? nil : Milliseconds(Int64(pods / 10))
  }

  package mutating func receive(_ response: Response, _ ticket: Ticket, _ effects: inout Effects) {
    if let leads = elector?.receive(response, ticket, &recorder, &effects) {
      if leads { start(&effects, kinds: cache.kinds) }
      return
    }
    if reflectors.receive(response, ticket, &effects) {
      guard reflectors.hasSynced else { return }
      for controller in deferredWork { awaitWork(controller, &effects) }
      return deferredWork = []
    }
    guard let errand = errands.removeValue(forKey: ticket.number) else { return }
    let roundKey = RoundKey(controller: errand.controller.rawValue, key: errand.key)
    announce(response, of: errand, &effects)
    guard var round = rounds[roundKey] else { return }
    round.outstanding -= 1
    if let failure = response.failure, !isHarmless(failure, errand.request) {
      round.hasFailed = true
    }
    guard round.outstanding == 0 else { return rounds[roundKey] = round }
    rounds[roundKey] = nil
    finish(errand.controller, errand.key, failed: round.hasFailed, &effects)
  }

  package mutating func wake(_ wake: TimerReason, _ effects: inout Effects) {
    switch wake {
    case .start, .elect: elector?.attempt(&effects)
    case .discovered(let kind), .reflect(let kind):
      reflectors.watch(kind, background: kind == Catalog.leases, &effects)
    case .work(let controller) where !reflectors.hasSynced: deferredWork.append(controller)
    case .work(let controller): work(controller, &effects)
    case .enqueue(let controller, let key):
      let isNew = queues[controller.rawValue].addDue(key, now: effects.now)
      if isNew { awaitWork(controller, &effects) }
    case .monitorNodes:
      for name in unknownNodes.subtracting(goneNodes).sorted()
      where !disabled.contains(.podGarbageCollector) {
        enqueue(
          .podGarbageCollector, ObjectKey("", name), after: PodGarbageCollector.detectionDelay,
          background: true, &effects)
      }
      unknownNodes = []
      for node in nodes.monitor(cache, effects.now) { enqueue(.nodeLifecycle, node, &effects) }
      effects.wake(.controllerManager, .monitorNodes, after: nodes.period, background: true)
    default: break
    }
  }

  // MARK: Work

  private mutating func enqueue(
    _ controller: ControllerName, _ key: ObjectKey, _ effects: inout Effects
  ) {
    if disabled.contains(controller) { return }
    if queues[controller.rawValue].add(key) { awaitWork(controller, &effects) }
  }

  private func awaitWork(_ controller: ControllerName, _ effects: inout Effects) {
    effects.wake(component, .work(controller), afterMicroseconds: 100)
  }

  private mutating func enqueue(
    _ controller: ControllerName, _ key: ObjectKey, after delay: Milliseconds,
    background isBackground: Bool, _ effects: inout Effects
  ) {
    guard queues[controller.rawValue].add(key, at: effects.now + delay) else { return }
    effects.wake(
      component, .enqueue(controller, key), after: delay, background: isBackground)
  }

  private mutating func work(_ controller: ControllerName, _ effects: inout Effects) {
    guard let key = queues[controller.rawValue].take() else { return }
    var look = Reconciliation(controller, key, cache, effects.now)
    reconcile(&look)
    for note in look.notes { effects.note(note) }
    for delay in look.later { enqueue(controller, key, after: delay, background: true, &effects) }
    for draft in look.events {
      recorder.record(draft, from: controller.eventSource, &effects)
    }
    guard !look.requests.isEmpty else {
      return finish(controller, key, failed: false, &effects)
    }
    rounds[RoundKey(controller: controller.rawValue, key: key)] =
      Round(outstanding: look.requests.count)
    for (place, request) in look.requests.enumerated() {
      tickets += 1
      let events = look.promised.filter { $0.request == place }.map(\.event)
      errands[tickets] = Errand(
        controller: controller, key: key, request: request, events: events)
      effects.send(request, Ticket(tickets))
    }
  }

  mutating func reconcile(_ look: inout Reconciliation) {
    switch look.controller {
    case .deployment: deployments.reconcile(&look)
    case .replicaSet: replicaSets.reconcile(&look)
    case .replicationController: replicationControllers.reconcileReplicationController(&look)
    case .garbageCollector: garbage.reconcile(&look)
    case .namespace: NamespaceController.reconcile(&look)
    case .serviceAccount: ServiceAccountController.reconcile(&look)
    case .token: TokenController.reconcile(&look)
    case .rootCAPublisher: RootCAPublisher.reconcile(&look)
    case .nodeLifecycle:
      nodes.reconcile(evictions.podsToLookAt(on: look.key.name, cache), &look)
    case .taintEviction: evictions.reconcile(&look)
    case .endpoints:
      EndpointsController.reconcile(
        serviceMembers.pods(of: look.key, cache), &endpointsTriggers, &look)
    case .endpointSlice:
      EndpointSliceController.reconcile(
        serviceMembers.pods(of: look.key, cache), &slices, &sliceTriggers, &look)
    case .endpointSliceMirroring: EndpointSliceMirroring.reconcile(&slices, &look)
    case .daemonSet: daemonSets.reconcile(&look)
    case .statefulSet: StatefulSetController.reconcile(&look)
    case .job: JobController.reconcile(&look)
    case .jobOrphan: JobTracking.freeOrphan(&look)
    case .cronJob: CronJobController.reconcile(&look)
    case .timeToLive: TTLAfterFinishedController.reconcile(&look)
    case .volumeBinder: volumes.reconcile(&look)
    case .volume: VolumeController.reconcile(&look)
    case .quota: quotas.reconcile(&look)
    case .disruption:
      DisruptionController.reconcile(budgetMembers.pods(of: look.key, cache), &look)
    case .autoscaler: autoscalers.reconcile(metrics, &look)
    case .balancer, .cloudNode, .cloudRoute, .cloudIngress: cloud?.reconcile(&look)
    case .certificateSigning: CertificateSigningController.reconcile(&look)
    case .roleAggregation: RoleAggregationController.reconcile(&look)
    case .podGarbageCollector where look.key == PodGarbageCollector.terminatedKey:
      PodGarbageCollector.collectTerminated(over: terminatedPodLimit, &look)
    case .podGarbageCollector:
      let isFirst =
        cache.get(Node.self, look.key) == nil && goneNodes.insert(look.key.name).inserted
      PodGarbageCollector.reconcile(
        evictions.podsToLookAt(on: look.key.name, cache), isFirst: isFirst, &look)
      if !isFirst, switches.collectsOrphanedPods { goneNodes.remove(look.key.name) }
    }
  }

  private mutating func finish(
    _ controller: ControllerName, _ key: ObjectKey, failed: Bool, _ effects: inout Effects
  ) {
    let place = controller.rawValue
    if failed {
      let delay = queues[place].delayAfterFailure(key)
      enqueue(controller, key, after: delay, background: delay > .seconds(2), &effects)
    } else {
      queues[place].forget(key)
    }
    if queues[place].done(key) { awaitWork(controller, &effects) }
  }

  /// True when a failure needs no retry, because the object to delete is gone.
  private func isHarmless(_ failure: Status, _ request: Request) -> Bool {
    request.verb == .delete && failure.code == 404
  }

  /// The events that the outcome of a request is worth.
  private mutating func announce(
    _ response: Response, of errand: Errand, _ effects: inout Effects
  ) {
    let drafts: [EventDraft]
    switch errand.controller {
    case .replicaSet:
      drafts = replicaSets.answered(
        errand.request, response, errand.key, owner: cache.get(ReplicaSet.self, errand.key))
    case .replicationController:
      drafts = replicationControllers.answered(
        errand.request, response, errand.key,
        owner: cache.get(ReplicationController.self, errand.key))
    case .daemonSet:
      drafts = daemonSets.answered(errand.request, response, errand.key, cache)
    case .statefulSet:
      drafts = StatefulSetController.answered(errand.request, response, errand.key, cache)
    case .job: drafts = JobController.answered(errand.request, response, errand.key, cache)
    case .cronJob: drafts = CronJobController.answered(errand.request, response, errand.key, cache)
    default: drafts = response.failure == nil ? errand.events : []
    }
    for draft in drafts {
      recorder.record(draft, from: errand.controller.eventSource, &effects)
    }
  }
}
