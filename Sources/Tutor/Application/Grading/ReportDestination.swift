import Platform
import Resources
import Terminal

/// Standard output, or the file that `--output` names.
final class ReportDestination {
  private let path: String?
  private var file: AtomicFile?

  /// Checks the path before any work is done. The file is created on the first write.
  ///
  /// - Parameter inputs: files that must not be overwritten.
  init(path: String?, inputs: [String]) throws {
    self.path = path
    guard let path else { return }
    let folder: String = Disk.folder(of: path)
    _ = try Disk.at(path) { try FileStatus(of: folder.isEmpty ? "." : folder) }
    if let target = Disk.realPath(path), inputs.contains(where: { Disk.realPath($0) == target }) {
      throw Leave(path: path, Text("--output would overwrite an input", "--output 会覆盖输入文件"))
    }
  }

  func write(_ text: String) throws {
    guard let path else { return Output.write(text) }
    if file == nil { file = try Disk.at(path) { try AtomicFile(path) } }
    try Disk.at(path) { try file?.write(text) }
  }

  func finish() throws { try Disk.at(path ?? "") { try file?.commit() } }
}
