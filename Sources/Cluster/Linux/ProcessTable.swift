import Resources
import Servers
import Simulation
import Tree

// One table of processes for each place, put together when somebody looks.
extension World {
  /// The processes that one sees at a place, by their numbers.
  package func processTable(at place: ProcessContext.Place) -> [ProcessEntry] {
    switch place {
    case .workstation, .host: machineTable(Self.machineName(of: place))
    case .container(let node, let pod, _):
      if kubelets[node]?.worker(pod)?.pod.spec.rest["hostPID"]?.bool == true {
        machineTable(node)
      } else if let worker = kubelets[node]?.worker(pod),
        worker.pod.spec.rest["shareProcessNamespace"]?.bool == true
      {
        sharedTable(worker, on: node)
      } else if let name = debugTarget(of: place) {
        containerTable(
          .container(node: node, pod: pod, name: name), numbered: { visibleNumber(of: $0) },
          first: 1, parent: 0)
          + containerTable(place, numbered: { visibleNumber(of: $0) }, first: 8, parent: 0)
      } else {
        containerTable(place, numbered: { visibleNumber(of: $0) }, first: 1, parent: 0)
      }
    }
  }

  /// The container whose processes a debugging one sees beside its own; nil where it sees only these.
  func debugTarget(of place: ProcessContext.Place) -> String? {
    guard let view = container(at: place),
      view.worker.spot(of: view.spec.name)?.isEphemeral == true
    else { return nil }
    return view.pod.spec.target(ofEphemeral: view.spec.name)
  }

  /// The programs that were started at a place or have come there (`kubectl exec`), with what they have started.
  func programEntries(
    at place: ProcessContext.Place, numbered number: (Int) -> Int, parent: Int
  ) -> [ProcessEntry] {
    let user = fileUser(at: place).user
    return everyProgram(of: place).flatMap { pid -> [ProcessEntry] in
      let process = processes[pid]
      let isMain = process.role == .container
      let isAtHome = process.context.place == place
      var titles = process.running.filter { $0.place == place }.map { Self.title($0.words) }
      if titles.isEmpty, isAtHome { titles = [process.line] }
      let first = number(pid)
      // The number that the world gives a container's first program is free for the next one.
      let next = isMain && first == 1 ? pid + 7 : first + 1
      return titles.enumerated().map { place, title in
        let isLast = place == titles.count - 1
        let above = place == 1 ? first : next + place - 2
        return ProcessEntry(
          number: place == 0 ? first : next + place - 1,
          parent: place > 0 ? above : isMain || !isAtHome ? 0 : parent,
          user: process.context.account?.user ?? user, command: title,
          startedAt: process.startedAt, cpu: isLast ? process.cpu : 0,
          memory: (isLast ? process.memory : 0) + Self.programMemory,
          isStopped: process.isFrozen, target: place == 0 ? .program(pid) : .child(of: pid))
      }
    }
  }

  /// The command line as ps shows it.
  private static func title(_ words: [String]) -> String {
    words.joined(separator: " ").replacing("\n", with: " ")
  }

  /// The process table of a pod whose containers share one PID namespace; the sandbox's process comes first
  /// (`shareProcessNamespace`).
  private func sharedTable(_ worker: PodWorker, on node: String) -> [ProcessEntry] {
    let since = worker.startTime.map { Instant(unixSeconds: $0.unixSeconds) } ?? .zero
    var entries = [
      ProcessEntry(
        number: 1, parent: 0, user: 65535, command: "/pause", startedAt: since, memory: 1 << 19,
        target: .sandbox(pod: worker.uid), isolation: isolation(ofSandbox: worker))
    ]
    for container in worker.allContainers where container.isRunning {
      let place = ProcessContext.Place.container(
        node: node, pod: worker.uid, name: container.name)
      let next = max(8, (entries.map(\.number).max() ?? 0) + 1)
      entries += containerTable(place, numbered: { $0 + 7 }, first: next, parent: 0)
    }
    return entries
  }

  /// The programs of a container, of which the first has a number of its own.
  func containerTable(
    _ place: ProcessContext.Place, numbered number: (Int) -> Int, first: Int, parent: Int
  ) -> [ProcessEntry] {
    guard let container = runtimeContainer(at: place), container.isRunning else { return [] }
    var entries: [ProcessEntry] = []
    var next = first
    let isHung = faults.isHung(component(ofContainer: place))
    for (index, server) in servers(at: place).enumerated() {
      let master = next
      let isMain = server.process == nil && index == 0 && container.isServer
      // Whoever waits for it is in the table already, and is its parent.
      for (order, title) in server.server.titles(server.arguments).enumerated() {
        entries.append(
          ProcessEntry(
            number: next, parent: order == 0 ? (isMain ? parent : first) : master,
            user: order > 0 && container.user.user == 0
              ? server.server.workerUser : container.user.user, command: title,
            startedAt: container.startedAt ?? now,
            memory: type(of: server.server).memory, isStopped: isHung,
            target: order == 0 ? .server(place, index) : .worker))
        next += order == 0 && isMain ? 28 : 1
      }
    }
    entries += programEntries(at: place, numbered: number, parent: first)
    let isolation = isolation(ofContainer: place)
    for index in entries.indices { entries[index].isolation = isolation }
    return entries
  }

  // MARK: Signals

  /// Sends a signal to a process by its number at a place; false where there is none.
  mutating func signal(
    number: Int, at place: ProcessContext.Place, _ name: String, cause: EventID
  ) -> Bool {
    guard let entry = processTable(at: place).first(where: { $0.number == number }) else {
      return false
    }
    // The first process of a PID namespace is safe from SIGKILL and SIGSTOP of that namespace (pid_namespaces(7)).
    if number == 1, name == "KILL" || name == "STOP" { return true }
    switch entry.target {
    case .program(let pid): return signal(pid, name, cause: cause)
    case .child(let pid):
      if ["STOP", "CONT"].contains(name) { return signal(pid, name, cause: cause) }
      breakOff(pid, cause: cause)
    case .server(let place, let index):
      send(name, toServer: index, at: place, cause: cause)
    case .unit(let component):
      switch name {
      case "STOP": inflict(.hang, on: component, cause: cause)
      case "CONT": inflict(.start, on: component, cause: cause)
      case "KILL": exit(component, 137, cause: cause)
      case "TERM", "INT", "QUIT": exit(component, 0, cause: cause)
      default: break
      }
    case .sandbox where name == "STOP" || name == "CONT": break
    case .sandbox(let pod):
      guard case .host(let node) = place, let worker = kubelets[node]?.worker(pod) else {
        return false
      }
      for container in worker.containers where container.isRunning {
        tellOwner(
          of: .container(node: node, pod: pod, name: container.name), ended: 137, cause: cause)
      }
    case .kernel, .worker: break
    }
    return true
  }
}

extension Instant {
  /// The moment of a second since 1970.
  init(unixSeconds: Int64) {
    self.init(microseconds: (unixSeconds - Self.epochUnixSeconds) * 1_000_000)
  }
}
