import Files
import Servers
import Simulation

// Controllers that run in pods live as long as their containers do.
extension World {

  package var ingressStore: IngressStore {
    IngressStore(store: api.store, controllers: podControllers)
  }

  /// The index in `podControllers` of a component; nil if its container has exited.
  private func index(ofController component: Component) -> Int? {
    podControllers.firstIndex { $0.component == component }
  }

  /// The node that a pod's controller runs on.
  func node(ofController component: Component) -> String? {
    guard let index = index(ofController: component),
      case .container(let node, _, _) = podControllers[index].home.place
    else { return nil }
    return node
  }

  /// Starts the controller that a container runs, if any. Returns false if the controller exits
  /// immediately, because the API server lacks a kind that it must watch.
  mutating func beginController(at place: ProcessContext.Place, cause: EventID) -> Bool {
    guard let view = container(at: place), let words = runtimeContainer(at: place)?.words,
      let type = PodController.program(words)
    else { return true }
    let variables = variables(at: place)
    let arguments = words.map { word in ContainerEnvironment.expanded(word) { variables[$0] } }
    let kinds = type.watchedKinds(in: api)
    if let name = type.watched.first(where: { kinds[$0] == nil }) {
      log(
        ["\"error\": \"unable to start: the server could not find the resource \(name)\""],
        at: place)
      notifyOwner(of: place, ended: 1, afterMicroseconds: 20_000, cause: cause)
      return false
    }
    if type == Felix.self { installCalico(on: view.pod.spec.nodeName) }
    let home = ControllerContainer(place: place, pod: view.pod, arguments: arguments)
    if type == Heapster.self {
      for note in HeapsterOptions(arguments).limitations { report(note, at: place, process: nil) }
    }
    let component = Component.controller(view.pod.key.text)
    podControllers.append(PodController(type, component, home, kinds, since: cause))
    let start: EventID = schedule(.wake(component, .start), cause: cause)
    // The timers and responses of the pod's previous container are not for this one.
    if view.worker[container: view.spec.name]?.restarts != 0 {
      faults.note(start: start, of: component)
    }
    return true
  }

  /// Ends the controller of a container, with its watches.
  mutating func endController(at place: ProcessContext.Place) {
    guard let index = podControllers.firstIndex(where: { $0.home.place == place }) else { return }
    closeConnection(of: podControllers[index].component)
    podControllers.remove(at: index)
  }

  // MARK: Inputs

  mutating func controllerReceives(_ event: WatchEvent, _ effects: inout Effects) {
    guard let index = index(ofController: effects.sender) else { return }
    podControllers[index].receive(event, &effects)
  }

  mutating func controllerReceives(
    _ response: Response, _ ticket: Ticket, _ effects: inout Effects
  ) {
    guard let index = index(ofController: effects.sender) else { return }
    let line = podControllers[index].receive(response, ticket, &effects)
    if let line { log([line], at: podControllers[index].home.place) }
  }

  mutating func controllerWakes(_ wake: TimerReason, _ effects: inout Effects) {
    guard let index = index(ofController: effects.sender) else { return }
    if case .start = wake { return podControllers[index].start(&effects) }
    guard let result = podControllers[index].wake(wake, &effects) else { return }
    log(result.lines, at: result.home.place)
    if let rules = result.rules { enforce(rules, on: result.home.pod.spec.nodeName) }
    if let scrape = result.scrape {
      log(collect(scrape, as: result.home.user), at: result.home.place)
    }
    for configuration in result.configurations { configure(configuration, cause: effects.event) }
  }

  // MARK: Effects on containers

  /// Writes a container's nginx configuration, and reloads nginx if any file has changed.
  private mutating func configure(_ configuration: ContainerConfiguration, cause: EventID) {
    let place = configuration.place
    guard runtimeContainer(at: place)?.isRunning == true else { return }
    let changes = configuration.changes(to: fileView(at: place), files, time: now.unixSeconds)
    guard !changes.isEmpty else { return }
    for change in changes { files.make(change) }
    guard let server = servers(at: place).firstIndex(where: { $0.name == "nginx" }) else { return }
    send("HUP", toServer: server, at: place, cause: cause)
    wireServers(at: place, cause: cause)
  }

  /// Adds lines to a container's log.
  private mutating func log(_ lines: [String], at place: ProcessContext.Place) {
    ContainerLogging.appendLog(
      lines.map { ServerHost.LogEntry(text: $0 + "\n", isError: true) }, at: place, &self)
  }
}
