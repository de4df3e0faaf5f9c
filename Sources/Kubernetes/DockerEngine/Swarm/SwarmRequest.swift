import Resources
import Simulation

/// A request about a swarm, one case for each path of the engine's API.
package enum SwarmRequest: Hashable, Sendable {
  /// All that a manager knows.
  case look
  /// The engine's own place in a swarm, which workers know too.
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

/// A change by `docker node update`, `promote` or `demote`; nil leaves a thing as it is.
package struct SwarmNodeChange: Hashable, Sendable {
  package var availability: SwarmNode.Availability?
  package var isManager: Bool?
  /// An empty value takes a label away.
  package var labels = StringMap()

  package init() {}
}

/// A moment for which a swarm has set its clock.
package enum SwarmWake: Hashable, Sendable {
  /// The managers look which nodes are still there.
  case beat
  /// A node has the image of a task.
  case prepared(task: String)
  /// The time between a task's end and its successor's start is over.
  case begin(task: String)
  /// The next tasks of an update may be replaced.
  case goOn

  /// True for what repeats or waits out a pause: the world counts as settled meanwhile.
  var isBackground: Bool { if case .prepared = self { false } else { true } }
}

/// A thing that a swarm has one of its nodes do.
enum SwarmEffect: Hashable, Sendable {
  /// Fetches a task's image.
  case prepare(task: String)
  /// Makes a task's container and starts it.
  case run(task: String)
  case stop(task: String)
  /// A task is forgotten, and its container with it.
  case forget(container: String, node: String)
  case wake(SwarmWake, after: Milliseconds)
}
