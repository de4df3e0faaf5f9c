import Resources
import Simulation
import Tree

// Kubelet restarts and node reboots. Containers keep running while the kubelet is down, but its
// in-memory state is lost.
extension Kubelet {
  /// Restarts the kubelet, which announces itself and reconciles every pod with the runtime and the
  /// API server.
  mutating func startAgain(_ effects: inout Effects) {
    reads = [:]
    connection = KubeletConnection(hasStarted: true)
    connection.defersMirrors = true
    for uid in workers.values.map(\.uid).sorted(by: { $0.precedes($1) }) {
      withWorker(uid) { $0.recover(&$1, &effects) }
    }
    recordStartupEvents(&effects)
    // The list returns the API server's pods. Static pods come from their manifests.
    listPods(&effects)
    readManifests(&effects)
    // The Lease is renewed at startup and then every 10 seconds.
    renewLease(&effects)
    connection.isRegistering = true
    getNode(&effects)
  }

  private mutating func recover(_ worker: inout PodWorker, _ effects: inout Effects) {
    worker.isSyncDue = false
    worker.deadline = nil
    worker.configuration.outstanding = 0
    worker.configuration.notBefore = nil
    if !worker.hasSandbox {
      releaseAddress(worker.address)
      worker.address = ""
    }
    for index in worker.initContainers.indices { worker.initContainers[index].recover() }
    for index in worker.containers.indices { worker.containers[index].recover() }
    for index in worker.ephemeralContainers.indices { worker.ephemeralContainers[index].recover() }
    for spec in worker.pod.spec.initContainers + worker.pod.spec.containers
    where worker[container: spec.name]?.isRunning == true {
      startProbesAgain(&worker, spec, &effects)
    }
    if statics[worker.uid] != nil || worker.isGone { scheduleSync(&worker, &effects) }
  }

  /// Resumes probes after a random fraction of their period, so that a node's probes do not all run
  /// at once (`worker.run` in pkg/kubelet/prober).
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

  /// Handles a power loss. The containers end without a known exit code, and pods that will run
  /// again need a new sandbox.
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
          worker.initContainers[index].prepareRestart(spec)
          worker.initContainers[index].phase = .waiting
        }
      }
    }
  }

  /// Records a container's exit while the kubelet is down, so that the kubelet finds it after it
  /// restarts.
  mutating func recordExitWhileDown(_ wake: TimerReason, _ effects: inout Effects) {
    guard case .runtime(let uid, let name, .exited(let exit)) = wake else { return }
    withWorker(uid) { kubelet, worker in
      kubelet.end(&worker, name, exit, &effects)
    }
  }
}

extension ContainerWorker {
  /// Resets the container to the state that a restarted kubelet finds in the runtime: pending operations were cancelled
  /// with the old connection, and the back-off was lost with the old process.
  fileprivate mutating func recover() {
    hook = nil
    notBefore = nil
    backOff = 0
    imageBackOff = 0
    probes = Probes()
    switch phase {
    case .pulling, .starting: phase = .waiting
    // Termination starts over with the full grace period.
    case .stopping(let since): phase = .running(since: startedAt ?? since)
    default: break
    }
  }
}
