import FoundationEssentials
import Glibc
import Resources
import Terminal
import Tree

/// The files of the machine that kubestep runs on: the only place that reads or writes them.
package enum Disk {
  /// A file's text, or a folder's names where the path ends in `/` and its modes after `//`; or the system's reason against it.
  package static func read(_ path: String) -> (text: String?, problem: String) {
    // Opening a named pipe would wait for a writer.
    var status = stat()
    if stat(path, &status) == 0, status.st_mode & S_IFMT == S_IFIFO {
      return (nil, SystemError(ENOTSUP).text.english)
    }
    do { return (try text(at: path), "") } catch { return (nil, error.text.english) }
  }

  /// Like `read`, for callers that report the error in the user's language.
  static func text(at path: String) throws(SystemError) -> String {
    if path.hasSuffix("//") { return try modes(String(path.dropLast())) }
    if path.hasSuffix("/") { return try names(path) }
    var status = stat()
    guard stat(path, &status) == 0 else { throw SystemError() }
    if status.st_mode & S_IFMT == S_IFDIR { throw SystemError(EISDIR) }
    // A manifest or a transcript is never larger; a device would never end.
    guard status.st_size <= 256 << 20 else { throw SystemError(EFBIG) }
    guard let data = FileManager.default.contents(atPath: path) else { throw SystemError() }
    return String(fileBytes: Array(data))
  }

  private static func names(_ path: String) throws(SystemError) -> String {
    guard let names = list(path) else { throw SystemError() }
    return names.filter { !$0.contains("\n") }.map { $0 + (isFolder(path + $0) ? "/\n" : "\n") }
      .joined()
  }

  /// `MODE NAME` for each file whose permission bits are not 644, and each folder whose bits are not 755.
  private static func modes(_ path: String) throws(SystemError) -> String {
    guard let names = list(path) else { throw SystemError() }
    return names.compactMap { name in
      var status = stat()
      guard !name.contains("\n"), stat(path + name, &status) == 0 else { return nil }
      let (mode, isFolder) = (status.st_mode & 0o777, status.st_mode & S_IFMT == S_IFDIR)
      return mode == (isFolder ? 0o755 : 0o644) ? nil : "\(String(mode, radix: 8)) \(name)\n"
    }.joined()
  }

  /// The names in a folder in byte order; nil where there is none.
  package static func list(_ path: String) -> [String]? {
    (try? FileManager.default.contentsOfDirectory(atPath: path))?.sorted {
      $0.utf8.lexicographicallyPrecedes($1.utf8)
    }
  }

  /// True when a path below a folder is still inside it after symbolic links are resolved.
  static func isInside(_ folder: String, _ path: String) -> Bool {
    guard let root = realPath(folder), let file = realPath(folder + "/" + path) else {
      return false
    }
    return file.hasPrefix(root == "/" ? root : root + "/")
  }

  static func realPath(_ path: String) -> String? {
    guard let found = realpath(path, nil) else { return nil }
    defer { free(found) }
    return String(cString: found)
  }

  static func isRegularFile(_ path: String) -> Bool {
    var status = stat()
    return stat(path, &status) == 0 && status.st_mode & S_IFMT == S_IFREG
  }

  static func isFolder(_ path: String) -> Bool {
    var isFolder = false
    return FileManager.default.fileExists(atPath: path, isDirectory: &isFolder) && isFolder
  }

  @discardableResult
  static func makeFolder(_ path: String, mode: mode_t = 0o700) -> Text? {
    if mkdir(path, mode) == 0 || errno == EEXIST { return nil }
    let problem = errno
    let above = path.split(separator: "/").dropLast().map { "/" + $0 }.joined()
    guard problem == ENOENT, path.hasPrefix("/"), !above.isEmpty else {
      return SystemError(problem).text
    }
    if let problem = makeFolder(above, mode: mode) { return problem }
    return mkdir(path, mode) == 0 || errno == EEXIST ? nil : SystemError().text
  }

  /// Creates a file and never overwrites one; returns the system's error on failure.
  static func put(_ path: String, _ bytes: [UInt8]) -> Text? {
    let file = open(path, O_WRONLY | O_CREAT | O_EXCL | O_NOFOLLOW | O_CLOEXEC, 0o644)
    guard file >= 0 else { return SystemError().text }
    defer { close(file) }
    return Output.writeAll(bytes, to: file) ? nil : SystemError().text
  }

  /// Writes a file atomically; returns the system's error on failure.
  static func writeWhole(_ path: String, _ text: String) -> Text? {
    do {
      let file = try AtomicFile(path)
      try file.write(text)
      try file.commit()
      return nil
    } catch {
      return error.reason
    }
  }

  /// Reads a file or a pipe that the user has named.
  static func bytes(_ path: String, limit: Int) throws -> [UInt8] {
    let file = open(path, O_RDONLY | O_CLOEXEC)
    guard file >= 0 else { throw AtomicFile.Failure(path: path) }
    defer { close(file) }
    var bytes: [UInt8] = []
    var buffer = [UInt8](repeating: 0, count: 1 << 16)
    while bytes.count <= limit {
      let count = Glibc.read(file, &buffer, buffer.count)
      if count == 0 { return bytes }
      guard count > 0 else { throw AtomicFile.Failure(path: path) }
      bytes += buffer[..<count]
    }
    throw Leave(path: path, Text("larger than \(limit >> 10) KiB", "超过 \(limit >> 10) KiB"))
  }

  /// Syncs a folder to disk: a file whose directory entry is lost is lost too.
  static func syncFolder(of path: String) {
    let parent = folder(of: path)
    let folder = open(parent.isEmpty ? "." : parent, O_RDONLY | O_DIRECTORY | O_CLOEXEC)
    guard folder >= 0 else { return }
    fsync(folder)
    close(folder)
  }

  static var homeFolder: String { ProcessInfo.processInfo.environment["HOME"] ?? "/tmp" }

  /// `$XDG_STATE_HOME/kubestep`, where progress and history live.
  static var stateFolder: String {
    let environment = ProcessInfo.processInfo.environment
    let state =
      environment["XDG_STATE_HOME"].flatMap { $0.hasPrefix("/") ? $0 : nil }
      ?? homeFolder + "/.local/state"
    return state + "/kubestep"
  }

  /// The running binary.
  package static var binaryPath: String {
    (try? FileManager.default.destinationOfSymbolicLink(atPath: "/proc/self/exe"))
      ?? CommandLine.arguments[0]
  }

  /// The path without its last name; empty where there is but one.
  static func folder(of path: String) -> String {
    guard let slash = path.lastIndex(of: "/") else { return "" }
    return slash == path.startIndex ? "/" : String(path[..<slash])
  }

  /// The folder of the running binary.
  static var binaryFolder: String { folder(of: binaryPath) }
}
