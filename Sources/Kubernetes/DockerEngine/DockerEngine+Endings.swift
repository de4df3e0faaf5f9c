import Simulation

// Stopping containers, and restarting them according to their policies.
extension DockerEngine {
  mutating func stop(
    _ index: Int, _ options: DockerStopOptions, from pid: Int, at now: Instant,
    _ effects: inout [DockerEffect]
  ) -> DockerResponse? {
    if let signal = options.signal, DockerSignal.name(signal) == nil {
      return .failure(400, "invalid signal: \(signal)")
    }
    containers[index].wasStopped = true
    if containers[index].state == .restarting {
      cancelRestart(index, &effects)
      return .done
    }
    guard containers[index].isRunning else { return .done }
    waiting.append(Waiting(pid: pid, container: containers[index].id, wantsStatus: false))
    terminate(index, options, at: now, &effects)
    return nil
  }

  /// Sends the stop signal, and schedules SIGKILL for the end of the timeout.
  mutating func terminate(
    _ index: Int, _ options: DockerStopOptions, at now: Instant, _ effects: inout [DockerEffect]
  ) {
    let container = containers[index]
    let seconds = options.seconds ?? container.createOptions.stopSeconds
    if container.state == .paused { effects.append(.freeze(container: container.id, false)) }
    let signal = DockerSignal.name(options.signal ?? container.configuration.stopSignal)
    containers[index].stop = DockerContainer.Stop(signal: signal ?? "TERM", seconds: seconds)
    effects.append(.signal(container: container.id, signal ?? "TERM"))
    // A timeout of -1 waits indefinitely.
    if let started = container.startedAt, seconds >= 0 {
      effects.append(
        .wake(
          .kill(container: container.id, startedAt: started),
          after: Milliseconds(min(seconds, 1_000_000) * 1000)))
    }
  }

  /// Handles a container's exit, and applies its restart policy.
  mutating func ended(
    _ id: String, _ status: Int32, isOutOfMemory: Bool = false, at now: Instant,
    _ effects: inout [DockerEffect]
  ) {
    guard let index = containers.firstIndex(where: { $0.id == id }) else { return }
    let container = containers[index]
    guard container.isRunning else { return }
    let isRestart = container.delay == -1
    effects += container.recording(
      .containerExited(container.name, exitCode: status, isOutOfMemory: isOutOfMemory))
    containers[index].exitCode = status
    containers[index].isOutOfMemory = isOutOfMemory
    containers[index].finishedAt = now
    containers[index].ports = []
    containers[index].health = nil
    containers[index].state = .exited
    for endpoint in container.endpoints { effects.append(.disconnect(container, endpoint)) }
    for endpoint in containers[index].endpoints.indices {
      containers[index].endpoints[endpoint].address = ""
      containers[index].endpoints[endpoint].mac = ""
    }
    if isRestart {
      containers[index].delay = 0
      if case .failure(let code, let text, _) = start(index, at: now, &effects) {
        let refusal = DockerResponse.failure(
          code, "Cannot restart container \(container.name): \(text)")
        for client in waiting where client.container == id && !client.wantsStatus {
          effects.append(.answer(pid: client.pid, refusal))
        }
        waiting.removeAll { $0.container == id && !$0.wantsStatus }
      }
      return answerWaiting(for: id, status, &effects)
    }
    if shouldRestart(container, status) {
      // The back-off starts at 100 ms and doubles up to a minute. A run of 10 seconds resets it.
      let hasRun = (container.startedAt.map { now - $0 } ?? .zero) >= .seconds(10)
      let delay = hasRun || container.delay == 0 ? 100 : min(60_000, container.delay * 2)
      containers[index].delay = delay
      containers[index].state = .restarting
      effects.append(.wake(.restart(container: id), after: Milliseconds(delay)))
      return
    }
    answerWaiting(for: id, status, &effects)
    if container.createOptions.isRemovedAtEnd {
      effects.append(.wake(.remove(container: id), after: Milliseconds(50)))
    }
  }

  private func shouldRestart(_ container: DockerContainer, _ status: Int32) -> Bool {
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
    for client in waiting where client.container == id {
      effects.append(.answer(pid: client.pid, client.wantsStatus ? .ended(status) : .done))
    }
    waiting.removeAll { $0.container == id }
  }

  mutating func discard(
    _ id: String, volumes removesVolumes: Bool, _ effects: inout [DockerEffect]
  ) {
    guard let index = containers.firstIndex(where: { $0.id == id }) else { return }
    let container = containers.remove(at: index)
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

  // MARK: Timers

  mutating func wake(
    _ wake: DockerWake, at now: Instant, _ registry: ImageRegistry, _ effects: inout [DockerEffect]
  ) {
    switch wake {
    case .pulled(let reference, let pid):
      effects.append(.answer(pid: pid, pulled(reference, registry)))
    case .fetched(let reference, let pid):
      effects.append(.answer(pid: pid, fetched(reference, registry)))
    case .kill(let id, let started):
      guard let index = container(id), containers[index].startedAt == started,
        containers[index].isRunning
      else { return }
      containers[index].stop?.hasTimedOut = true

      effects.append(.signal(container: id, "KILL"))
    case .restart(let id):
      guard let index = container(id), containers[index].state == .restarting else { return }
      containers[index].restarts += 1
      if case .failure = start(index, at: now, &effects) { cancelRestart(index, &effects) }
    case .remove(let id):
      guard let index = container(id), !containers[index].isRunning else { return }
      discard(id, volumes: true, &effects)
    case .check, .endCheck, .swarm: break
    }
  }
}
