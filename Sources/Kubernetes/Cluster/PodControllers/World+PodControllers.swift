import Files
import Servers
import Simulation

// Controllers that run in pods live as long as their containers do.
extension World {

  package var ingressStore: IngressStore {
    IngressStore(store: api.store, controllers: podControllers)
  }

  /// The place of a component's controller; nil where its container has ended.
  private func place(ofController component: Component) -> Int? {
    podControllers.firstIndex { $0.component == component }
  }

  /// The node that a pod's controller runs on.
  func node(ofController component: Component) -> String? {
    guard let place = place(ofController: component),
      case .container(let node, _, _) = podControllers[place].home.place
    else { return nil }
    return node
  }

  /// Begins the controller that a container was made for, if it is one. False where it ends at once, since the API
  /// server does not know what it is to watch.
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

  mutating func controllerReceives(_ notice: WatchEvent, _ effects: inout Effects) {
    guard let place = place(ofController: effects.sender) else { return }
    podControllers[place].receive(notice, &effects)
  }

  mutating func controllerReceives(
    _ response: Response, _ ticket: Ticket, _ effects: inout Effects
  ) {
    guard let place = place(ofController: effects.sender) else { return }
    let line = podControllers[place].receive(response, ticket, &effects)
    if let line { log([line], at: podControllers[place].home.place) }
  }

  mutating func controllerWakes(_ wake: TimerReason, _ effects: inout Effects) {
    guard let place = place(ofController: effects.sender) else { return }
    if case .start = wake { return podControllers[place].start(&effects) }
    guard let look = podControllers[place].wake(wake, &effects) else { return }
    log(look.lines, at: look.home.place)
    if let rules = look.rules { enforce(rules, on: look.home.pod.spec.nodeName) }
    if let scrape = look.scrape { log(collect(scrape, as: look.home.user), at: look.home.place) }
    for configuration in look.configurations { configure(configuration, cause: effects.event) }
  }

  // MARK: Effects on containers

  /// Gives the nginx of a container its files, and has it read them where they have changed.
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
      lines.map { ServerHost.LogPiece(text: $0 + "\n", isError: true) }, at: place, &self)
  }
}
