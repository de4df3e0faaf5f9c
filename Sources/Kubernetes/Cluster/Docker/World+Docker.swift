import Files
import Machines
import Simulation

// Routes events to dockerd.
extension World: DockerEnvironment {
  package var dockers: [DockerEngine] { docker.engines }

  mutating func handleDockerRequest(
    _ request: DockerRequest, on host: String, for pid: Int, cause: EventID
  ) {
    withEngine(at: host, cause: cause) {
      DockerDaemon.handle(request, on: $1, for: pid, cause: cause, &$0)
    }
  }

  mutating func wakeDocker(_ wake: DockerWake, on host: String, cause: EventID) {
    withEngine(at: host, cause: cause) { DockerDaemon.wake(wake, on: $1, cause: cause, &$0) }
  }

  mutating func forwardSignal(_ signal: String, from pid: Int, cause: EventID?) {
    DockerDaemon.forwardSignal(signal, from: pid, cause: cause, &self)
  }

  mutating func finishDockerHealthCheck(_ pid: Int, _ status: Int32, cause: EventID?) -> Bool {
    DockerDaemon.healthCheckExited(pid, status, cause: cause, &self)
  }

  mutating func keepDown(
    _ isDown: Bool, dockerContainer id: String, on host: String, cause: EventID?
  ) {
    DockerDaemon.changeEngine(on: host, cause: cause, &self) { engine, now, effects in
      engine.keepDown(isDown, id, at: now, &effects)
    }
  }

  mutating func shutDownDocker(on host: String, cause: EventID?) {
    DockerDaemon.shutDown(on: host, cause: cause, &self)
  }

  package mutating func scheduleWake(
    _ wake: DockerWake, on host: String, afterMicroseconds delay: Int64, cause: EventID
  ) {
    schedule(
      .docker(wake, host: host), afterMicroseconds: delay, cause: cause,
      background: wake.isBackground)
  }

  package mutating func changeFabric(cause: EventID?, _ work: (inout Fabric) -> Void) {
    change(cause: cause) { fabric, now, out in fabric.within(now, &out) { work(&$0) } }
  }

  /// True if a process shows the output of running containers, and would exit with them.
  package func showsContainers(_ pid: Int) -> Bool {
    !docker.engines.isEmpty && !docker.foregroundContainers(of: pid).isEmpty
  }

  /// True if all containers that a process shows listen on a port, so that none ends by itself.
  package func showsOnlyServers(_ pid: Int) -> Bool {
    docker.foregroundContainers(of: pid).allSatisfy { host, container, _ in
      servers(at: Place(container: container.id, on: host)).contains { !$0.ports.isEmpty }
    }
  }

  /// True if a process is attached to containers that are not about to exit, so that a user would
  /// wait until Ctrl-C.
  /// - Parameter timeout: how long the containers may run before they count as endless.
  package func isHeldByContainers(_ pid: Int, timeout: Milliseconds) -> Bool {
    guard !docker.engines.isEmpty, isWatching(pid) else { return false }
    let starts = docker.foregroundContainers(of: pid).compactMap(\.container.startedAt)
    guard let first = starts.min() else { return false }
    return isSettled && !hasWorkAhead || now - first > timeout
  }

  /// True if a process waits for a hung Docker engine, which only the `start` command can resume.
  package func waitsForHungEngine(_ pid: Int) -> Bool {
    guard faults.holdsAny, case .docker(_, let host)? = processes[pid].tape.pending else {
      return false
    }
    return faults.isHung(.dockerd(on: host))
  }

  // MARK: DockerEnvironment

  package var fabric: Fabric? { network?.fabric }

  package func clusterPorts(on host: String) -> [UInt16] {
    guard kubelets[host] != nil else { return [] }
    let pods = (network?.wired[host] ?? []).filter(\.usesHostNetwork)
    return Self.machinePorts + [UnitPort.proxyMetrics.local.port]
      + pods.flatMap(\.servers).map(\.port)
  }

  package func isDown(_ component: Component) -> Bool { faults.isDown(component) }

  package func isHung(_ component: Component) -> Bool { faults.isHung(component) }

  package func rootMount(of host: String) -> Mount {
    var root: Mount = fileView(at: Place(machine: host)).mounts[0]
    root.layers.removeAll { !($0 is FileTree || $0 is KubeconfigFile) }
    return root
  }

  package func output(ofProcess pid: Int) -> String {
    processes[pid].text(.output) + processes[pid].text(.error)
  }

  package mutating func respond(to pid: Int, _ answer: DockerResponse, cause: EventID) {
    resolve(pid, .docker(answer), cause: cause)
  }

  package mutating func record(_ occurrence: DockerOccurrence, on host: String) {
    record(.docker(occurrence, host: host))
  }
}
