import Resources
import Servers
import Simulation
import Tree

/// A process of a machine or container, as ps(1) shows it.
package struct ProcessEntry: Hashable, Sendable {
  /// The target of a signal sent to this process.
  package enum Target: Hashable, Sendable {
    /// A program of the world, by its number.
    case program(Int)
    /// A child process that such a program has started and waits for.
    case child(of: Int)
    case server(ProcessContext.Place, Int)
    /// A service of the machine's supervisor.
    case unit(String)
    /// The process that holds a pod's sandbox, or keeps watch over its containers.
    case sandbox(pod: String)
    /// Part of the kernel, or the supervisor itself.
    case kernel

    /// The program of the world that it belongs to.
    package var program: Int? {
      switch self {
      case .program(let pid), .child(of: let pid): pid
      default: nil
      }
    }
  }

  package let number: Int
  package let parent: Int
  package let user: Int64
  package let command: String
  package let startedAt: Instant
  /// Thousandths of a processor, and bytes.
  package var cpu: Int64 = 0
  package var memory: Int64 = 0
  package var isStopped = false
  package let target: Target
}

// One table of processes for each place, put together when somebody looks.
extension World {
  /// The processes that one sees at a place, by their numbers.
  package func processTable(at place: ProcessContext.Place) -> [ProcessEntry] {
    switch place {
    case .workstation: programEntries(at: place, numbered: { visibleNumber(of: $0) }, parent: 1)
    case .host(let name): kubelets[name] == nil ? [] : machineTable(name)
    case .container(let node, let pod, _):
      if let worker = kubelets[node]?.worker(pod),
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
  private func programEntries(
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
        target: .sandbox(pod: worker.uid))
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
  private func containerTable(
    _ place: ProcessContext.Place, numbered number: (Int) -> Int, first: Int, parent: Int
  ) -> [ProcessEntry] {
    guard let container = runtimeContainer(at: place), container.isRunning else { return [] }
    var entries: [ProcessEntry] = []
    var next = first
    for (index, server) in servers(at: place).enumerated() {
      let isMain = server.process == nil && index == 0 && container.isServer
      // Whoever waits for it is in the table already, and is its parent.
      for (order, title) in server.server.titles(server.arguments).enumerated() {
        entries.append(
          ProcessEntry(
            number: next, parent: order == 0 ? (isMain ? parent : first) : next - order,
            user: container.user.user, command: title, startedAt: container.startedAt ?? now,
            memory: type(of: server.server).memory, target: .server(place, index)))
        next += order == 0 && isMain ? 28 : 1
      }
    }
    return entries + programEntries(at: place, numbered: number, parent: first)
  }

  // MARK: Machines

  private func machineTable(_ name: String) -> [ProcessEntry] {
    let boot = Instant.zero
    var entries = [
      ProcessEntry(
        number: 1, parent: 0, user: 0, command: "/sbin/init", startedAt: boot, memory: 12 << 20,
        target: .kernel),
      ProcessEntry(
        number: 2, parent: 0, user: 0, command: "[kthreadd]", startedAt: boot, target: .kernel),
    ]
    for unit in units(of: name) where unit.isRunning {
      entries.append(
        ProcessEntry(
          number: unit.number, parent: 1, user: 0, command: unit.command, startedAt: unit.since,
          memory: unit.memory, isStopped: unit.isHung, target: .unit(unit.name)))
    }
    var taken = entries.map(\.number)
    for worker in kubelets[name]?.workers.values ?? [] where worker.hasSandbox && !worker.isQuiet {
      entries += podTable(worker, on: name, &taken)
    }
    entries += programEntries(
      at: .host(name), numbered: { visibleNumber(of: $0) }, parent: 1)
    return entries.sorted { $0.number < $1.number }
  }

  /// The shim of a pod with what it watches over. Their numbers follow from the pod's identity, so that they stay theirs.
  private func podTable(
    _ worker: PodWorker, on node: String, _ taken: inout [Int]
  ) -> [ProcessEntry] {
    var hash = TextHash()
    hash.mix(worker.uid)
    var shim = 2000 + Int(UInt(bitPattern: hash.value) % 1900) * 16
    while taken.contains(shim) { shim += 16 }
    taken.append(shim)
    let since = worker.startTime.map { Instant(unixSeconds: $0.unixSeconds) } ?? .zero
    let sandbox = sandboxID(of: worker.uid)
    var entries = [
      ProcessEntry(
        number: shim, parent: 1, user: 0,
        command:
          "/usr/bin/containerd-shim-runc-v2 -namespace k8s.io -id \(sandbox) -address /run/containerd/containerd.sock",
        startedAt: since, memory: 10 << 20, target: .sandbox(pod: worker.uid)),
      ProcessEntry(
        number: shim + 1, parent: shim, user: 65535, command: "/pause", startedAt: since,
        memory: 1 << 19, target: .sandbox(pod: worker.uid)),
    ]
    var next = shim + 2
    for container in worker.allContainers where container.isRunning {
      let place = ProcessContext.Place.container(node: node, pod: worker.uid, name: container.name)
      let inside = containerTable(place, numbered: { $0 }, first: 1, parent: 0)
      for entry in inside {
        entries.append(
          ProcessEntry(
            number: next, parent: entry.parent == 0 ? shim : next - 1, user: entry.user,
            command: entry.command, startedAt: entry.startedAt, cpu: entry.cpu,
            memory: entry.memory, isStopped: entry.isStopped, target: entry.target))
        next += 1
      }
    }
    return entries
  }

  /// The ID of a pod's sandbox, which follows from the pod's own.
  func sandboxID(of uid: String) -> String {
    SHA256.hex(of: "sandbox " + uid)
  }

  // MARK: Signals

  /// Sends a signal to a process by its number at a place; false where there is none.
  mutating func signal(
    number: Int, at place: ProcessContext.Place, _ name: String, cause: EventID
  ) -> Bool {
    guard let entry = processTable(at: place).first(where: { $0.number == number }) else {
      return false
    }
    switch entry.target {
    case .program(let pid): return signal(pid, name, cause: cause)
    case .child(let pid):
      if !["STOP", "CONT"].contains(name) { breakOff(pid, cause: cause) }
    case .server(let place, let index):
      // Within its own container the first process is safe from SIGKILL (pid_namespaces(7)).
      if case .container = place, number == 1, name == "KILL" { return true }
      send(name, toServer: index, at: place, cause: cause)
    case .unit(let unit):
      guard case .host(let host) = place else { return false }
      if name != "HUP" { crash(unit: unit, on: host, cause: cause) }
    case .sandbox(let pod):
      guard case .host(let node) = place, let worker = kubelets[node]?.worker(pod) else {
        return false
      }
      for container in worker.containers where container.isRunning {
        tellOwner(
          of: .container(node: node, pod: pod, name: container.name), ended: 137, cause: cause)
      }
    case .kernel: break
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
