import Files
import Resources
import Simulation
import Sites
import Store
import TLS
import Tree

/// A cluster and everything around it as one value, which advances one event at a time.
package struct World: Sendable {
  package internal(set) var queue = EventQueue<EventPayload>()
  package internal(set) var journal = Journal()
  package internal(set) var api: APIServer
  // Shared: these two hold many of a world's references, and most events change neither.
  var sharedControllers: Shared<ControllerManager>
  var sharedScheduler: Shared<Scheduler>
  var sharedCloudManager: Shared<ControllerManager>?
  package internal(set) var kubelets: Kubelets
  package internal(set) var processes = PagedArray<Process>()
  package var runtime = ContainerRuntime()
  /// All other programs that run, in the order of their numbers.
  var guests: [Int] = []
  /// Containers' main processes that have entered another container.
  var visitors: [Int] = []
  /// Ports of machines behind which the API server answers.
  var apiListeners: [BoundListener] = []
  var forkPace = StartPace.forks
  var toolPace = StartPace.tools
  var speculation: Speculation = .idle
  /// The log of actions on machines' services.
  var unitLog = UnitLog()
  /// Programs that wait for a file to be written to.
  var fileWatchers: [Int] = []
  /// Programs attached to a container's program, as pairs of process IDs.
  var attachments: [(pid: Int, other: Int)] = []
  /// How often a program has written a file, or started, told or ended another one.
  package internal(set) var sideEffectCount = 0
  /// Those of the last typed line. Older transcripts rely on simple servers while a world's objects are created.
  package internal(set) var switches = Switches(hasRealisticServers: false)
  /// The files that were written in the world.
  package var files = Disks() { didSet { changeCount += 1 } }
  /// The controllers that run in pods, the oldest first.
  package var podControllers: [PodController] = []
  /// The nodes that have Calico's plugin and agent.
  var calico = PagedDictionary<String, CalicoNode>() { didSet { changeCount += 1 } }
  package var provisioners: [Provisioner] = []
  /// Nil while no metrics-server runs.
  var meter: MetricsServerState?
  /// The shell state that is kept between two lines, at the workstation and on each host.
  package var sessions = PagedDictionary<ProcessContext.Place, ShellSession>()
  package internal(set) var faults = Faults()
  package internal(set) var etcd = Etcd()
  var storeAccess = StoreAccess()
  /// Programs that watch the store itself.
  var storeWatchers: [Int] = []
  /// The snapshots that `etcdctl snapshot save` has written, the newest last.
  var snapshots: [StoreSnapshot] = []
  package internal(set) var digest = WorldDigest()
  /// The machines on the byte-level network; nil until somebody looks at them.
  package internal(set) var network: WorldNetwork?
  var requests = RecentRequests()
  /// The control plane that runs in static pods; nil where it runs out of sight.
  var controlPlane: ControlPlane? { didSet { changeCount += 1 } }
  var installation: Shared<Installation>
  /// The seed and pod range from which the network is built on demand.
  package private(set) var networkSeed: UInt64 = 1
  private(set) var podRange = ""
  /// Steps that programs have taken so far.
  var effort = 0
  package var docker = DockerState()
  package var registry: ImageRegistry { didSet { changeCount += 1 } }
  /// Increases with every change to the state that `follow` reads for all nodes, including any object but a Lease.
  var changeCount: Int = 0
  /// Each node's `version` when `follow` last looked at it.
  var followedVersions = PagedDictionary<TextKey, Int>()
  /// What the world adds to the simulated internet.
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

  /// The work of all programs so far: whoever drives the world can tell from it how much its last events did.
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

  /// Carries out what an actor asked for while it handled an event.
  mutating func apply(_ effects: Effects) {
    let actions = effects.runtimeActions
    for case .spawn(let process) in actions { spawn(Process(process), cause: effects.event) }
    let delay = Effects.messageDelay + faults.delay(of: effects.sender)
    for place in effects.sends.indices {
      let send = effects.sends[place]
      schedule(
        .request(send.request, send.ticket), afterMicroseconds: delay, cause: effects.event,
        background: send.isBackground)
    }
    for place in effects.timers.indices {
      let timer = effects.timers[place]
      schedule(
        .wake(timer.component, timer.wake), afterMicroseconds: timer.delay, cause: effects.event,
        background: timer.isBackground)
    }
    // Programs end before anything is done to their containers, in whatever order it was asked for.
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
  /// A copy with the objects of another moment. It can be read but not stepped.
  package func showing(_ store: Store) -> World {
    var world: World = self
    world.api.store = store
    return world
  }
}
