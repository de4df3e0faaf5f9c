import Simulation

extension System {
  /// The log lines of a container's current or previous run; nil if there was no such run.
  package mutating func containerLog(
    node: String, pod: String, container: String, previous: Bool
  ) -> [Process.Piece]? {
    let world = world
    let answer = tape.perform(at: {
      let log = world.log(node: node, pod: pod, container: container)
      let pieces = previous ? log?.previous : log?.current
      return .pieces(pieces.map { ContainerLog.lines($0) })
    })
    if case .pieces(let pieces) = answer { return pieces }
    return nil
  }
}
