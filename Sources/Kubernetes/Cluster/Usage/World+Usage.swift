import Files
import Servers
import Simulation
import Store
import Tree

// Routes the events that measure resource usage or enforce a limit on it.
extension World: MonitoringEnvironment {
  package var hasSelfSignedKubelets: Bool { controlPlane != nil }

  func diskSpace(of node: String) -> (size: Int64, used: Int64) {
    ResourceUsage.diskSpace(of: node, self)
  }

  func statistics(of node: String) -> NodeStatistics { NodeStatistics.measure(node, self) }

  func collect(_ scrape: HeapsterScrape, as user: User) -> [String] {
    Heapster.collect(scrape, as: user, self)
  }

  // MARK: Limits

  /// Sets a process's memory (bytes) and CPU usage (millicores). A process that exceeds the memory
  /// limit is killed with its whole container (`memory.oom.group` of cgroup v2).
  mutating func use(_ memory: Int64, _ cpu: Int64, _ pid: Int, cause: EventID) {
    let place = processes[pid].place
    processes[pid].memory = memory
    processes[pid].cpu = cpu
    if memory >= 64 << 20 {
      kubelets.change(place.machineName) { $0.pressure.isWatched = true }
    }
    guard let shortage = MemoryLimit.fit(place, &self) else {
      return resolve(pid, .flag(true), cause: cause)
    }
    let used: Int64 = memory > shortage.limit ? memory : shortage.used
    if killContainer(at: place, for: (used, shortage.limit), cause: cause) { return }
    processes[pid].output.append(Process.Piece(stream: .error, text: "Killed\n", at: now))
    processes[pid].memory = 0
    processes[pid].cpu = 0
    resolve(pid, .stopped(137), cause: cause)
  }

  /// Kills a container that exceeds its memory limit. Returns true if the container survives.
  @discardableResult
  package mutating func enforceMemoryLimit(at place: Place, cause: EventID) -> Bool {
    guard let shortage = MemoryLimit.fit(place, &self) else {
      return true
    }
    return !killContainer(at: place, for: shortage, cause: cause)
  }

  /// Ends a container as out of memory. Returns false if the place has no main process or server.
  private mutating func killContainer(
    at place: Place, for shortage: MemoryLimit.Shortage, cause: EventID
  ) -> Bool {
    runtime.notes[place, default: ContainerNotes()].memory = shortage
    if let main = runtime.mainProcesses[place] {
      cancelTimers(of: main)
      end(main, 137, isOutOfMemory: true, cause: cause)
      return true
    }
    guard let index = servers(at: place).firstIndex(where: { $0.process == nil }) else {
      return false
    }
    endServer(index, at: place, 137, isOutOfMemory: true, cause: cause)
    return true
  }

  mutating func observePressure(on node: String, cause: EventID) {
    guard let kubelet = kubelets[node] else { return }
    let shortages = EvictionSignals.shortages(of: kubelet, self)
    answerKubelet(of: node, cause: cause) { $0.handlePressure(shortages, &$1) }
  }

  /// Tells the kubelet if a write has taken a pod over or back under its ephemeral storage limit.
  mutating func checkStorage(at place: ProcessContext.Place, cause: EventID) {
    guard case .container(let node, let uid, _) = place, let worker = kubelets[node]?.worker(uid)
    else { return }
    let excess = LocalStorageLimits.excess(of: worker.pod, uid, on: node, files)
    guard excess != worker.storageExcess else { return }
    kubelets.changeWorker(uid, node: node) { $0.storageExcess = excess }
    schedule(
      .wake(.kubelet(node), .sync(pod: uid)),
      afterMicroseconds: LocalStorageLimits.evictionPeriod.count * 1000,
      cause: cause,
      background: true)
  }

  // MARK: metrics-server

  /// Registers a metrics-server that has started. The first one scrapes immediately, and later ones
  /// share its schedule.
  mutating func beginMetering(at place: ProcessContext.Place, cause: EventID?) {
    guard metricsServerState == nil else {
      metricsServerState?.places.removeAll { $0 == place }
      metricsServerState?.places.append(place)
      return
    }
    metricsServerState = MetricsServerState(
      places: [place], last: now, revision: api.store.revision)
    schedule(.wake(.metricsServer, .measure), cause: cause, background: true)
  }

  /// Runs metrics-server's periodic scrape of all kubelets.
  mutating func measure(cause: EventID) {
    guard var state = metricsServerState else { return }
    state.places.removeAll { !(runtime.servers[$0]?.first?.server is MetricsServer) }
    if state.places.isEmpty { return metricsServerState = nil }
    metricsServerState = state
    schedule(
      .wake(.metricsServer, .measure), afterMicroseconds: MetricsScraper.resolution, cause: cause,
      background: true)
    state.places.removeAll { faults.isHung(.container($0)) }
    if state.places.isEmpty { return }
    let span = max(1, now.microseconds - state.last.microseconds)
    let writes = api.store.revision - state.revision
    metricsServerState = MetricsServerState(
      places: metricsServerState?.places ?? [], last: now, revision: api.store.revision)
    let found = MetricsScraper.collect(from: state.places, span: span, writes: writes, &self)
    api.setMetrics(found.nodes, found.pods)
  }

  // MARK: CPU time of servers

  /// Charges a server for the microseconds of CPU time that a response took.
  package mutating func note(work: Int64, at place: ProcessContext.Place) {
    // The cost of small requests matters only while metrics-server runs.
    guard work > 0 || metricsServerState != nil else { return }
    // A paced request also counts for the requests that were skipped; slow requests limit their own rate.
    let baseCost = 150 * toolPace.weight
    let limit = ResourceUsage.processorLimit(of: place, self)
    runtime.cpuQuotas[place, default: CPUQuota()].compute(
      work + baseCost, at: now.microseconds, limit: limit)
  }

  /// The delay of a server's next response in microseconds, from its CPU backlog and any `slow`
  /// fault.
  func responseDelay(for place: ProcessContext.Place) -> Int64 {
    let delay = faults.impairsAny ? faults.delay(of: .container(place)) : 0
    guard !runtime.cpuQuotas.isEmpty, let share = runtime.cpuQuotas[place] else { return delay }
    return delay + max(0, share.busyUntil - now.microseconds)
  }
}
