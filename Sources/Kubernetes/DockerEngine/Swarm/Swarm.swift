import Resources
import Simulation

/// The state of a swarm as its managers store it (swarmkit).
package struct Swarm: Sendable {
  package let id: String
  /// In the order in which they joined.
  package internal(set) var nodes: [SwarmNode] = []
  package internal(set) var services: [SwarmService] = []
  package internal(set) var networks: [SwarmNetwork] = []
  /// In creation order.
  package internal(set) var tasks: [SwarmTask] = []
  /// The leader's node ID. Empty while the managers have no quorum.
  package internal(set) var leader = ""
  package private(set) var workerToken = ""
  package private(set) var managerToken = ""
  private var random: Random

  init(seed: UInt64) {
    random = Random(seed: seed)
    id = random.digits36(25)
    let root = "SWMTKN-1-" + random.digits36(50)
    workerToken = root + "-" + random.digits36(25)
    managerToken = root + "-" + random.digits36(25)
  }

  mutating func newID() -> String { random.digits36(25) }

  /// Replaces the workers' or the managers' join token.
  mutating func rotate(forManagers: Bool) {
    let token = forManagers ? managerToken : workerToken
    let new = String(token.dropLast(25)) + random.digits36(25)
    if forManagers { managerToken = new } else { workerToken = new }
  }

  // MARK: Lookup

  package func node(_ name: String) -> Int? {
    nodes.firstIndex { $0.id == name || $0.host == name }
      ?? nodes.firstIndex { !name.isEmpty && $0.id.hasPrefix(name) }
  }

  package func service(_ name: String) -> Int? {
    services.firstIndex { $0.id == name || $0.spec.name == name }
      ?? services.firstIndex { !name.isEmpty && $0.id.hasPrefix(name) }
  }

  package func task(_ id: String) -> Int? { tasks.firstIndex { $0.id == id } }

  /// Returns a task's display name, such as `web.1`. A global service's task has its node ID in
  /// place of the slot.
  package func name(of task: SwarmTask) -> String {
    let service = services.first { $0.id == task.service }?.spec.name ?? task.service
    return "\(service).\(task.slot == 0 ? task.node : String(task.slot))"
  }

  /// Returns the running and desired numbers of a service's tasks.
  package func count(of service: SwarmService) -> (running: Int, wanted: Int) {
    let live = tasks.filter { $0.service == service.id && $0.isWanted }
    let running = live.count { task in
      task.state == .running && nodes.contains { $0.id == task.node && $0.isReady }
    }
    return (running, service.spec.replicas ?? live.count)
  }
}

extension Random {
  /// Returns random base-36 digits, the format of swarmkit's IDs.
  fileprivate mutating func digits36(_ count: Int) -> String {
    let alphabet = Array("0123456789abcdefghijklmnopqrstuvwxyz")
    return String((0..<count).map { _ in alphabet[below(36)] })
  }
}

/// A machine of a swarm.
package struct SwarmNode: Hashable, Sendable {
  package enum Availability: String, Hashable, Sendable { case active, pause, drain }

  package let id: String
  package let host: String
  package let address: String
  package internal(set) var isManager: Bool
  package internal(set) var availability = Availability.active
  /// False once the node's heartbeats have timed out.
  package internal(set) var isReady = true
  package internal(set) var labels = StringMap()
  package let joined: Instant
  /// The time of the node's last heartbeat.
  var lastHeartbeat: Instant
  /// True if the node has left the swarm but has not been removed from the managers' list.
  private(set) var hasLeft = false

  mutating func leave() { hasLeft = true }
}

/// The template of a service's tasks. Any change replaces all of them.
package struct SwarmTemplate: Hashable, Sendable {
  /// Image, command, variables, mounts and limits.
  package var createOptions = DockerCreateOptions()
  package var ports: [DockerPort] = []
  /// Networks of the swarm, by name.
  package var networks: [String] = []
  /// `node.role == worker`.
  package var constraints: [String] = []
  package var restart = SwarmRestart()
  /// Increases with each `docker service update --force`.
  package var force = 0

  package init() {}
}

/// The restart policy, which decides whether an ended task is replaced.
package struct SwarmRestart: Hashable, Sendable {
  package enum Condition: String, Hashable, Sendable {
    case none, any
    case onFailure = "on-failure"
  }

  package var condition = Condition.any
  package var delay = Milliseconds.seconds(5)
  /// 0 for no limit.
  package var attempts = 0

  package init() {}
}

/// The desired state of a service.
package struct SwarmSpec: Hashable, Sendable {
  package var name = ""
  /// Nil for one task on every node (`--mode global`).
  package var replicas: Int? = 1
  package var labels = StringMap()
  package var template = SwarmTemplate()
  /// How many tasks are replaced at a time; 0 for all.
  package var parallelism = 1
  package var updateDelay = Milliseconds.zero
  package var rollsBack = false

  package init() {}
}

/// A service, with its previous spec for rollback.
package struct SwarmService: Hashable, Sendable {
  package enum Update: String, Hashable, Sendable {
    case updating, completed, paused
    case rollingBack = "rollback_started"
    case rolledBack = "rollback_completed"
  }

  package let id: String
  package internal(set) var spec: SwarmSpec
  package internal(set) var previous: SwarmSpec?
  package let created: Instant
  package internal(set) var updated: Instant
  package internal(set) var update: Update?
  package internal(set) var updateMessage = ""
  /// No task is replaced before this moment (`--update-delay`).
  var nextReplacement = Instant.zero
}

/// One container of a service. A task never moves or restarts. When it ends, a new task replaces
/// it.
package struct SwarmTask: Hashable, Sendable {
  /// In lifecycle order.
  package enum State: String, Hashable, Sendable, CaseIterable {
    case new, pending, assigned, preparing, ready, starting, running, complete, shutdown, failed
    case rejected, remove

    /// True for the states after `running`.
    package var isTerminal: Bool { (Self.allCases.firstIndex(of: self) ?? 0) > 6 }
  }

  package let id: String
  package let service: String
  /// The task's slot in the service, from 1; 0 in a global service.
  package let slot: Int
  package internal(set) var node = ""
  package let template: SwarmTemplate
  /// The desired state.
  package internal(set) var desiredState = State.running
  /// The earliest start time, which implements the restart delay.
  var notBefore = Instant.zero
  package internal(set) var state = State.new
  /// When the task entered its current state.
  package internal(set) var since: Instant
  package let created: Instant
  package internal(set) var problem = ""
  package internal(set) var container = ""

  /// False if the task should stop or has been replaced.
  package var isWanted: Bool { !desiredState.isTerminal }
}
