import Resources
import Simulation

/// A request about a swarm. The cases follow the endpoints of the Engine API.
package enum SwarmRequest: Hashable, Sendable {
  /// Reads the whole swarm, which only a manager can do.
  case look
  /// Reads the engine's own membership, which a worker can do too.
  case state
  case begin(address: String)
  case join(token: String, address: String)
  case leave(force: Bool)
  case rotate(forManagers: Bool)
  case changeNode(String, SwarmNodeChange)
  case removeNode(String, force: Bool)
  case create(SwarmSpec)
  case update(String, SwarmSpec)
  case rollBack(String)
  case remove(String)
  case createNetwork(String, subnet: String, labels: StringMap, isAttachable: Bool)
  case removeNetwork(String)

  var title: String {
    switch self {
    case .look: "GET /swarm"
    case .state: "GET /info"
    case .begin: "POST /swarm/init"
    case .join: "POST /swarm/join"
    case .leave: "POST /swarm/leave"
    case .rotate: "POST /swarm/update"
    case .changeNode(let name, _): "POST /nodes/\(name)/update"
    case .removeNode(let name, _): "DELETE /nodes/\(name)"
    case .create(let spec): "POST /services/create (\(spec.name))"
    case .update(let name, _), .rollBack(let name): "POST /services/\(name)/update"
    case .remove(let name): "DELETE /services/\(name)"
    case .createNetwork: "POST /networks/create"
    case .removeNetwork(let name): "DELETE /networks/\(name)"
    }
  }
}

/// A change by `docker node update`, `promote` or `demote`. Nil leaves a setting unchanged.
package struct SwarmNodeChange: Hashable, Sendable {
  package var availability: SwarmNode.Availability?
  package var isManager: Bool?
  /// An empty value removes a label.
  package var labels = StringMap()

  package init() {}
}

/// A timer of a swarm.
package enum SwarmWake: Hashable, Sendable {
  /// The managers check the nodes' heartbeats.
  case beat
  /// A node has the image of a task.
  case prepared(task: String)
  /// A task's restart delay has passed.
  case begin(task: String)
  /// The next tasks of an update may be replaced.
  case goOn

  /// True for periodic timers and delays, which do not keep the world from being settled.
  var isBackground: Bool { if case .prepared = self { false } else { true } }
}

/// An action that a swarm asks of one of its nodes.
enum SwarmEffect: Hashable, Sendable {
  /// Fetches a task's image.
  case prepare(task: String)
  /// Creates and starts a task's container.
  case run(task: String)
  case stop(task: String)
  /// Removes the container of a task that was pruned from the history.
  case forget(container: String, node: String)
  case wake(SwarmWake, after: Milliseconds)
}
