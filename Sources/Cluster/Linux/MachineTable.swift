import Resources
import Simulation
import Tree

/// The process IDs of a machine's containers. Each follows from its container's ID, so it stays the same from look to look.
private struct ProcessNumbers {
  private var taken: Set<Int> = []

  mutating func next(for id: String) -> Int {
    var hash = TextHash()
    hash.mix(id)
    var number = 2000 + Int(UInt(bitPattern: hash.value) % 30_000)
    while !taken.insert(number).inserted { number += 1 }
    return number
  }
}

// All processes of a machine: its services, the containers of its pods and of Docker, and the commands typed there.
extension World {
  func machineTable(_ name: String) -> [ProcessEntry] {
    var entries = [
      ProcessEntry(
        number: 1, parent: 0, user: 0, command: "/sbin/init", startedAt: .zero, memory: 12 << 20,
        target: .kernel, isolation: Isolation(cgroup: "/init.scope")),
      ProcessEntry(
        number: 2, parent: 0, user: 0, command: "[kthreadd]", startedAt: .zero, target: .kernel,
        isolation: Isolation(cgroup: "/")),
    ]
    for unit in units(of: name) where unit.isRunning {
      entries.append(
        ProcessEntry(
          number: unit.number, parent: 1, user: 0, command: unit.command, startedAt: unit.since,
          memory: unit.memory, isStopped: unit.isHung, target: .unit(unit.component),
          isolation: Isolation(unit: unit.name)))
    }
    var numbers = ProcessNumbers()
    let workers = kubelets[name]?.workers.values.sorted { $0.uid.precedes($1.uid) } ?? []
    for worker in workers where worker.hasSandbox && !worker.isQuiet {
      entries += podTable(worker, on: name, &numbers)
    }
    for container in dockerEngine(on: name)?.containers ?? [] where container.isRunning {
      let since = container.startedAt ?? .zero
      let run = container.id + String(since.microseconds)
      let shim = shim(numbers.next(for: run), container.id, in: "moby", since, .worker)
      entries +=
        [shim] + table(of: Self.place(of: container.id, on: name), run, below: shim, &numbers)
    }
    entries += programEntries(
      at: Self.place(ofMachine: name), numbered: { visibleNumber(of: $0) }, parent: 1)
    return entries.sorted { $0.number < $1.number }
  }

  private func podTable(
    _ worker: PodWorker, on node: String, _ numbers: inout ProcessNumbers
  ) -> [ProcessEntry] {
    let since = worker.startTime.map { Instant(unixSeconds: $0.unixSeconds) } ?? .zero
    let target = ProcessEntry.Target.sandbox(pod: worker.uid)
    let shim = shim(
      numbers.next(for: worker.uid), sandboxID(of: worker.uid), in: "k8s.io", since, target)
    var entries = [
      shim,
      ProcessEntry(
        number: numbers.next(for: worker.uid), parent: shim.number, user: 65535, command: "/pause",
        startedAt: since, memory: 1 << 19, target: target, isolation: isolation(ofSandbox: worker)),
    ]
    for container in worker.allContainers where container.isRunning {
      let place = ProcessContext.Place.container(node: node, pod: worker.uid, name: container.name)
      entries += table(of: place, container.containerID, below: shim, &numbers)
    }
    return entries
  }

  /// The process by which containerd watches over a pod, or over one of Docker's containers.
  private func shim(
    _ number: Int, _ id: String, in namespace: String, _ since: Instant,
    _ target: ProcessEntry.Target
  ) -> ProcessEntry {
    ProcessEntry(
      number: number, parent: 1, user: 0,
      command:
        "/usr/bin/containerd-shim-runc-v2 -namespace \(namespace) -id \(id) -address /run/containerd/containerd.sock",
      startedAt: since, memory: 10 << 20, target: target, isolation: Isolation(unit: "containerd"))
  }

  /// A container's processes with the machine's IDs in place of the container's own.
  private func table(
    of place: ProcessContext.Place, _ run: String, below shim: ProcessEntry,
    _ numbers: inout ProcessNumbers
  ) -> [ProcessEntry] {
    var outer: [Int: Int] = [:]
    return containerTable(place, numbered: { visibleNumber(of: $0) }, first: 1, parent: 0).map {
      inner in
      var entry = inner
      entry.number = numbers.next(for: run)
      entry.parent = outer[inner.parent] ?? shim.number
      outer[inner.number] = entry.number
      return entry
    }
  }

  /// The ID of a pod's sandbox, which follows from the pod's own.
  func sandboxID(of uid: String) -> String { SHA256.hex(of: "sandbox " + uid) }
}
