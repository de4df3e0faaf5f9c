import Resources
import Simulation
import Tree

// A kubelet that was down: the runtime's containers went on without it, and what it had in hand is lost with the process.
extension Kubelet {
  /// Begins once more: says that it is there, and looks at every pod as the runtime and the API server have it now.
  mutating func startAgain(_ effects: inout Effects) {
    reads = [:]
    connection = KubeletConnection(hasStarted: true)
    for uid in workers.values.map(\.uid).sorted(by: { $0.precedes($1) }) {
      withWorker(uid) { $0.takeUp(&$1, &effects) }
    }
    tellOfStart(&effects)
    // The list brings the pods of the API server; those of its own files need none.
    listPods(&effects)
    readManifests(&effects)
    // The lease's controller renews as soon as it runs, and then every ten seconds.
    renewLease(&effects)
    connection.isRegistering = true
    askForNode(&effects)
  }

  private mutating func takeUp(_ worker: inout PodWorker, _ effects: inout Effects) {
    worker.isSyncDue = false
    worker.deadline = nil
    worker.configuration.outstanding = 0
    worker.configuration.notBefore = nil
    if !worker.hasSandbox {
      releaseAddress(worker.address)
      worker.address = ""
    }
    for place in worker.initContainers.indices { worker.initContainers[place].takeUp() }
    for place in worker.containers.indices { worker.containers[place].takeUp() }
    for place in worker.ephemeralContainers.indices { worker.ephemeralContainers[place].takeUp() }
    for spec in worker.pod.spec.initContainers + worker.pod.spec.containers
    where worker[container: spec.name]?.isRunning == true {
      startProbesAgain(&worker, spec, &effects)
    }
    if statics[worker.uid] != nil || worker.isGone { scheduleSync(&worker, &effects) }
  }

  /// Probes that a restart broke off go on after a random part of their period (`worker.run` in pkg/kubelet/prober), so
  /// that not all of a node's run at once.
  private mutating func startProbesAgain(
    _ worker: inout PodWorker, _ spec: Container, _ effects: inout Effects
  ) {
    if spec.readinessProbe != nil { worker[container: spec.name]?.isReady = false }
    for kind in [ProbeKind.startup, .liveness, .readiness] {
      guard let probe = spec.probe(kind) else { continue }
      let wait = random.below(max(1, Int(probe.periodSeconds) * 1000))
      setProbe(kind, &worker, spec, after: Milliseconds(Int64(wait)), &effects)
    }
  }

  /// The machine goes down: containers end unobserved, and pods that will run again need a new sandbox.
  package mutating func losePower(_ effects: inout Effects) {
    reports.reboot(id: random.uuid())
    for uid in workers.values.map(\.uid).sorted(by: { $0.precedes($1) }) {
      withWorker(uid) { kubelet, worker in
        for container in worker.allContainers where container.hasProcesses {
          kubelet.end(&worker, container.name, ContainerExit(255), &effects)
          worker[container: container.name]?.termination?.reason = "Unknown"
          worker[container: container.name]?.interruption = .reboot
        }
        guard !worker.pod.body.isTerminal, kubelet.finalPhase(of: worker) == nil else { return }
        worker.hasSandbox = false
        for (index, spec) in worker.pod.spec.initContainers.enumerated()
        where worker.initContainers[index].phase == .ended
          && worker.initContainers[index].termination?.exitCode == 0
        {
          worker.initContainers[index].beginAnew(spec)
          worker.initContainers[index].phase = .waiting
        }
      }
    }
  }

  /// The end of a container that nobody waited for: its kubelet finds it when it is back.
  mutating func miss(_ wake: TimerReason, _ effects: inout Effects) {
    guard case .runtime(let uid, let name, .exited(let exit)) = wake else { return }
    withWorker(uid) { kubelet, worker in
      kubelet.end(&worker, name, exit, &effects)
    }
  }
}

extension ContainerWorker {
  /// Resets the container to the state that a restarted kubelet finds in the runtime: pending operations were cancelled
  /// with the old connection, and the back-off was lost with the old process.
  fileprivate mutating func takeUp() {
    hook = nil
    notBefore = nil
    backOff = 0
    imageBackOff = 0
    probes = Probes()
    switch phase {
    case .pulling, .starting: phase = .waiting
    // The termination starts over, with all of its grace period.
    case .stopping(let since): phase = .running(since: startedAt ?? since)
    default: break
    }
  }
}
