import Cluster
import Snapshots

extension Console {
  /// The folder walk that waits for a file from the real disk, if any.
  package func walk(waitingFor path: String) -> DiskWalk? {
    if case .looking(let look) = running.activity { return look.world.walk(waitingFor: path) }
    return world.walk(waitingFor: path)
  }

  /// Runs lines one after the other; files of the disk are out of reach.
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
