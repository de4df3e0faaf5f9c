import Cluster
import Console
import Resources

/// World files on disk.
enum WorldFiles {
  static func read(_ path: String) throws -> WorldSetup {
    let text: String
    do { text = try Disk.text(at: path) } catch {
      let known = Worlds.all.map(\.name).joined(separator: localized(", ", "、"))
      throw ExitError(
        path: path,
        Text(
          "\(error.text.english); built-in worlds are \(known)",
          "\(error.text.chinese)；内置环境有：\(known)"))
    }
    do throws(WorldFileError) { return try WorldSetup(parsing: text) } catch {
      throw ExitError(status: 3, message: "kubestep: \(path): \(error.message)")
    }
  }
}
