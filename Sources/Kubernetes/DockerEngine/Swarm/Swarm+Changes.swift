import Simulation

// Requests to a swarm's managers.
extension Swarm {
  /// Applies a request to the swarm's state. Returns the error, or nil on success.
  mutating func change(
    _ request: SwarmRequest, at now: Instant, _ effects: inout [SwarmEffect]
  ) -> DockerResponse? {
    switch request {
    case .rotate(let forManagers): rotate(forManagers: forManagers)
    case .changeNode(let name, let change): return self.change(name, change)
    case .removeNode(let name, let force): return removeNode(name, force: force)
    case .create(let spec): return create(spec, at: now)
    case .update(let name, let spec): return update(name, spec, at: now)
    case .rollBack(let name): return rollBack(name, at: now)
    case .remove(let name): return remove(name, &effects)
    case .createNetwork(let name, let subnet, let labels, let isAttachable):
      return makeNetwork(name, subnet: subnet, labels: labels, isAttachable: isAttachable)
    case .removeNetwork(let name): return removeNetwork(name)
    default: break
    }
    return nil
  }

  private func missing(_ kind: String, _ name: String) -> DockerResponse {
    .failure(404, "\(kind) \(name) not found")
  }

  // MARK: Nodes

  private mutating func change(_ name: String, _ change: SwarmNodeChange) -> DockerResponse? {
    guard let index = node(name) else { return missing("node", name) }
    if change.isManager == false, nodes[index].isManager, nodes.count(where: \.isManager) == 1 {
      return .failure(
        400,
        "rpc error: code = FailedPrecondition desc = attempting to demote the last manager of the swarm"
      )
    }
    nodes[index].availability = change.availability ?? nodes[index].availability
    nodes[index].isManager = change.isManager ?? nodes[index].isManager
    for (name, value) in change.labels {
      nodes[index].labels[name] = value.isEmpty ? nil : value
    }
    return nil
  }

  private mutating func removeNode(_ name: String, force: Bool) -> DockerResponse? {
    guard let index = node(name) else { return missing("node", name) }
    let node = nodes[index]
    if node.isManager {
      return .failure(
        400,
        "rpc error: code = FailedPrecondition desc = node \(node.id) is a cluster manager and is a member of the raft cluster. It must be demoted to worker before removal"
      )
    }
    if node.isReady, !force {
      return .failure(
        400,
        "rpc error: code = FailedPrecondition desc = node \(node.id) is not down and can't be removed"
      )
    }
    nodes.remove(at: index)
    return nil
  }

  // MARK: Services

  /// Returns the error if another service publishes one of the spec's ports. A published port is
  /// reserved on every node.
  private func conflict(_ spec: SwarmSpec, except id: String = "") -> DockerResponse? {
    for other in services where other.id != id {
      for port in spec.template.ports
      where other.spec.template.ports.contains(where: { $0.host == port.host }) {
        return .failure(
          400,
          "rpc error: code = InvalidArgument desc = port '\(port.host)' is already in use by service '\(other.spec.name)' (\(other.id)) as an ingress port"
        )
      }
    }
    return nil
  }

  private var noFreePort: DockerResponse { .failure(500, "no port from 30000 to 32767 is free") }

  /// Assigns each unspecified published port a free number from 30000 to 32767; nil if none is left.
  private func assigningPorts(_ spec: SwarmSpec) -> SwarmSpec? {
    var spec = spec
    var taken = Set(services.flatMap(\.spec.template.ports).map(\.host))
    for index in spec.template.ports.indices where spec.template.ports[index].host == 0 {
      guard let free = (UInt16(30_000)...32_767).first(where: { !taken.contains($0) }) else {
        return nil
      }
      taken.insert(free)
      spec.template.ports[index].host = free
    }
    return spec
  }

  private mutating func create(_ requested: SwarmSpec, at now: Instant) -> DockerResponse? {
    let id = newID()
    guard var spec = assigningPorts(requested) else { return noFreePort }
    if spec.name.isEmpty { spec.name = "service_" + id.prefix(8) }
    if services.contains(where: { $0.spec.name == spec.name }) {
      return .failure(
        409,
        "rpc error: code = AlreadyExists desc = name conflicts with an existing object: service \(spec.name) already exists"
      )
    }
    if let conflict = conflict(spec) { return conflict }
    services.append(SwarmService(id: id, spec: spec, created: now, updated: now))
    return nil
  }

  private mutating func update(
    _ name: String, _ requested: SwarmSpec, at now: Instant
  ) -> DockerResponse? {
    guard let index = service(name) else { return missing("service", name) }
    guard let spec = assigningPorts(requested) else { return noFreePort }
    if let conflict = conflict(spec, except: services[index].id) { return conflict }
    set(index, spec, as: .updating, at: now)
    return nil
  }

  private mutating func set(
    _ index: Int, _ spec: SwarmSpec, as update: SwarmService.Update, at now: Instant
  ) {
    let old = services[index].spec
    services[index].previous = old
    services[index].spec = spec
    services[index].updated = now
    services[index].nextReplacement = now
    guard spec.template != old.template else { return }
    services[index].update = update
    services[index].updateMessage =
      update == .updating ? "update in progress" : "rollback in progress"
  }

  private mutating func rollBack(_ name: String, at now: Instant) -> DockerResponse? {
    guard let index = service(name) else { return missing("service", name) }
    guard let previous = services[index].previous else {
      return .failure(
        400,
        "rpc error: code = FailedPrecondition desc = service \(services[index].id) does not have a previous spec"
      )
    }
    set(index, previous, as: .rollingBack, at: now)
    return nil
  }

  private mutating func remove(
    _ name: String, _ effects: inout [SwarmEffect]
  ) -> DockerResponse? {
    guard let index = service(name) else { return missing("service", name) }
    let id = services.remove(at: index).id
    for task in tasks.indices where tasks[task].service == id {
      tasks[task].desiredState = .remove
      if !tasks[task].container.isEmpty, !tasks[task].state.isTerminal {
        effects.append(.stop(task: tasks[task].id))
      }
    }
    return nil
  }

  // MARK: Tasks

  /// Records the exit of a task's container.
  mutating func end(_ index: Int, _ status: Int32, at now: Instant) {
    if !tasks[index].isWanted {
      move(index, to: .shutdown, at: now)
    } else if status == 0 {
      move(index, to: .complete, at: now)
    } else {
      tasks[index].problem = "task: non-zero exit (\(status))"
      move(index, to: .failed, at: now)
    }
  }

  /// Marks a task as rejected by its node.
  mutating func refuse(_ index: Int, _ problem: String, at now: Instant) {
    tasks[index].problem = problem
    move(index, to: .rejected, at: now)
  }
}
