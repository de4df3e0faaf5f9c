import Simulation

// How containers end, and which of them start again.
extension DockerEngine {
  mutating func stop(
    _ place: Int, _ ending: DockerStopOptions, from pid: Int, at now: Instant,
    _ effects: inout [DockerEffect]
  ) -> DockerResponse? {
    if let signal = ending.signal, DockerSignal.name(signal) == nil {
      return .failure(400, "invalid signal: \(signal)")
    }
    containers[place].wasStopped = true
    if containers[place].state == .restarting {
      cancelRestart(place, &effects)
      return .done
    }
    guard containers[place].isRunning else { return .done }
    waiting.append(Waiting(pid: pid, container: containers[place].id, wantsStatus: false))
    terminate(place, ending, at: now, &effects)
    return nil
  }

  /// Asks a container's program to end, and makes it end when its time is over.
  mutating func terminate(
    _ place: Int, _ ending: DockerStopOptions, at now: Instant, _ effects: inout [DockerEffect]
  ) {
    let container = containers[place]
    let seconds = ending.seconds ?? container.order.stopSeconds
    if container.state == .paused { effects.append(.freeze(container: container.id, false)) }
    let signal = DockerSignal.name(ending.signal ?? container.configuration.stopSignal)
    containers[place].stop = DockerContainer.Stop(signal: signal ?? "TERM", seconds: seconds)
    effects.append(.signal(container: container.id, signal ?? "TERM"))
    // -1 waits for as long as it takes.
    if let started = container.startedAt, seconds >= 0 {
      effects.append(
        .wake(
          .kill(container: container.id, startedAt: started),
          after: Milliseconds(min(seconds, 1_000_000) * 1000)))
    }
  }

  /// A container's program has ended: its policy says what follows.
  mutating func ended(
    _ id: String, _ status: Int32, isOutOfMemory: Bool = false, at now: Instant,
    _ effects: inout [DockerEffect]
  ) {
    guard let place = containers.firstIndex(where: { $0.id == id }) else { return }
    let container = containers[place]
    guard container.isRunning else { return }
    let isRestart = container.delay == -1
    effects += container.recording(
      .containerExited(container.name, exitCode: status, isOutOfMemory: isOutOfMemory))
    containers[place].exitCode = status
    containers[place].isOutOfMemory = isOutOfMemory
    containers[place].finishedAt = now
    containers[place].ports = []
    containers[place].health = nil
    containers[place].state = .exited
    for endpoint in container.endpoints { effects.append(.disconnect(container, endpoint)) }
    for endpoint in containers[place].endpoints.indices {
      containers[place].endpoints[endpoint].address = ""
      containers[place].endpoints[endpoint].mac = ""
    }
    if isRestart {
      containers[place].delay = 0
      if case .failure(let code, let text, _) = start(place, at: now, &effects) {
        let refusal = DockerResponse.failure(
          code, "Cannot restart container \(container.name): \(text)")
        for one in waiting where one.container == id && !one.wantsStatus {
          effects.append(.answer(pid: one.pid, refusal))
        }
        waiting.removeAll { $0.container == id && !$0.wantsStatus }
      }
      return answerWaiting(for: id, status, &effects)
    }
    if startsAgain(container, status) {
      // 100 ms, doubled each time up to a minute, and from the beginning after ten seconds of running.
      let hasRun = (container.startedAt.map { now - $0 } ?? .zero) >= .seconds(10)
      let delay = hasRun || container.delay == 0 ? 100 : min(60_000, container.delay * 2)
      containers[place].delay = delay
      containers[place].state = .restarting
      effects.append(.wake(.restart(container: id), after: Milliseconds(delay)))
      return
    }
    answerWaiting(for: id, status, &effects)
    if container.order.isRemovedAtEnd {
      effects.append(.wake(.remove(container: id), after: Milliseconds(50)))
    }
  }

  private func startsAgain(_ container: DockerContainer, _ status: Int32) -> Bool {
    if container.wasStopped || isShutDown { return false }
    switch container.limits.restart.policy {
    case .no: return false
    case .always, .unlessStopped: return true
    case .onFailure:
      let limit = container.limits.restart.limit
      return status != 0 && (limit == 0 || container.restarts < limit)
    }
  }

  private mutating func cancelRestart(_ index: Int, _ effects: inout [DockerEffect]) {
    containers[index].state = .exited
    answerWaiting(for: containers[index].id, containers[index].exitCode, &effects)
  }

  private mutating func answerWaiting(
    for id: String, _ status: Int32, _ effects: inout [DockerEffect]
  ) {
    for one in waiting where one.container == id {
      effects.append(.answer(pid: one.pid, one.wantsStatus ? .ended(status) : .done))
    }
    waiting.removeAll { $0.container == id }
  }

  mutating func discard(
    _ id: String, volumes removesVolumes: Bool, _ effects: inout [DockerEffect]
  ) {
    guard let place = containers.firstIndex(where: { $0.id == id }) else { return }
    let container = containers.remove(at: place)
    answerWaiting(
      for: id, container.exitCode == 0 && container.isRunning ? 137 : container.exitCode, &effects)
    for endpoint in container.endpoints where container.isRunning {
      effects.append(.disconnect(container, endpoint))
    }
    effects.append(.remove(container: id))
    effects += container.recording(.containerRemoved(container.name))
    guard removesVolumes else { return }
    let unused = volumes.filter { volume in
      volume.isAnonymous && container.mounts.contains { $0.source == volume.name }
        && !containers.contains { $0.mounts.contains { $0.source == volume.name } }
    }
    volumes.removeAll(where: unused.contains)
    effects += unused.map { .removeVolume($0) }
  }

  // MARK: Time

  mutating func wake(
    _ wake: DockerWake, at now: Instant, _ registry: ImageRegistry, _ effects: inout [DockerEffect]
  ) {
    switch wake {
    case .pulled(let reference, let pid):
      effects.append(.answer(pid: pid, pulled(reference, registry)))
    case .fetched(let reference, let pid):
      effects.append(.answer(pid: pid, fetched(reference, registry)))
    case .kill(let id, let started):
      guard let place = container(id), containers[place].startedAt == started,
        containers[place].isRunning
      else { return }
      containers[place].stop?.hasTimedOut = true

      effects.append(.signal(container: id, "KILL"))
    case .restart(let id):
      guard let place = container(id), containers[place].state == .restarting else { return }
      containers[place].restarts += 1
      if case .failure = start(place, at: now, &effects) { cancelRestart(place, &effects) }
    case .remove(let id):
      guard let place = container(id), !containers[place].isRunning else { return }
      discard(id, volumes: true, &effects)
    case .check, .endCheck, .swarm: break
    }
  }
}
