import Files
import Messages
import Platform
import Tree

/// Reads and writes files on the real machine that kubestep runs on.
package enum Disk {
  /// Reads a file's text. A path that ends in `/` lists the folder's names instead, and one that
  /// ends in `//` lists their modes. On failure, `text` is nil and `problem` is the system's error.
  package static func read(_ path: String) -> (text: String?, problem: String) {
    do { return (try text(at: path), "") } catch { return (nil, error.text.english) }
  }

  /// Like `read`, for callers that report the error in the user's language.
  package static func text(at path: String) throws(SystemError) -> String {
    if path.hasSuffix("//") { return try modes(String(path.dropLast())) }
    if path.hasSuffix("/") { return try names(path) }
    return (try contents(of: path)).text
  }

  /// A transcript already holds binary files in escaped form, which `text` would escape again.
  package static func transcript(at path: String) throws(SystemError) -> String {
    String(decoding: try contents(of: path), as: UTF8.self)
  }

  package static func contents(of path: String) throws(SystemError) -> [UInt8] {
    let status = try FileStatus(of: path)
    // Opening a named pipe would wait for a writer, and a device might never end.
    guard status.isRegular else { throw status.isDirectory ? .isDirectory : .notSupported }
    // A manifest or a transcript is never larger.
    guard status.size <= 256 << 20 else { throw .fileTooLarge }
    return try FileDescriptor.open(path).readAll(limit: 256 << 20)
  }

  private static func names(_ path: String) throws(SystemError) -> String {
    try FileSystem.names(in: path).filter { !$0.contains("\n") }
      .map { $0 + (isFolder(path + $0) ? "/\n" : "\n") }.joined()
  }

  /// Returns a line `MODE NAME` for each file whose permissions are not 644, and each folder whose
  /// permissions are not 755.
  private static func modes(_ path: String) throws(SystemError) -> String {
    try FileSystem.names(in: path).compactMap { name in
      guard !name.contains("\n"), let status = try? FileStatus(of: path + name),
        status.permissions != (status.isDirectory ? 0o755 : 0o644)
      else { return nil }
      return "\(String(status.permissions, radix: 8)) \(name)\n"
    }.joined()
  }

  /// The metadata of a file or folder. A link to a folder has size 0.
  package static func node(_ path: String) -> FileNode? {
    guard let status = try? FileStatus(of: path), status.isDirectory || status.isRegular else {
      return nil
    }
    var node = FileNode(
      status.isDirectory ? .folder : .text(""), mode: UInt16(status.permissions),
      changed: Int64(Int32(clamping: status.modified)))
    let isLink: Bool = (try? FileStatus(of: path, followingLinks: false))?.isSymbolicLink == true
    let folderSize: Int = isLink ? 0 : 4096
    node.diskSize = status.isRegular ? status.size : folderSize
    return node
  }

  /// Returns the names in a folder in byte order, or nil if it cannot be read.
  package static func list(_ path: String) -> [String]? { try? FileSystem.names(in: path) }

  /// True when a path is the folder itself or still inside it after symbolic links are resolved.
  package static func isInside(_ folder: String, _ path: String) -> Bool {
    guard let root = realPath(folder), let file = realPath(folder + "/" + path) else {
      return false
    }
    return file.isWithin(root)
  }

  package static func realPath(_ path: String) -> String? { try? FileSystem.realPath(path) }
  package static func isRegularFile(_ path: String) -> Bool {
    (try? FileStatus(of: path).isRegular) == true
  }
  package static func isFolder(_ path: String) -> Bool {
    (try? FileStatus(of: path).isDirectory) == true
  }

  /// Creates a folder and its parents. Returns the system's error on failure.
  @discardableResult
  package static func makeFolder(_ path: String, mode: UInt32 = 0o700) -> Text? {
    do { try FileSystem.makeDirectory(path, mode: mode, withParents: true) } catch {
      return error.text
    }
    return nil
  }

  /// Creates a file and never overwrites one; returns the system's error on failure.
  package static func put(_ path: String, _ bytes: [UInt8]) -> Text? {
    let options: [FileDescriptor.Option] = [.writeOnly, .create, .exclusive, .noFollow]
    let file: FileDescriptor
    do { file = try .open(path, options, mode: 0o644) } catch { return error.text }
    do { try file.write(bytes) } catch {
      // A partial file would block the retry.
      FileSystem.removeFile(path)
      return error.text
    }
    return nil
  }

  /// Renames a file that cannot be used, and returns its new path.
  package static func setAside(_ path: String) -> String {
    let newPath: String = path + ".aside-\(SystemClock.unixTime)"
    try? FileSystem.rename(path, to: newPath)
    return newPath
  }

  /// Runs system calls on a path. A failure ends the program with the path and the reason.
  package static func at<Result>(_ path: String, _ body: () throws -> Result) throws -> Result {
    do { return try body() } catch let error as SystemError {
      throw ExitError(path: path, error.text)
    }
  }

  /// Reads a file or a pipe that the user has named.
  package static func bytes(_ path: String, limit: Int) throws -> [UInt8] {
    let bytes: [UInt8] = try at(path) { try FileDescriptor.open(path).readAll(limit: limit) }
    if bytes.count <= limit { return bytes }
    throw ExitError(path: path, Text("larger than \(limit >> 10) KiB", "超过 \(limit >> 10) KiB"))
  }

  /// Syncs the folder that contains `path`, so that the file's directory entry survives a crash.
  package static func syncFolder(of path: String) {
    let parent = folder(of: path)
    try? FileDescriptor.open(parent.isEmpty ? "." : parent, [.directory]).sync()
  }

  package static var homeFolder: String { CurrentProcess.environment["HOME"] ?? "/tmp" }

  /// `$XDG_STATE_HOME/kubestep`, which holds progress and command history.
  package static var stateFolder: String {
    let state =
      CurrentProcess.environment["XDG_STATE_HOME"].flatMap { $0.hasPrefix("/") ? $0 : nil }
      ?? homeFolder + "/.local/state"
    return state + "/kubestep"
  }

  /// The running binary.
  package static var binaryPath: String {
    realPath(CurrentProcess.executable) ?? CommandLine.arguments[0]
  }

  /// Returns the parent folder of a path, or an empty string if the path has no slash.
  package static func folder(of path: String) -> String {
    guard let slash = path.lastIndex(of: "/") else { return "" }
    return slash == path.startIndex ? "/" : String(path[..<slash])
  }

  /// The folder of the running binary.
  package static var binaryFolder: String { folder(of: binaryPath) }
}

extension String {
  /// True if this path is the folder or lies below it.
  package func isWithin(_ folder: String) -> Bool { FilePath.isWithin(self, folder) }
}
