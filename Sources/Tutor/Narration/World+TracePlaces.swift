import Cluster
import Machines
import Messages

// Resolves the names that a learner types as the ends of a packet trace. A `Place` identifies a
// machine or a container. The fabric is the simulated network, which `materializeNetwork` builds on
// first use.
extension World {
  /// Resolves a typed name to a machine, pod or Docker container. `problem` is the error message to
  /// show if `place` is nil, and is meaningless otherwise.
  package mutating func place(named word: String) -> (name: String, place: Place?, problem: Text) {
    materializeNetwork()
    let (name, space, problem) = sender(named: word)
    if space != nil || word == Place.workstationName {
      return (name, .init(machine: name), problem)
    }
    guard let (host, container) = dockerContainer(named: word) else { return (name, nil, problem) }
    let stopped = Text("Container \(word) is not running.", "容器 \(word) 没有在运行。")
    return (word, container.isRunning ? Place(container: container.id, on: host) : nil, stopped)
  }

  package func dockerContainer(named name: String) -> (host: String, DockerContainer)? {
    dockers.lazy.compactMap { engine in
      engine.containers.first { $0.name == name }.map { (engine.host, $0) }
    }.first
  }

  /// Resolves a typed name to a machine or pod and its network namespace. `problem` is the error
  /// message to show if `space` is nil, and is meaningless otherwise.
  package func sender(named word: String) -> (name: String, space: NamespaceID?, problem: Text) {
    var found: [String] = hosts(named: word)
    if found.isEmpty { found = namespaces(named: word).map(\.key) }
    guard let first = found.first else {
      return (
        word, nil, Text("There is no machine or pod named \(word).", "没有名为 \(word) 的机器或 Pod。")
      )
    }
    guard found.count == 1 else {
      let names = found.joined(separator: ", ")
      return (
        word, nil, Text("\(word) is ambiguous: \(names)", "\(word) 有多个含义：\(names)")
      )
    }
    let name = first.hasPrefix("node/") ? String(first.dropFirst(5)) : first
    return (
      name, network?.fabric.namespace(named: name),
      Text("\(name) is not connected to a network.", "\(name) 不在网络上。")
    )
  }
}
