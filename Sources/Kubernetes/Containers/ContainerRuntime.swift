import Servers
import Simulation
import Store

/// The state of the container runtimes on all machines.
package struct ContainerRuntime: Sendable {
  /// The ID of each container's main process, unless that is a server.
  package var mainProcesses = PagedDictionary<ProcessContext.Place, Int>()
  /// The containers that belong to no pod, by ID.
  package private(set) var standalone = PagedDictionary<String, StandaloneContainer>()
  /// The servers of containers that cannot use their image's entry in `sharedServers`, because
  /// their state differs from that of the image's other containers.
  package var servers = PagedDictionary<ProcessContext.Place, [RunningServer]>() {
    didSet { serverChangeCount += 1 }
  }
  /// By image: the cached server start for containers that set only the image name.
  package var sharedServers: [String: ServerStart] = [:] {
    didSet { serverChangeCount += 1 }
  }
  /// Increases with every change to `servers` or `sharedServers`.
  package private(set) var serverChangeCount: Int = 0
  /// The CPU time of containers whose servers have done work.
  package var cpuQuotas: [ProcessContext.Place: CPUQuota] = [:]
  package var logs = PagedDictionary<ProcessContext.Place, ContainerLog>()
  package var notes = PagedDictionary<ProcessContext.Place, ContainerNotes>()
  /// The files that recently removed containers had written, oldest first.
  package internal(set) var lostFiles: [LostFiles] = []

  /// Records the failed call that ended a container's run or failed the named check. Nil clears the
  /// record.
  package mutating func record(_ failure: FailedCall?, at place: Place, check: String? = nil) {
    guard failure != nil || !notes.isEmpty && notes.contains(place) else { return }
    if let check {
      notes[place, default: ContainerNotes()].checkFailures[check] = failure
    } else {
      notes[place, default: ContainerNotes()].failure = failure
    }
  }

  // MARK: Standalone containers

  package func standaloneContainer(at place: ProcessContext.Place) -> StandaloneContainer? {
    guard !standalone.isEmpty, case .container(_, "", let id) = place else { return nil }
    return standalone[id]
  }

  package mutating func markRunning(_ spec: ContainerSpec, isServer: Bool, at now: Instant) {
    standalone[spec.id] = StandaloneContainer(
      spec: spec, startedAt: now, isRunning: true, isServer: isServer)
  }

  /// Returns false if the container was not running.
  package mutating func markExited(_ id: String) -> Bool {
    guard standalone[id]?.isRunning == true else { return false }
    standalone[id]?.isRunning = false
    return true
  }

  package mutating func setMemoryLimit(_ bytes: Int64, of id: String) {
    standalone[id]?.spec.memory = bytes
  }

  package mutating func removeStandalone(_ id: String) { standalone[id] = nil }

  // MARK: Servers

  package func portsInUse(by containers: [ProcessContext.Place], except excludedPorts: [UInt16])
    -> [UInt16]
  {
    containers.flatMap { servers[$0] ?? [] }.flatMap(\.ports).filter { !excludedPorts.contains($0) }
  }

  package init() {}
}
