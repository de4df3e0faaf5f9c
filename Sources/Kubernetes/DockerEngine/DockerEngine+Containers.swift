import Simulation

extension DockerEngine {
  mutating func handleContainers(
    _ request: DockerRequest, from pid: Int, at now: Instant, _ effects: inout [DockerEffect]
  ) -> DockerResponse? {
    if case .containers = request { return .containers(containers) }
    if case .create(let order) = request { return create(order, at: now, &effects) }
    if case .pruneContainers(let rule) = request {
      let old = containers.filter {
        !$0.isRunning && $0.state != .restarting
          && rule.matches($0.configuration.labels, created: $0.created.unixSeconds)
      }
      for container in old { discard(container.id, volumes: false, &effects) }
      return .containers(old)
    }
    guard let name = request.container else { return .failure(404, "page not found") }
    guard let index = container(name) else {
      return Self.missing(name, .missing(container: name, among: containers))
    }
    let container = containers[index]
    switch request {
    case .start:
      if container.state == .running { return .done }
      if container.state == .paused {
        return .failure(409, "cannot start a paused container, try unpause instead")
      }
      containers[index].restarts = 0
      containers[index].delay = 0
      return start(index, at: now, &effects)
    case .stop(_, let options): return stop(index, options, from: pid, at: now, &effects)
    case .restart(_, let options):
      containers[index].wasStopped = false
      containers[index].restarts = 0
      containers[index].delay = 0
      guard container.isRunning else { return start(index, at: now, &effects) }
      // The client gets its response once the container has exited and started again.
      waiting.append(Waiting(pid: pid, container: container.id, wantsStatus: false))
      containers[index].delay = -1
      terminate(index, options, at: now, &effects)
      return nil
    case .kill(_, let signal):
      guard container.isRunning else {
        return .failure(
          409, "cannot kill container: \(name): container \(container.id) is not running")
      }
      guard let known = DockerSignal.name(signal) else {
        return .failure(400, "invalid signal: \(signal)")
      }
      if known == "KILL" || known == "TERM" { containers[index].wasStopped = true }
      containers[index].wasInterrupted = known == "INT"
      effects.append(.signal(container: container.id, known))
      return .done
    case .pause:
      guard container.state == .running else {
        return .failure(
          409,
          "container \(container.id) is \(container.state == .paused ? "already paused" : "not running")"
        )
      }
      containers[index].state = .paused
      effects.append(.freeze(container: container.id, true))
      return .done
    case .unpause:
      guard container.state == .paused else {
        return .failure(409, "Container \(container.id) is not paused")
      }
      containers[index].state = .running
      effects.append(.freeze(container: container.id, false))
      return .done
    case .rename(_, let new):
      if new == container.name {
        return .failure(400, "Renaming a container with the same name as its current name")
      }
      if let problem = refusal(ofName: new) { return problem }
      containers[index].name = new
      return .done
    case .update(_, let change): return update(index, change, &effects)
    case .remove(_, let force, let volumes):
      if container.isRunning || container.state == .restarting {
        guard force else {
          let advice =
            container.state == .paused
            ? "container is paused and must be unpaused first"
            : "container is \(container.state.rawValue): stop the container before removing or force remove"
          return .failure(409, "cannot remove container \"\(name)\": \(advice)")
        }
        effects.append(.signal(container: container.id, "KILL"))
      }
      discard(container.id, volumes: volumes, &effects)
      return .done
    case .attach(_, let end):
      attached.removeAll { client in !containers.contains { $0.id == client.container } }
      attached.append(Attached(pid: pid, container: container.id, end: end))
      return .done
    case .wait:
      if !container.isRunning, container.state != .restarting { return .ended(container.exitCode) }
      waiting.append(Waiting(pid: pid, container: container.id, wantsStatus: true))
      return nil
    default: return .container(container)
    }
  }

  /// True for a valid name of a container or volume.
  static func isValid(name: String) -> Bool {
    name.count >= 2 && (name.first?.isLetter ?? false || name.first?.isNumber ?? false)
      && name.unicodeScalars.allSatisfy {
        $0.isASCII
          && ($0.properties.isAlphabetic || ("0"..."9").contains($0)
            || "_.-".unicodeScalars.contains($0))
      }
  }

  /// Returns the error for a container name that is invalid or already in use.
  func refusal(ofName name: String) -> DockerResponse? {
    guard Self.isValid(name: name) else {
      return .failure(
        400, "Invalid container name (\(name)), only [a-zA-Z0-9][a-zA-Z0-9_.-] are allowed")
    }
    guard let other = containers.first(where: { $0.name == name }) else { return nil }
    return .failure(
      409,
      "Conflict. The container name \"/\(name)\" is already in use by container \"\(other.id)\". You have to remove (or rename) that container to be able to reuse that name.",
      .nameInUse(by: other)
    )
  }

  // MARK: Starting

  mutating func start(
    _ containerIndex: Int, at now: Instant, _ effects: inout [DockerEffect]
  ) -> DockerResponse {
    let container = containers[containerIndex]
    containers[containerIndex].wasStopped = false
    containers[containerIndex].wasInterrupted = false
    containers[containerIndex].problem = ""
    containers[containerIndex].refusal = nil
    containers[containerIndex].stop = nil
    containers[containerIndex].endedWithDaemon = false
    containers[containerIndex].startedWithDaemon = false
    if let id = container.networkOwner {
      guard let owner = self.container(id).map({ containers[$0] }) else {
        return .failure(404, "joining network namespace of container: No such container: \(id)")
      }
      guard owner.isRunning else {
        return .failure(
          409,
          "cannot join network namespace of a non running container: container \(owner.name) is \(owner.state.rawValue)"
        )
      }
    }
    if let missing = container.endpoints.first(where: { network($0.network) == nil }) {
      return .failure(
        404, "failed to set up container networking: network \(missing.network) not found",
        .missing(network: missing.network, among: networks))
    }
    // Allocate ports before addresses, because a port that is in use fails the start.
    var seen: Set<DockerPort> = []
    var ports = container.createOptions.ports.filter { $0.host == 0 || seen.insert($0).inserted }
    if container.createOptions.publishesAll {
      ports += container.configuration.exposedPorts.compactMap { text in
        let transport = text.hasSuffix("/udp") ? "udp" : "tcp"
        guard let port = UInt16(text.prefix { $0 != "/" }),
          !container.createOptions.ports.contains(where: {
            $0.container == port && $0.transport == transport
          })
        else { return nil }
        return DockerPort(host: 0, container: port, transport: transport)
      }
    }
    if externalEndpoint(of: container) == nil { ports = [] }
    let taken = containers.filter(\.isRunning).flatMap(\.ports)
    let numbers = Set((taken + ports).map(\.host))
    // Automatic host ports are assigned in ascending order from here.
    var free: UInt16 = 32768
    var bound = Dictionary(grouping: taken, by: \.host)
    for index in ports.indices {
      defer { bound[ports[index].host, default: []].append(ports[index]) }
      if ports[index].host == 0 {
        while free < .max, numbers.contains(free) { free += 1 }
        guard free < .max else { return .failure(500, "all ports are allocated") }
        ports[index].host = free
        free += 1
      } else if bound[ports[index].host]?.contains(where: ports[index].conflicts) == true {
        let address = ports[index].address.isEmpty ? "0.0.0.0" : ports[index].address
        let name = container.name
        let subject: Reason.Subject = .container(Place(container: container.id, on: host))
        let holder: DockerContainer? = containers.first {
          $0.ports.contains(where: ports[index].conflicts)
        }
        containers[containerIndex].refusal = holder.map {
          Reason.allocated(ports[index], of: container, to: $0).owned(by: subject)
        }
        return .failure(
          500,
          "failed to set up container networking: driver failed programming external connectivity on endpoint \(name) (\(random.hexadecimal(words: 4))): Bind for \(address):\(ports[index].host) failed: port is already allocated",
          containers[containerIndex].refusal
        )
      }
    }
    for endpoint in container.endpoints.indices {
      if case .failure(let status, let text, _)? = assignAddress(containerIndex, endpoint) {
        return .failure(status, "failed to set up container networking: " + text)
      }
    }
    containers[containerIndex].ports = ports
    containers[containerIndex].state = .running
    containers[containerIndex].startedAt = now
    containers[containerIndex].isOutOfMemory = false
    beginChecks(containerIndex, at: now, &effects)
    effects.append(.start(containers[containerIndex]))
    return .done
  }

  /// Records that the runtime could not start a container's program.
  mutating func failed(_ id: String, _ problem: String, status: Int32, at now: Instant) {
    guard let containerIndex = container(id) else { return }
    containers[containerIndex].state = .created
    containers[containerIndex].startedAt = nil
    containers[containerIndex].exitCode = status
    containers[containerIndex].problem = problem
    containers[containerIndex].ports = []
  }
}

extension DockerRequest {
  /// The container that a request is about.
  var container: String? {
    switch self {
    case .container(let name), .start(let name), .stop(let name, _), .kill(let name, _),
      .restart(let name, _), .pause(let name), .unpause(let name), .rename(let name, _),
      .update(let name, _), .remove(let name, _, _), .wait(let name),
      .attach(let name, _):
      name
    default: nil
    }
  }
}
