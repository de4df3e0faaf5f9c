import Cluster
import Snapshots

extension Console {
  /// The directory traversal, if any, that is waiting for this file from the real disk.
  package func traversal(waitingFor path: String) -> DiskTraversal? {
    if case .looking(let look) = running.activity { return look.world.traversal(waitingFor: path) }
    return world.traversal(waitingFor: path)
  }

  /// Runs each line to its end, without access to the real disk, and discards the output.
  package mutating func type(_ lines: [String]) {
    for line in lines { _ = run(line) { Console.noDisk($0) } }
  }

  /// The response to a request for a disk file, where there is no disk.
  package static func noDisk(_ path: String) -> (text: String?, problem: String) {
    if DocsRequest(request: path) != nil {
      return (nil, "docs: not available to a lesson's own commands and checks")
    }
    return (nil, "error: the path \"\(path)\" does not exist")
  }
}
