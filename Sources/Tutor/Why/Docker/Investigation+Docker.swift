import Cluster
import Docker
import Files
import Hashing
import Machines
import Snapshots
import Timeline

// Collects the reasons that `why` gives for a Docker container, image or Compose service.
// `ContainerSources` is what a container was made from: its `docker run` flags, Compose file and
// Dockerfile. A `Place` identifies a machine or a container. A reason's evidence is a command that
// shows the problem, so it is dropped once the container is removed.
extension Investigation {
  /// Explains a Docker container: unapplied edits, kills and restarts, failures, and settings that
  /// have no effect.
  func dockerReasons(ofContainer id: String, on host: String) -> [Reason] {
    guard let engine = world.docker.engine(on: host) else { return [] }
    let place = Place(container: id, on: host)
    let container: DockerContainer
    var found: [Reason]
    if let index = engine.container(id) {
      container = engine.containers[index]
      found = world.reasons(
        of: container, on: engine, hasFailedRequest: !requestReasons(from: place).isEmpty)
    } else if let removed = engine.lastRemoved, removed.container.id == id {
      container = removed.container
      found = removed.reasons
    } else {
      return []
    }
    // A one-off container that has exited matters only while it is the most recent container.
    let isHistory: Bool =
      container.createOptions.isExpectedToEnd && container.composeService == nil
      && !container.isRunning
      && id != engine.recentContainers.last?.id
    if container.isBuildStep || isHistory { return found }
    let events: [Reason] = [container.reasonForKill(on: host), container.restartDecision(on: host)]
      .compactMap { $0 }
    if container.wasStopped { return events + found }
    let sources = ContainerSources(container, on: engine)
    let settings: [Reason] = sources.ineffectiveSettings(in: world)
    // If the sources explain the first fault, present that fault as their symptom.
    if let index = found.firstIndex(where: { $0.severity == .fault }),
      let cause = deeperCause(of: found[index], at: place, sources, settings)
    {
      let failure: Reason = found[index]
      found[index] = Reason(failure.subject, .symptom, failure.sentence, evidence: failure.evidence)
        .because(cause)
    }
    let all: [Reason] = staleReasons(of: container, on: engine) + events + found + settings
    return engine.container(id) == nil ? all.map(\.withoutEvidence) : all
  }

  /// Returns the edits, such as to a Dockerfile or Compose file, that a container has not picked
  /// up.
  func staleReasons(of container: DockerContainer, on engine: DockerEngine) -> [Reason] {
    let hasSources: Bool =
      !container.createOptions.sources.files.isEmpty
      || engine.image(named: container.imageID)?.dockerfile != nil
    let disk: [String: FileNode.Content] = hasSources ? diskFiles : [:]
    return [
      ContainerSources(container, on: engine).pendingChange(in: world, disk: disk),
      world.staleness(of: container, on: engine, disk: disk),
      world.skippedSetup(of: container, on: engine),
    ].compactMap { $0 }
  }

  /// Returns the edits to a failed request's setting that its container has not picked up yet.
  func unappliedEdits(behind fault: Reason) -> [Reason] {
    guard fault.severity == .fault, case .request(let sender) = fault.subject,
      let setting = fault.rule.setting, !world.dockers.isEmpty
    else { return [] }
    var place: Place = sender
    if case .container(let owner)? = fault.owner { place = owner }
    guard let container = world.dockerContainer(at: place),
      let engine = world.docker.engine(on: place.machineName)
    else { return [] }
    return staleReasons(of: container, on: engine).filter { edit in
      // Match the faulty setting with the Compose key or file whose edit would change it.
      switch (setting, edit.rule.setting) {
      case (.port, .field("ports")?), (.flag("-p"), .field("ports")?),
        (.network, .field("networks")?), (.flag("--network"), .field("networks")?),
        (.file, .field("volumes")?), (.mount, .field("volumes")?):
        true
      case (.directive(_, let path), .file(let edited)?):
        FilePath.split(path).name == FilePath.split(edited).name
      default: setting == edit.rule.setting
      }
    }
  }

  /// Looks for the cause of a container's failure in its sources: its `docker run` flags, Compose
  /// file and Dockerfile.
  private func deeperCause(
    of failure: Reason, at place: Place, _ sources: ContainerSources, _ settings: [Reason]
  ) -> Reason? {
    func flattened(_ reason: Reason) -> [Reason] { [reason] + reason.causes.flatMap(flattened) }
    let chain: [Reason] = flattened(failure)
    for reason in chain {
      if case .missing(.variable(let name), _) = reason.rule,
        let cause = sources.reason(forVariable: name)
      {
        return reason.because(cause)
      }
    }
    if chain.contains(where: { $0.blockers.contains(.request(from: place)) }),
      let race = startRace(from: place, sources)
    {
      return race
    }
    // A container whose entrypoint overrides its command may exit at once with code 0.
    guard world.dockerContainer(at: place)?.exitCode == 0,
      world.dockerContainer(at: place)?.isRunning == false
    else { return nil }
    return settings.first { $0.rule == .overridden(.field("command"), by: .field("entrypoint")) }?
      .with(.fault)
  }

  /// Returns a reason if a container's request failed because its server was not up yet.
  private func startRace(from place: Place, _ sources: ContainerSources) -> Reason? {
    guard let stages = world.lastRequest(where: { $0.place == place })?.stages,
      stages.failure != nil
    else { return nil }
    // Without an address, the DNS lookup failed: the server's container may not have existed yet.
    if stages.address == nil {
      return world.docker.engine(on: place.machineName)?.containers.filter {
        $0.composeService == stages.name
      }.compactMap(sources.earlyLookup).first
    }
    guard
      stages.failure == .connection(.connectionRefused), let port = stages.port,
      let server = world.docker.engine(on: place.machineName)?.containers.first(where: {
        $0.endpoints.contains { $0.address == stages.address?.description }
      }),
      world.servers(at: Place(container: server.id, on: place.machineName)).contains(where: {
        $0.initialization?.ports.contains(port)
          ?? ($0.serves(port) && !$0.loopbackPorts.contains(port))
      })
    else { return nil }
    return sources.startRace(with: server, port: port)
  }

  /// The files of the learner's real disk as the session last read them, keyed by absolute path.
  private var diskFiles: [String: FileNode.Content] {
    var files: [String: FileNode.Content] = [:]
    for item in snapshot.timeline.branch.injections.prefix(snapshot.timeline.position.injections)
      .suffix(300)
    {
      switch item.injection {
      case .file(let file) where !file.path.hasSuffix("/"):
        let path: String = FilePath.absolute(file.path, in: ShellSession.home)
        // A build or a mount lists a file without reading it. Keep the text if it is unchanged.
        if let text = files[path]?.storedText,
          file.deferred?.metadata.digest == SHA256.hex(of: text)
        {
          continue
        }
        files[path] = file.deferred.map { .deferred($0) } ?? file.text.map { .text($0) }
      case .saved(let path): files[FilePath.absolute(path, in: ShellSession.home)] = nil
      default: break
      }
    }
    return files
  }

  func dockerReasons(ofImage name: String, on host: String) -> [Reason] {
    guard let image = world.docker.engine(on: host)?.image(named: name) else { return [] }
    return [world.staleness(of: image, named: name, on: host, disk: diskFiles), image.buildReason]
      .compactMap { $0 }
  }

  func dockerReasons(ofService name: String, project: String, on host: String) -> [Reason] {
    (world.docker.engine(on: host)?.containers ?? [])
      .filter { $0.composeProject == project && $0.composeService == name }
      .flatMap { dockerReasons(ofContainer: $0.id, on: host) }
  }

  /// Finds a Docker container, Compose service or image by name.
  ///
  /// - Parameter prefix: `container`, `image` or `service`, as in `container/NAME`. An empty prefix
  ///   matches all three.
  package func dockerSubject(named name: String, prefix: String) -> Reason.Subject? {
    for engine in world.dockers {
      let host: String = engine.host
      // A short word such as `db` is more likely a name than the start of an ID.
      let container = engine.recentContainers
        .first { $0.name == name || name.count > 3 && $0.id.hasPrefix(name) }
      if ["", "container"].contains(prefix), let container {
        return .container(Place(container: container.id, on: host))
      }
      if ["", "service"].contains(prefix),
        let project = engine.containers.last(where: { $0.composeService == name })?.composeProject
      {
        return .composeService(name, project: project, host: host)
      }
      if ["", "image"].contains(prefix), engine.image(name) != nil, name.count > 2 {
        return .image(name, host: host)
      }
    }
    return nil
  }
}
