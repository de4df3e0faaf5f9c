import Resources
import Simulation
import Store

// The event loop. `step` takes the next event and passes it to its recipient: the API server, a
// component, a process, a Docker engine, or the packet-level network (`fabric`). A component
// collects its requests and timers in `Effects`, which `apply` schedules; `follow` then updates
// whatever depends on that component. `faults` knows which components are down, hung or slow.
extension World {
  /// Handles the next event and returns its journal entry; nil if the queue is empty.
  @discardableResult
  package mutating func step() -> JournalEntry? {
    advance() ? journal.last : nil
  }

  /// Like `step`, without copying the journal entry. Returns false if the queue is empty.
  @discardableResult
  mutating func advance() -> Bool {
    guard let event = queue.next() else { return false }
    let before = api.store.revision
    var effects = Effects(now: now, event: event.id)
    journal.isDuringEvent = true
    handle(event, &effects)
    if !logWatchers.isEmpty { notifyLogWatchers(cause: event.id) }
    journal.append(
      JournalEntry(
        id: event.id, at: event.at, cause: event.cause, signal: event.signal,
        revisions: (before + 1)..<(api.store.revision + 1), notes: effects.notes))
    return true
  }

  /// The effort steps charged for each network event. Frames must cost something, because a loop
  /// between two bridges forwards one forever.
  private static let costOfFrame = 10

  private mutating func handle(_ event: Event<EventPayload>, _ effects: inout Effects) {
    if faults.holdsAny, queueIfHung(event.signal) { return }
    switch event.signal.body {
    case .request(let request, let ticket):
      serve(request, ticket, event)
    case .response(let response, let component, let ticket):
      // The process that sent the request may have ended since.
      if faults.hasEnded(component, since: event.cause ?? event.id) { return }
      receive(response, component, ticket, &effects)
    case .watchEvent(let watchEvent, let component):
      receive(watchEvent, component, &effects)
    case .wake(let component, let wake):
      self.wake(component, wake, &effects)
    case .resume(let pid):
      run(pid, cause: event.id, endsEvent: true)
    case .fabric(let signal):
      effort += Self.costOfFrame
      handle(signal, cause: event.id)
    case .answer(let request, let bytes, let closes, let session):
      change(cause: event.id) { fabric, now, out in
        fabric.within(now, &out) { $0.reply((bytes, closes), to: request, session: session) }
      }
    case .dockerRequest(let request, let host, let pid):
      handleDockerRequest(request, on: host, for: pid, cause: event.id)
    case .docker(let wake, let host): wakeDocker(wake, on: host, cause: event.id)
    }
  }

  // MARK: The API server

  private mutating func serve(_ request: Request, _ ticket: Ticket, _ event: Event<EventPayload>) {
    let background = event.signal.isBackground
    if isCutOff(request.client) { return lose(request, ticket, cause: event.id) }
    // The client has exited since it sent the request, so the watch would have no connection.
    if request.verb == .watch, faults.hasEnded(request.client, since: event.id) { return }
    let response: Response
    if faults.isDown(.apiServer) {
      response = Response(.failure(.connectionRefused))
    } else if queueIfUnavailable(request, ticket, event) {
      return
    } else {
      let historyIndex = api.store.history.endIndex
      let knownKindCount = api.types.count
      if case .cloudControllerManager = request.client {
        response = handleCloudRequest(request, cause: event.id)
      } else {
        let answer: Response = api.handle(request, at: now, cause: event.id)
        response = api.release.adjusted(answer, to: request)
      }
      if !request.client.isClusterComponent {
        reportLimitations(of: request, changesFrom: historyIndex)
      }
      if network != nil {
        recordLeases(since: historyIndex)
        noteServices(since: historyIndex)
      }
      announce(since: historyIndex, cause: event.id, background: background)
      // Tell the controller manager about any kind that this request added, as a CRD does.
      for kind in knownKindCount..<api.types.count
      where api.types[kind].resource.verbs.contains("watch") {
        schedule(
          .wake(.controllerManager, .discovered(kind: kind)),
          afterMicroseconds: Effects.messageDelay, cause: event.id)
      }
      if case .watching(let id) = response.body {
        sendBacklog(of: request, watch: id, cause: event.id, background: background)
      }
    }
    // client-go's event broadcaster ignores every response but a failure, and the simulated
    // components ignore failures too.
    // Ticket 0 marks a request whose sender does not wait for the response.
    if request.kind == Catalog.events, ticket.number == 0, request.client.isClusterComponent {
      return
    }
    schedule(
      .response(response, request.client, ticket), afterMicroseconds: responseTime(for: request),
      cause: event.id, background: background)
  }

  /// Notifies the watchers and provisioners of the store's changes from a history index on.
  mutating func announce(since historyIndex: Int, cause: EventID, background: Bool) {
    for index in historyIndex..<api.store.history.endIndex {
      let change = api.store.history[index]
      if change.kind != Catalog.leases { changeCount += 1 }
      let watches = api.watches.interested(in: change)
      // Iterate by index: most events end here, and copying a watch costs more than checking it.
      for watchIndex in watches.all.indices {
        sendWatchEvent(watches.all[watchIndex], change, cause, background)
      }
      for watchIndex in watches.after.indices {
        sendWatchEvent(watches.after[watchIndex], change, cause, background)
      }
      for watchIndex in watches.before.indices {
        sendWatchEvent(watches.before[watchIndex], change, cause, background)
      }
      if change.kind == Catalog.claims || change.kind == Catalog.volumes
        || change.kind == Catalog.storageClasses
      {
        notifyProvisioners(of: change.record, cause: cause)
      }
      reportIngressLimitations(of: change)
    }
    if !storeWatchers.isEmpty { notifyStoreWatchers(cause: cause) }
  }

  private mutating func sendWatchEvent(
    _ watch: Watch, _ change: Change, _ cause: EventID, _ background: Bool
  ) {
    guard let watchEvent = watch.event(for: change, in: api.store) else { return }
    let delay = Effects.messageDelay + faults.delay(of: .apiServer)
    schedule(
      .watchEvent(watchEvent, watch.client), afterMicroseconds: delay, cause: cause,
      background: background)
  }

  /// Sends the initial events of a new watch, just after the response that opens it.
  private mutating func sendBacklog(
    of request: Request, watch: WatchID, cause: EventID, background: Bool
  ) {
    guard let backlog = try? api.backlog(of: request) else { return }
    for item in backlog {
      let watchEvent = WatchEvent(
        watch: watch, kind: request.kind, type: item.type, record: item.record,
        revision: item.revision)
      schedule(
        .watchEvent(watchEvent, request.client), afterMicroseconds: Effects.messageDelay + 1,
        cause: cause,
        background: background)
    }
  }

  // MARK: Clients

  private mutating func receive(
    _ response: Response, _ component: Component, _ ticket: Ticket, _ effects: inout Effects
  ) {
    effects.sender = component
    let response: Response = delivered(response, ticket, to: component)
    switch component {
    case .apiServer, .etcd, .metricsServer, .standby, .unit, .container: break
    case .provisioner: DynamicProvisioning.receive(response, ticket, &effects, &self)
    case .controllerManager:
      let wasLeading = controllers.elector?.isLeading
      controllers.receive(response, ticket, &effects)
      if wasLeading == false, controllers.elector?.isLeading == true { logLead(of: component) }
    case .cloudControllerManager:
      sharedCloudManager?.wrappedValue.receive(response, ticket, &effects)
    case .scheduler:
      let wasLeading = scheduler.elector?.isLeading
      scheduler.receive(response, ticket, &effects)
      if wasLeading == false, scheduler.elector?.isLeading == true { logLead(of: component) }
    case .kubelet(let node): kubelets.receive(response, ticket, node: node, &effects)
    case .flanneld(let node): return flanneldReceives(response, on: node, cause: effects.event)
    case .controller: controllerReceives(response, ticket, &effects)
    case .process(let pid): return answer(pid, .response(response), cause: effects.event)
    }
    apply(effects)
    follow(component, cause: effects.event)
  }

  private mutating func receive(
    _ watchEvent: WatchEvent, _ component: Component, _ effects: inout Effects
  ) {
    if faults.hasEnded(component, since: effects.event) { return }
    if isCutOff(component) {
      // A component lists again, while a command's watch resumes where it stopped.
      if component.isClusterComponent { return }
      return faults.undelivered.append((component, .watchEvent(watchEvent, component)))
    }
    effects.sender = component
    switch component {
    case .apiServer, .etcd, .metricsServer, .provisioner, .standby, .unit, .container: break
    case .controllerManager: controllers.receive(watchEvent, &effects)
    case .cloudControllerManager: sharedCloudManager?.wrappedValue.receive(watchEvent, &effects)
    case .scheduler: scheduler.receive(watchEvent, &effects)
    case .kubelet(let node): kubelets.receive(watchEvent, node: node, &effects)
    case .flanneld(let node): return flanneldReceives(watchEvent, on: node, cause: effects.event)
    case .controller: controllerReceives(watchEvent, &effects)
    case .process(let pid): return deliver(watchEvent, to: pid, cause: effects.event)
    }
    apply(effects)
    follow(component, cause: effects.event)
  }

  private mutating func wake(_ component: Component, _ wake: TimerReason, _ effects: inout Effects)
  {
    effects.sender = component
    if case .restart = wake { return restart(component, cause: effects.event) }
    // Ignore the timer of a component that has exited, unless it is meant to outlive it.
    if faults.hasEnded(component, since: effects.event), !wake.firesWithoutComponent { return }
    if case .start = wake { prepareElection(component, effects.event) }
    switch component {
    case .apiServer: return serverWakes(wake, cause: effects.event)
    case .etcd: return electLeader(cause: effects.event)
    case .container(let place) where wake == .initialized:
      return finishInitialization(at: place, cause: effects.event)
    case .container(let place) where wake == .alarm:
      return fireAlarms(at: place, cause: effects.event)
    case .standby, .unit, .container: return
    case .metricsServer: return measure(cause: effects.event)
    case .provisioner(let name): return provisionerWakes(wake, name, &effects)
    case .controllerManager:
      if case .work(.autoscaler) = wake { controllers.metrics = api.podMetrics }
      controllers.wake(wake, &effects)
    case .cloudControllerManager: wakeCloudManager(wake, &effects)
    case .scheduler: scheduler.wake(wake, &effects)
    case .kubelet(let node):
      if case .runtime(_, _, .probe) = wake, startProbe(wake, on: node, cause: effects.event) {
        return
      }
      if faults.isDown(component) {
        kubelets.recordExitWhileDown(wake, node: node, &effects)
      } else {
        kubelets.wake(wake, node: node, registry, &effects)
      }
    case .flanneld(let node): return flanneldWakes(wake, on: node, cause: effects.event)
    case .controller: controllerWakes(wake, &effects)
    case .process(let pid):
      if case .giveUp = wake { return reachDeadline(of: pid, cause: effects.event) }
      return timeOut(pid, cause: effects.event)
    }
    apply(effects)
    follow(component, cause: effects.event)
  }
}
