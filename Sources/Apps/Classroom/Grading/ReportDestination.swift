import AppSupport
import Messages
import Platform
import Terminal

/// Standard output, or the file that `--output` names.
package final class ReportDestination {
  private let path: String?
  private var file: AtomicFile?

  /// Checks the path before any work is done. The file is created on the first write.
  ///
  /// - Parameter inputs: files that must not be overwritten.
  package init(path: String?, inputs: [String]) throws {
    self.path = path
    guard let path else { return }
    let folder: String = Disk.folder(of: path)
    _ = try Disk.at(path) { try FileStatus(of: folder.isEmpty ? "." : folder) }
    for input in inputs { try protect(input) }
  }

  /// Fails if the report would replace this file.
  package func protect(_ input: String) throws {
    guard let path, let target = Disk.realPath(path), Disk.realPath(input) == target else { return }
    throw ExitError(path: path, Text("--output would overwrite an input", "--output 会覆盖输入文件"))
  }

  package func write(_ text: String) throws {
    guard path != nil else { return Output.write(text) }
    try write(Array(text.utf8))
  }

  /// Writes a file whose bytes must stay as they are. A terminal gets the sanitized text instead.
  package func write(_ bytes: [UInt8], showing text: @autoclosure () -> String) throws {
    if path == nil, FileDescriptor.standardOutput.isTerminal { return Output.write(text()) }
    try write(bytes)
  }

  private func write(_ bytes: [UInt8]) throws {
    guard let path else {
      return try Disk.at("standard output") { try FileDescriptor.standardOutput.write(bytes) }
    }
    if file == nil { file = try Disk.at(path) { try AtomicFile(path) } }
    try Disk.at(path) { try file?.write(bytes) }
  }

  package func finish() throws { try Disk.at(path ?? "") { try file?.commit() } }
}
