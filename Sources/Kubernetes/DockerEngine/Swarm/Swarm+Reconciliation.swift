import Simulation

// The leader's orchestration, which makes tasks match their services. A task is never restarted,
// but is replaced by a new one.
extension Swarm {
  /// Runs one reconciliation pass. The work for nodes is appended to `effects`.
  mutating func reconcile(at now: Instant, _ effects: inout [SwarmEffect]) {
    guard !leader.isEmpty else { return }
    for service in services.indices {
      replaceEnded(services[service], at: now, &effects)
      scale(services[service], at: now, &effects)
      replaceOld(service, at: now, &effects)
    }
    for task in tasks.indices { assign(task, at: now, &effects) }
    for task in tasks.indices { begin(task, at: now, &effects) }
    pruneHistory(&effects)
  }

  private func isUsable(_ id: String) -> Bool {
    nodes.contains { $0.id == id && $0.isReady && $0.availability != .drain }
  }

  /// Returns the indices of a service's tasks that should be running.
  private func live(_ service: SwarmService) -> [Int] {
    tasks.indices.filter { tasks[$0].service == service.id && tasks[$0].isWanted }
  }

  // MARK: Replacements

  /// Replaces the tasks that have ended or whose node is unavailable, if the restart policy allows
  /// it.
  private mutating func replaceEnded(
    _ service: SwarmService, at now: Instant, _ effects: inout [SwarmEffect]
  ) {
    for index in live(service) {
      let task = tasks[index]
      let isLost = !task.node.isEmpty && !isUsable(task.node)
      guard task.state.isTerminal || isLost else { continue }
      noteFailure(of: task, service.id)
      end(index, as: .shutdown, &effects)
      let restart = service.spec.template.restart
      let failures = tasks.count {
        $0.service == service.id && $0.slot == task.slot && $0.node == task.node && !$0.isWanted
          && $0.template == task.template
      }
      let isWanted =
        isLost
        || (restart.condition == .any || restart.condition == .onFailure && task.state != .complete)
          && (restart.attempts == 0 || failures <= restart.attempts)
      // A global service has one task per node, so the task of a lost node is not replaced.
      guard isWanted, task.slot > 0 || !isLost else { continue }
      let isDrained = nodes.contains { $0.id == task.node && $0.availability == .drain }
      add(
        service, slot: task.slot, node: task.slot == 0 ? task.node : "",
        notBefore: isDrained ? now : now + restart.delay, at: now, &effects)
    }
  }

  private mutating func end(
    _ index: Int, as desiredState: SwarmTask.State, _ effects: inout [SwarmEffect]
  ) {
    tasks[index].desiredState = desiredState
    if !tasks[index].container.isEmpty, !tasks[index].state.isTerminal {
      effects.append(.stop(task: tasks[index].id))
    } else if tasks[index].container.isEmpty {
      tasks[index].state = tasks[index].state.isTerminal ? tasks[index].state : .shutdown
    }
  }

  private mutating func add(
    _ service: SwarmService, slot: Int, node: String = "", notBefore: Instant, at now: Instant,
    _ effects: inout [SwarmEffect]
  ) {
    var task = SwarmTask(
      id: newID(), service: service.id, slot: slot, template: service.spec.template, since: now,
      created: now)
    task.node = node
    task.desiredState = .ready
    task.notBefore = notBefore
    tasks.append(task)
    if notBefore > now { effects.append(.wake(.begin(task: task.id), after: notBefore - now)) }
  }

  // MARK: Scaling

  /// Adds or removes tasks to match the replica count, or to give each node one in global mode.
  private mutating func scale(
    _ service: SwarmService, at now: Instant, _ effects: inout [SwarmEffect]
  ) {
    guard let replicas = service.spec.replicas else {
      for node in nodes where node.isReady && node.availability == .active {
        let hasOne = tasks.contains {
          $0.service == service.id && $0.node == node.id
            && ($0.isWanted
              || $0.state == .complete && service.spec.template.restart.condition != .any)
        }
        if !hasOne, fits(node, service.spec.template) {
          add(service, slot: 0, node: node.id, notBefore: now, at: now, &effects)
        }
      }
      return
    }
    var live = live(service)
    while live.count > replicas {
      // Remove from the node with the most tasks first, so that the rest stay spread.
      let spread = live.map { (index: $0, node: tasks[$0].node, slot: tasks[$0].slot) }
      let loads = spread.map { entry in (spread.count { $0.node == entry.node }, entry.slot) }
      guard let fullest = loads.indices.max(by: { loads[$0] < loads[$1] }) else { return }
      end(spread[fullest].index, as: .remove, &effects)
      live.remove(at: fullest)
      // Earlier tasks of the same slot are removed too.
      for index in tasks.indices
      where tasks[index].service == service.id && tasks[index].slot == spread[fullest].slot {
        tasks[index].desiredState = .remove
      }
    }
    // A slot stays taken when its task has finished and needs no replacement.
    let taken = tasks.filter { $0.service == service.id && $0.desiredState != .remove }.map(\.slot)
    let usedSlots = Set(taken)
    var slot = 1
    var missing = replicas - usedSlots.count
    while missing > 0 {
      if !usedSlots.contains(slot) {
        add(service, slot: slot, notBefore: now, at: now, &effects)
        missing -= 1
      }
      slot += 1
    }
  }

  // MARK: Updates

  /// Replaces tasks that were made from an older spec, a few at a time.
  private mutating func replaceOld(
    _ index: Int, at now: Instant, _ effects: inout [SwarmEffect]
  ) {
    let service = services[index]
    let live = live(service)
    let old = live.filter { tasks[$0].template != service.spec.template }
    guard service.update == .updating || service.update == .rollingBack else { return }
    let coming = live.count {
      tasks[$0].template == service.spec.template && tasks[$0].state != .running
    }
    if old.isEmpty {
      guard coming == 0 else { return }
      let isBack = service.update == .rollingBack
      services[index].update = isBack ? .rolledBack : .completed
      services[index].updateMessage = isBack ? "rollback completed" : "update completed"
      return
    }
    guard now >= service.nextReplacement else { return }
    let atOnce = service.spec.parallelism == 0 ? old.count : service.spec.parallelism
    for task in old.prefix(max(0, atOnce - coming)) {
      end(task, as: .shutdown, &effects)
      add(
        service, slot: tasks[task].slot, node: tasks[task].slot == 0 ? tasks[task].node : "",
        notBefore: now, at: now, &effects)
    }
  }

  /// Lets a rolling update continue after a task has started and the update delay has passed.
  mutating func noteStart(of index: Int, at now: Instant, _ effects: inout [SwarmEffect]) {
    guard let service = services.firstIndex(where: { $0.id == tasks[index].service }),
      services[service].update == .updating || services[service].update == .rollingBack
    else { return }
    let pause = services[service].spec.updateDelay
    services[service].nextReplacement = now + pause
    effects.append(.wake(.goOn, after: pause))
  }

  /// Pauses or rolls back an update when one of its new tasks fails.
  private mutating func noteFailure(of task: SwarmTask, _ id: String) {
    guard task.state == .failed || task.state == .rejected,
      let index = services.firstIndex(where: { $0.id == id }),
      services[index].update == .updating, task.template == services[index].spec.template
    else { return }
    if services[index].spec.rollsBack, let previous = services[index].previous {
      services[index].spec = previous
      services[index].previous = nil
      services[index].update = .rollingBack
      services[index].updateMessage =
        "update rolled back due to failure or early termination of task \(task.id)"
    } else {
      services[index].update = .paused
      services[index].updateMessage =
        "update paused due to failure or early termination of task \(task.id)"
    }
  }

  // MARK: Placement

  private func fits(_ node: SwarmNode, _ template: SwarmTemplate) -> Bool {
    template.constraints.allSatisfy { text in
      let isEqual = !text.contains("!=")
      guard let sign = text.firstRange(of: isEqual ? "==" : "!=") else { return false }
      let name = text[..<sign.lowerBound].filter { $0 != " " }
      let expected = text[sign.upperBound...].filter { $0 != " " }
      let value: String
      switch name {
      case "node.id": value = node.id
      case "node.hostname": value = node.host
      case "node.role": value = node.isManager ? "manager" : "worker"
      case let label where label.hasPrefix("node.labels."):
        value = node.labels[String(label.dropFirst(12))] ?? ""
      default: return false
      }
      return (value == expected) == isEqual
    }
  }

  /// Assigns a task to the node with the fewest tasks of its service, and then the fewest in total.
  private mutating func assign(
    _ index: Int, at now: Instant, _ effects: inout [SwarmEffect]
  ) {
    let task = tasks[index]
    guard task.isWanted, task.state == .new || task.state == .pending else { return }
    let all = tasks
    func load(_ node: SwarmNode, _ service: String?) -> Int {
      all.count { $0.isWanted && $0.node == node.id && (service ?? $0.service) == $0.service }
    }
    let open = nodes.filter { $0.isReady && $0.availability == .active }
    let fitting = open.filter { fits($0, task.template) }
    if task.node.isEmpty {
      guard
        let best = fitting.min(by: {
          (load($0, task.service), load($0, nil)) < (load($1, task.service), load($1, nil))
        })
      else {
        var reasons: [String] = []
        if !open.isEmpty {
          reasons.append(
            "scheduling constraints not satisfied on \(open.count) node\(open.count == 1 ? "" : "s")"
          )
        }
        let closed = nodes.count - open.count
        if closed > 0 {
          reasons.append("\(closed) node\(closed == 1 ? "" : "s") not available for new tasks")
        }
        tasks[index].problem = "no suitable node (\(reasons.joined(separator: "; ")))"
        if task.state == .new { move(index, to: .pending, at: now) }
        return
      }
      tasks[index].node = best.id
    }
    tasks[index].problem = ""
    move(index, to: .assigned, at: now)
    effects.append(.prepare(task: task.id))
  }

  /// Starts a task whose restart delay has passed and whose predecessor has ended.
  private mutating func begin(_ index: Int, at now: Instant, _ effects: inout [SwarmEffect]) {
    let task = tasks[index]
    guard task.desiredState == .ready, now >= task.notBefore else { return }
    let isAlone = !tasks.contains { other in
      other.id != task.id && other.service == task.service && other.slot == task.slot
        && (task.slot > 0 || other.node == task.node) && other.state == .running
        && isUsable(other.node)
    }
    guard isAlone, task.state == .ready else { return }
    tasks[index].desiredState = .running
    move(index, to: .starting, at: now)
    effects.append(.run(task: task.id))
  }

  mutating func move(_ index: Int, to state: SwarmTask.State, at now: Instant) {
    tasks[index].state = state
    tasks[index].since = now
  }

  // MARK: History

  /// Prunes the task history: five tasks are kept per slot.
  private mutating func pruneHistory(_ effects: inout [SwarmEffect]) {
    var kept: [SwarmTask] = []
    for task in tasks.reversed() {
      let isGone = !services.contains { $0.id == task.service }
      let isOver = task.state.isTerminal || task.container.isEmpty
      let before = kept.count {
        $0.service == task.service && $0.slot == task.slot && !$0.isWanted
          && (task.slot > 0 || $0.node == task.node)
      }
      if !task.isWanted, isOver, task.desiredState == .remove || isGone || before >= 5 {
        if !task.container.isEmpty {
          effects.append(.forget(container: task.container, node: task.node))
        }
      } else {
        kept.append(task)
      }
    }
    tasks = kept.reversed()
  }
}
