import Simulation

// Requests to a swarm's managers.
extension Swarm {
  /// Takes a request in; gives back why not.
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
    guard let place = node(name) else { return missing("node", name) }
    if change.isManager == false, nodes[place].isManager, nodes.count(where: \.isManager) == 1 {
      return .failure(
        400,
        "rpc error: code = FailedPrecondition desc = attempting to demote the last manager of the swarm"
      )
    }
    nodes[place].availability = change.availability ?? nodes[place].availability
    nodes[place].isManager = change.isManager ?? nodes[place].isManager
    for (name, value) in change.labels {
      nodes[place].labels[name] = value.isEmpty ? nil : value
    }
    return nil
  }

  private mutating func removeNode(_ name: String, force: Bool) -> DockerResponse? {
    guard let place = node(name) else { return missing("node", name) }
    let node = nodes[place]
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
    nodes.remove(at: place)
    return nil
  }

  // MARK: Services

  /// Published ports are taken for all of a swarm.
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

  /// Gives ports that nobody has chosen a number from 30000 on.
  private func numbered(_ spec: SwarmSpec) -> SwarmSpec {
    var spec = spec
    var taken = services.flatMap(\.spec.template.ports).map(\.host)
    for place in spec.template.ports.indices where spec.template.ports[place].host == 0 {
      let free = (UInt16(30_000)...32_767).first { !taken.contains($0) } ?? 30_000
      taken.append(free)
      spec.template.ports[place].host = free
    }
    return spec
  }

  private mutating func create(_ wanted: SwarmSpec, at now: Instant) -> DockerResponse? {
    let id = newID()
    var spec = numbered(wanted)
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
    _ name: String, _ wanted: SwarmSpec, at now: Instant
  ) -> DockerResponse? {
    guard let place = service(name) else { return missing("service", name) }
    let spec = numbered(wanted)
    if let conflict = conflict(spec, except: services[place].id) { return conflict }
    set(place, spec, as: .updating, at: now)
    return nil
  }

  private mutating func set(
    _ place: Int, _ spec: SwarmSpec, as update: SwarmService.Update, at now: Instant
  ) {
    let old = services[place].spec
    services[place].previous = old
    services[place].spec = spec
    services[place].updated = now
    services[place].nextReplacement = now
    guard spec.template != old.template else { return }
    services[place].update = update
    services[place].updateMessage =
      update == .updating ? "update in progress" : "rollback in progress"
  }

  private mutating func rollBack(_ name: String, at now: Instant) -> DockerResponse? {
    guard let place = service(name) else { return missing("service", name) }
    guard let previous = services[place].previous else {
      return .failure(
        400,
        "rpc error: code = FailedPrecondition desc = service \(services[place].id) does not have a previous spec"
      )
    }
    set(place, previous, as: .rollingBack, at: now)
    return nil
  }

  private mutating func remove(
    _ name: String, _ effects: inout [SwarmEffect]
  ) -> DockerResponse? {
    guard let place = service(name) else { return missing("service", name) }
    let id = services.remove(at: place).id
    for task in tasks.indices where tasks[task].service == id {
      tasks[task].wanted = .remove
      if !tasks[task].container.isEmpty, !tasks[task].state.isOver {
        effects.append(.stop(task: tasks[task].id))
      }
    }
    return nil
  }

  // MARK: Tasks

  /// A task's container has ended.
  mutating func end(_ place: Int, _ status: Int32, at now: Instant) {
    if !tasks[place].isWanted {
      move(place, to: .shutdown, at: now)
    } else if status == 0 {
      move(place, to: .complete, at: now)
    } else {
      tasks[place].problem = "task: non-zero exit (\(status))"
      move(place, to: .failed, at: now)
    }
  }

  /// A node cannot do what a task needs.
  mutating func refuse(_ place: Int, _ problem: String, at now: Instant) {
    tasks[place].problem = problem
    move(place, to: .rejected, at: now)
  }
}
