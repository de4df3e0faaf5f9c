import Simulation
import Tree

// All processes of a machine: its services, the containers of its pods and of Docker, and the
// commands typed there. `numbers.take` reserves an unused PID, either from a given number on or
// derived from a seed text. An entry's `target` says what a signal to that PID reaches.
extension ProcessTable {
  static func machineTable(_ name: String, _ env: some ProcessTableSource) -> [ProcessEntry] {
    var entries = [
      ProcessEntry(
        number: 1, parent: 0, user: 0, command: "/sbin/init", startedAt: .zero, memory: 12 << 20,
        target: .kernel, isolation: Isolation(cgroup: "/init.scope")),
      ProcessEntry(
        number: 2, parent: 0, user: 0, command: "[kthreadd]", startedAt: .zero, target: .kernel,
        isolation: Isolation(cgroup: "/")),
    ]
    for unit in env.units(of: name) where unit.isRunning {
      entries.append(
        ProcessEntry(
          number: unit.number, parent: 1, user: 0, command: unit.command, startedAt: unit.since,
          memory: unit.memory, isStopped: unit.isHung, target: .unit(unit.component),
          isolation: Isolation(unit: unit.name), ports: unit.ports.map(\.local.port)))
    }
    var numbers = ProcessNumbers(isMachine: true)
    for entry in entries { _ = numbers.take(from: entry.number) }
    let typed = programEntries(
      at: Place(machine: name), parent: ProcessNumbers.loginShell, &numbers, env)
    if let since = typed.first?.startedAt {
      let sshd = entries.first { $0.name == "sshd" && name != Place.workstationName }
      let shell = ProcessEntry(
        number: ProcessNumbers.loginShell, parent: sshd?.number ?? 1, user: typed[0].user,
        command: "-bash",
        startedAt: since, memory: 4 << 20, target: .loginShell)
      entries += [shell] + typed
    }
    let dockerd = entries.first { $0.name == "dockerd" }?.number ?? 1
    let workers = env.kubelets[name]?.workers.values.sorted { $0.uid.precedes($1.uid) } ?? []
    for worker in workers where worker.hasSandbox && !worker.hasNoLiveContainers {
      entries += podTable(worker, on: name, &numbers, env)
    }
    for container in env.docker.engine(on: name)?.containers ?? [] where container.isRunning {
      let since = container.startedAt ?? .zero
      let run = container.id + String(since.microseconds)
      let shim = shim(numbers.take(for: run), container.id, in: "moby", since, .worker)
      entries +=
        [shim]
        + table(of: Place(container: container.id, on: name), run, below: shim, &numbers, env)
      entries += container.ports.enumerated().map { index, port in
        let address = container.endpoints.first?.address ?? ""
        return ProcessEntry(
          number: numbers.take(for: "proxy " + run, offset: index), parent: dockerd, user: 0,
          command:
            "/usr/bin/docker-proxy -proto \(port.transport) -host-ip \(port.address.isEmpty ? "0.0.0.0" : port.address) -host-port \(port.host) -container-ip \(address) -container-port \(port.container) -use-listen-fd",
          startedAt: since, memory: 4 << 20, target: .worker, isolation: Isolation(unit: "docker"),
          ports: [port.host])
      }
    }
    return entries.sorted { $0.number < $1.number }
  }

  private static func podTable(
    _ worker: PodWorker, on node: String, _ numbers: inout ProcessNumbers,
    _ env: some ProcessTableSource
  ) -> [ProcessEntry] {
    let since = worker.startTime.map { Instant(unixSeconds: $0.unixSeconds) } ?? .zero
    let target = ProcessEntry.Target.sandbox(pod: worker.uid)
    let shim = shim(
      numbers.take(for: worker.uid), worker.sandboxID, in: "k8s.io", since, target)
    var entries = [
      shim,
      ProcessEntry(
        number: numbers.take(for: worker.uid), parent: shim.number, user: 65535, command: "/pause",
        startedAt: since, memory: 1 << 19, target: target, isolation: sandboxIsolation(of: worker)),
    ]
    // Static pods start first, so they get low PIDs.
    let isEarly: Bool =
      env.kubelets[node]?.statics[worker.uid] != nil
    for container in worker.allContainers where container.hasProcesses {
      let place = ProcessContext.Place.container(node: node, pod: worker.uid, name: container.name)
      entries += table(
        of: place, container.containerID, below: shim, isEarly: isEarly, &numbers, env)
    }
    return entries
  }

  /// The containerd shim of a pod or of a Docker container.
  private static func shim(
    _ number: Int, _ id: String, in namespace: String, _ since: Instant,
    _ target: ProcessEntry.Target
  ) -> ProcessEntry {
    ProcessEntry(
      number: number, parent: 1, user: 0,
      command:
        "/usr/bin/containerd-shim-runc-v2 -namespace \(namespace) -id \(id) -address /run/containerd/containerd.sock",
      startedAt: since, memory: 10 << 20, target: target, isolation: Isolation(unit: "containerd"))
  }

  /// A container's processes, with the machine's PIDs instead of the container's.
  /// - Parameter runID: identifies this run of the container, and seeds its PIDs.
  private static func table(
    of place: ProcessContext.Place, _ runID: String, below shim: ProcessEntry,
    isEarly: Bool = false,
    _ numbers: inout ProcessNumbers, _ env: some ProcessTableSource
  ) -> [ProcessEntry] {
    var containerNumbers = ProcessNumbers(isMachine: false)
    let inner = containerTable(place, &containerNumbers, env)
    var machinePIDs: [Int: Int] = [:]
    for entry in inner {
      machinePIDs[entry.number] = numbers.take(for: runID, offset: entry.number, isEarly: isEarly)
    }
    return inner.map { entry in
      var entry = entry
      entry.number = machinePIDs[entry.number] ?? 0
      entry.parent = machinePIDs[entry.parent] ?? shim.number
      return entry
    }
  }
}
