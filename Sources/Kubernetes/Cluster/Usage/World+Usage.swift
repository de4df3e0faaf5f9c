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

  /// A program takes more memory or processor; one that goes beyond the limit ends, and its container with it
  /// (`memory.oom.group` of cgroup v2).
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

  /// Kills a container that does not fit its limit, and then returns false.
  @discardableResult
  package mutating func enforceMemoryLimit(at place: Place, cause: EventID) -> Bool {
    guard switches.hasRealisticServers, let shortage = MemoryLimit.fit(place, &self) else {
      return true
    }
    return !killContainer(at: place, for: shortage, cause: cause)
  }

  /// Returns false if the place has no main process.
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

  /// Tells a pod's kubelet that the pod has gone over a limit, or is below it again; called when a container has written.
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

  /// A metrics-server has started: its first look comes at once, or with that of one that runs already.
  mutating func beginMetering(at place: ProcessContext.Place, cause: EventID?) {
    guard meter == nil else {
      meter?.places.removeAll { $0 == place }
      meter?.places.append(place)
      return
    }
    meter = MetricsServerState(places: [place], last: now, revision: api.store.revision)
    schedule(.wake(.metricsServer, .measure), cause: cause, background: true)
  }

  /// metrics-server asks every kubelet what its containers use.
  mutating func measure(cause: EventID) {
    guard var meter else { return }
    meter.places.removeAll { !(runtime.servers[$0]?.first?.server is MetricsServer) }
    if meter.places.isEmpty { return self.meter = nil }
    self.meter = meter
    schedule(
      .wake(.metricsServer, .measure), afterMicroseconds: MetricsScraper.resolution, cause: cause,
      background: true)
    meter.places.removeAll { faults.isHung(.container($0)) }
    if meter.places.isEmpty { return }
    let span = max(1, now.microseconds - meter.last.microseconds)
    let writes = api.store.revision - meter.revision
    self.meter = MetricsServerState(
      places: self.meter?.places ?? [], last: now, revision: api.store.revision)
    let found = MetricsScraper.collect(from: meter.places, span: span, writes: writes, &self)
    api.take(found.nodes, found.pods)
  }

  // MARK: Processor time of servers

  /// Counts what a server has computed for an answer.
  package mutating func note(work: Int64, at place: ProcessContext.Place) {
    // The cost of small requests matters only while metrics-server runs.
    guard work > 0 || meter != nil else { return }
    // A paced request also counts for the requests that were skipped; slow requests limit their own rate.
    let small = 150 * toolPace.weight
    let limit = ResourceUsage.processorLimit(of: place, self)
    runtime.cpuShares[place, default: CPUQuota()].compute(
      work + small, at: now.microseconds, limit: limit)
  }

  /// How long a server is still busy with what it was asked, in microseconds.
  func wait(for place: ProcessContext.Place) -> Int64 {
    let delay = faults.impairsAny ? faults.delay(of: .container(place)) : 0
    guard !runtime.cpuShares.isEmpty, let share = runtime.cpuShares[place] else { return delay }
    return delay + max(0, share.busyUntil - now.microseconds)
  }
}
