import Cluster
import Platform

/// Where a front end's commands find files. Only `ReadPolicy` reads from it.
package struct FileSource {
  package var readsDisk: Bool
  /// Reads the browser's uploads like `Disk.read`; nil for a path that is not among them.
  package var uploads: ((String) -> ReadRules.Result?)?

  package init(readsDisk: Bool, uploads: ((String) -> ReadRules.Result?)? = nil) {
    self.readsDisk = readsDisk
    self.uploads = uploads
  }

  /// An upload hides a disk file with the same path, and a folder lists both.
  func read(_ request: String, in traversal: DiskTraversal?, _ rules: inout ReadRules)
    -> ReadRules.Result
  {
    let uploaded: ReadRules.Result? = uploads.flatMap {
      rules.read(request, in: traversal, from: $0)
    }
    let query = DiskQuery(request: request)
    if let uploaded, query.map(\.glob.isEmpty) ?? !request.hasSuffix("/") { return uploaded }
    let disk: ReadRules.Result =
      readsDisk ? rules.read(request, in: traversal) : Self.emptyDisk(request)
    guard let entries = uploaded?.text else { return disk }
    // If two rows have the same name, the later one wins.
    if query != nil { return ((disk.text ?? "") + entries, "") }
    let lines: [Substring] = (entries + (disk.text ?? "")).split(separator: "\n")
    return (Set(lines).sorted().map { $0 + "\n" }.joined(), "")
  }

  /// Answers a request when the disk may not be read, as if it had only the standard empty folders.
  private static func emptyDisk(_ path: String) -> ReadRules.Result {
    let name: String = path.split(separator: "/").joined(separator: "/")
    let folders: [String] = path.hasPrefix("/") ? ["", "home", "mnt", "opt", "srv", "tmp"] : ["."]
    guard folders.contains(name), DiskQuery(request: path) == nil else {
      return (nil, SystemError.notFound.text.english)
    }
    return path.hasSuffix("/") ? ("", "") : (nil, SystemError.isDirectory.text.english)
  }
}
