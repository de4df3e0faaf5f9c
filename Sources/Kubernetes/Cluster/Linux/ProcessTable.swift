import Resources
import Servers
import Simulation
import Tree

// One table of processes for each place, put together when somebody looks.
extension World {
  /// The processes that one sees at a place, by their numbers.
  package func processTable(at place: ProcessContext.Place) -> [ProcessEntry] {
    guard case .container(let node, let pod, _) = place else {
      return machineTable(Self.machineName(of: place))
    }
    if let worker = kubelets[node]?.worker(pod) {
      if worker.pod.spec.rest["hostPID"]?.bool == true { return machineTable(node) }
      if worker.pod.spec.rest["shareProcessNamespace"]?.bool == true {
        return sharedTable(worker, on: node)
      }
    }
    var numbers = ProcessNumbers(isMachine: false)
    let target = debugTarget(of: place).map {
      containerTable(.container(node: node, pod: pod, name: $0), &numbers)
    }
    return (target ?? []) + containerTable(place, &numbers)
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
    at place: ProcessContext.Place, parent: Int, _ numbers: inout ProcessNumbers
  ) -> [ProcessEntry] {
    let user = fileUser(at: place).user
    return everyProgram(of: place).flatMap { pid -> [ProcessEntry] in
      let process = processes[pid]
      let isMain = process.role == .container
      let isAtHome = process.context.place == place
      var titles = process.running.filter { $0.place == place }.map { Self.title($0.words) }
      if titles.isEmpty, isAtHome { titles = [process.line] }
      // A runtime's children have their parent outside of the namespace.
      var above = parent != ProcessNumbers.loginShell && (isMain || !isAtHome) ? 0 : parent
      return titles.enumerated().map { level, title in
        let isLast = level == titles.count - 1
        let wanted = visibleNumber(of: pid, level: level, at: place)
        let number = level == 0 && wanted != 1 ? wanted : numbers.take(from: wanted)
        defer { above = number }
        return ProcessEntry(
          number: number, parent: above,
          user: process.context.account?.user ?? user, command: title,
          startedAt: process.startedAt, cpu: isLast ? process.cpu : 0,
          memory: (isLast ? process.memory : 0) + Self.programMemory,
          isStopped: process.isFrozen, target: level == 0 ? .program(pid) : .child(of: pid))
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
    var numbers = ProcessNumbers(isMachine: false)
    for (index, container) in worker.allContainers.enumerated() where container.isRunning {
      let place = ProcessContext.Place.container(node: node, pod: worker.uid, name: container.name)
      entries += containerTable(place, first: ProcessNumbers.firstChild * (index + 1), &numbers)
    }
    return entries
  }

  /// The programs and servers of a container.
  /// - Parameter first: the ID of the server that the container is made for.
  func containerTable(
    _ place: ProcessContext.Place, first: Int = 1, _ numbers: inout ProcessNumbers
  ) -> [ProcessEntry] {
    guard let container = runtimeContainer(at: place), container.isRunning else { return [] }
    var entries = programEntries(at: place, parent: 1, &numbers)
    let isHung = faults.isHung(component(ofContainer: place))
    for (index, server) in servers(at: place).enumerated() {
      var (master, parent, since) = (0, 0, container.startedAt ?? now)
      if let pid = server.process, let own = entries.lastIndex(where: { $0.target.program == pid })
      {
        // The command that started it has become the server.
        let command = entries.remove(at: own)
        (master, parent, since) = (command.number, command.parent, command.startedAt)
      } else if let pid = server.starter {
        // A daemon has forked and left its parent.
        master = numbers.take(
          from: visibleNumber(of: pid, level: ProcessNumbers.block / 2, at: place))
        (parent, since) = (1, processes[pid].startedAt)
      } else {
        master = numbers.take(from: first)
      }
      // An image's entrypoint script has used some IDs before its server forks.
      let workers = master + (server.starter == nil ? 28 : 1) + server.server.workerGeneration
      for (order, title) in server.server.titles(server.arguments).enumerated() {
        entries.append(
          ProcessEntry(
            number: order == 0 ? master : numbers.take(from: workers),
            parent: order == 0 ? parent : master,
            user: order > 0 && container.user.user == 0
              ? server.server.workerUser : (server.server.account ?? container.user).user,
            command: title,
            startedAt: since, memory: type(of: server.server).memory, isStopped: isHung,
            target: order == 0 ? .server(place, index) : .worker,
            ports: order == 0 ? server.ports : []))
      }
    }
    entries.sort { $0.number < $1.number }
    throttle(&entries, at: place)
    let isolation = isolation(ofContainer: place)
    for index in entries.indices { entries[index].isolation = isolation }
    return entries
  }

  // MARK: Signals

  /// Sends a signal to a process by its number at a place; false where there is none.
  mutating func signal(
    number: Int, at place: ProcessContext.Place, _ name: String, cause: EventID
  ) -> Bool {
    let table = processTable(at: place)
    guard let entry = table.first(where: { $0.number == number }) else {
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
    case .worker where ["KILL", "TERM", "INT", "QUIT"].contains(name):
      if case .server(let home, let index)? = table.first(where: { $0.number == entry.parent })?
        .target
      {
        send("CHLD", toServer: index, at: home, cause: cause)
      }
    case .kernel, .worker, .loginShell: break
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
