import Containers
import Files
import Simulation
import Tree

extension System {
  /// Sets the process's memory usage in bytes and CPU usage in millicores, until it exits.
  package mutating func use(memory: Int64, cpu: Int64 = 0) throws(Halt) {
    _ = try perform(.use(memory: memory, cpu: cpu))
  }

  /// Allocates memory until the kernel kills the program; returns the exit for a program that survives.
  package mutating func exhaustMemory() throws(Halt) -> Halt {
    // The time that the kernel needs to zero the pages.
    try sleep(.seconds(1))
    try use(memory: ContainerNotes.endlessMemory, cpu: 1000)
    return .exit(1, "memory exhausted")
  }

  /// Waits until a file, or one below a folder, is written to (inotify(7)).
  package mutating func awaitChange(of path: String) throws(Halt) {
    var path: String = absolute(path)
    var location: FileLocation? = fileLocation(of: path)
    // If its folder does not exist yet, the first missing folder is watched instead.
    while location == nil, let slash = path.lastIndex(of: "/"), slash != path.startIndex {
      path = String(path[..<slash])
      location = fileLocation(of: path)
    }
    _ = try perform(.fileChange(location))
  }
}
