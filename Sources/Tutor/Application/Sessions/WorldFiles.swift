import Cluster
import Console

/// World files on disk.
enum WorldFiles {
  static func read(_ path: String) throws -> WorldSetup {
    let found = Disk.read(path)
    guard let text = found.text else {
      let known = Worlds.all.map(\.name).joined(separator: ", ")
      throw Leave(
        status: 2, message: "kubestep: \(path): \(found.problem); built-in worlds are \(known)")
    }
    do throws(WorldFileError) { return try WorldSetup(parsing: text) } catch {
      throw Leave(status: 3, message: "kubestep: \(path): \(error.message)")
    }
  }
}
