import Files
import Resources
import Simulation
import Sites
import Store
import TLS
import Tree

/// The whole simulation as one value: the machines, the cluster, the processes and their event
/// queue. It advances one event at a time, and a copy is a complete snapshot.
///
/// Invariants:
/// - The same setup and inputs produce the same events and output, byte for byte.
/// - Time passes only in `queue`, and every handled event gets an entry in `journal`.
/// - `processes` only grows, and a process's ID is its index there.
/// - `network` is built on first use and then kept in sync with the nodes and pods.
/// - A change from outside, other than stepping, must call `discardForecast`.
/// - State that `follow` reads must increase `changeCount` when it changes.
///
/// `World` mostly routes events. The behavior of a node is in types such as `ContainerRuntime` and
/// `Prober`, which have no access to `World` and take plain values or a narrow protocol, usually as
/// `env`. For each area, a file named `World+AREA.swift` routes events to them. Their operations
/// are reentrant, because a container can exit and restart within one event. Do not keep a copy of
/// their state across a call, because the copy can become stale.
///
/// The extensions, by folder:
/// - `World`: construction (`Bootstrap`), the event loop (`+Step`), starting and resuming processes
///   (`+Processes`), and building and driving the network (`+Wiring`, `+Network`)
/// - `Processes`: deadlines, polling loops and lookahead
/// - `ControlPlane`, `Installation`, `Cloud`: etcd, the API server's timers, installers and the
///   cloud provider
/// - `Runtime`, `Containers`, `Docker`, `Storage`, `Usage`, `PodControllers`: containers, their
///   volumes and resource usage, and the controllers that run in them
/// - `Supervision`: systemd units, injected faults, reboots and the reasons for outages
/// - `Files`, `Linux`, `Namespaces`: file systems, process tables and network namespaces
/// - `Connections`, `HTTP`, `Internet`, `Names`, `CNI`: requests to servers, DNS and pod networking
/// - `Limitations`: notes about features that are not simulated
package struct World: Sendable {
  package internal(set) var queue = EventQueue<EventPayload>()
  package internal(set) var journal = Journal()
  package internal(set) var api: APIServer
  // Shared: these two hold many of a world's references, and most events change neither.
  var sharedControllers: Shared<ControllerManager>
  var sharedScheduler: Shared<Scheduler>
  var sharedCloudManager: Shared<ControllerManager>?
  package internal(set) var kubelets: Kubelets
  /// Every process that has ever run, indexed by its ID.
  package internal(set) var processes = PagedArray<Process>()
  package var runtime = ContainerRuntime()
  /// The IDs of the running processes other than containers' main processes, in ascending order.
  var activeProcessIDs: [Int] = []
  /// Containers' main processes that have entered another container.
  var visitingProcessIDs: [Int] = []
  /// The open ports that lead to the API server, such as those of `kubectl proxy`.
  var apiListeners: [BoundListener] = []
  /// Rate limits for starting background jobs and network tools.
  var forkPace = StartRateLimiter.forks
  var toolPace = StartRateLimiter.tools
  var speculation: Speculation = .idle
  /// The systemd journal of all machines.
  var unitLog = UnitLog()
  /// Each machine's kubelet drop-in as systemd last read it. Without an entry, it is kubeadm's.
  var loadedDropIns: [String: String] = [:]
  /// The processes that wait for a write to a file.
  var fileWatchers: [Int] = []
  /// The processes that wait for a line in a container's log.
  var logWatchers: [Int] = []
  /// Each process `pid` that is attached to a container's main process `other`.
  var attachments: [(pid: Int, other: Int)] = []
  /// Counts the actions of processes that are not reads, such as writing a file or starting,
  /// signaling or feeding another process.
  package internal(set) var sideEffectCount = 0
  /// The files that were written in the world.
  package var files = Disks() { didSet { changeCount += 1 } }
  /// The controllers that run in pods, the oldest first.
  package var podControllers: [PodController] = []
  /// The nodes that have Calico's plugin and agent.
  var calico = PagedDictionary<String, CalicoNode>() { didSet { changeCount += 1 } }
  package var provisioners: [Provisioner] = []
  /// Nil while no metrics-server runs.
  var metricsServerState: MetricsServerState?
  /// The shell state that is kept between two lines, at the workstation and on each host.
  package var sessions = PagedDictionary<ProcessContext.Place, ShellSession>()
  package internal(set) var faults = Faults()
  package internal(set) var etcd = Etcd()
  var storeAccess = StoreAccess()
  /// The processes that watch etcd directly.
  var storeWatchers: [Int] = []
  /// The snapshots that `etcdctl snapshot save` has written, the newest last.
  var snapshots: [StoreSnapshot] = []
  package internal(set) var digest = WorldDigest()
  /// The packet-level network; nil until something needs it.
  package internal(set) var network: WorldNetwork?
  var requests = RecentRequests()
  /// The control plane that runs in static pods; nil if the control plane is external.
  var controlPlane: ControlPlane? { didSet { changeCount += 1 } }
  var installation: Shared<Installation>
  /// The seed and pod range from which the network is built on demand.
  package private(set) var networkSeed: UInt64 = 1
  private(set) var podRange = ""
  /// The effort steps that all processes have taken so far.
  var effort = 0
  package var docker = DockerState()
  package var registry: ImageRegistry { didSet { changeCount += 1 } }
  /// Increases with every change to the state that `follow` reads for all nodes, including any object but a Lease.
  var changeCount: Int = 0
  /// Each node's `version` when `follow` last ran for it.
  var followedVersions = PagedDictionary<TextKey, Int>()
  /// The pages that this world's setup adds to the simulated internet.
  let pages: OwnPages
  package var limitations = LimitationLog()
  package internal(set) var clientNotes: [any ClientNote] = []
  let interpreter: any Interpreter

  package internal(set) var controllers: ControllerManager {
    _read { yield sharedControllers.wrappedValue }
    _modify { yield &sharedControllers.wrappedValue }
  }

  package internal(set) var scheduler: Scheduler {
    _read { yield sharedScheduler.wrappedValue }
    _modify { yield &sharedScheduler.wrappedValue }
  }

  package var now: Instant { queue.now }

  /// The effort steps of all processes and network tools so far. A caller compares two readings to
  /// measure the work of the events between them.
  package var totalEffort: Int { effort + 4 * (network?.fabric.effort ?? 0) }

  mutating func setNetwork(seed: UInt64, podRange: String) {
    networkSeed = seed
    self.podRange = podRange
  }
}

// MARK: - Scheduling

extension World {
  @discardableResult
  mutating func schedule(
    _ body: EventPayload.Body, afterMicroseconds delay: Int64 = 0, cause: EventID?,
    background: Bool = false
  ) -> EventID {
    queue.schedule(
      EventPayload(body, isBackground: background), at: now.after(microseconds: delay),
      cause: cause,
      background: background)
  }

  /// True when only background events are due: periodic work, back-offs and deadlines.
  package var isSettled: Bool { queue.nextForegroundInstant == nil }

  /// Carries out the effects that a component requested while it handled an event.
  mutating func apply(_ effects: Effects) {
    let actions = effects.runtimeActions
    for case .spawn(let process) in actions { spawn(Process(process), cause: effects.event) }
    let delay = Effects.messageDelay + faults.delay(of: effects.sender)
    for index in effects.sends.indices {
      let send = effects.sends[index]
      schedule(
        .request(send.request, send.ticket), afterMicroseconds: delay, cause: effects.event,
        background: send.isBackground)
    }
    for index in effects.timers.indices {
      let timer = effects.timers[index]
      schedule(
        .wake(timer.component, timer.wake), afterMicroseconds: timer.delay, cause: effects.event,
        background: timer.isBackground)
    }
    // Processes are stopped before their containers change, regardless of the order of the
    // requests.
    for case .stop(let place) in actions { stopProgram(in: place, cause: effects.event) }
    for case .change(let change) in actions { make(change, cause: effects.event) }
    for case .ask(let check, let kind, let place) in actions {
      runHook(check, kind, at: place, cause: effects.event)
    }
    for case let effect as LimitationEffect in effects.custom {
      report(effect.limitation, during: effects.event)
    }
    if let status = effects.exitCode {
      exit(effects.sender, status, cause: effects.event)
    }
  }
}

extension World {
  /// Returns a copy with the store of another moment. The copy can be read but not stepped.
  package func showing(_ store: Store) -> World {
    var world: World = self
    world.api.store = store
    return world
  }
}
