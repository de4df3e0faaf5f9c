internal import FoundationEssentials
internal import Glibc

/// Accepts a `String`, or a NUL-terminated `[CChar]` for a path that is not UTF-8.
package typealias CPath = UnsafePointer<CChar>

/// Operations on paths.
package enum FileSystem {
  /// The absolute path without symbolic links.
  package static func realPath(_ path: String) throws(SystemError) -> String {
    guard let found = realpath(path, nil) else { throw .last }
    defer { free(found) }
    return String(cString: found)
  }

  /// The names in a directory in byte order, without `.` and `..`.
  package static func entries(of path: CPath) throws(SystemError) -> [[UInt8]] {
    guard let directory = opendir(path) else { throw .last }
    defer { closedir(directory) }
    var names: [[UInt8]] = []
    while true {
      errno = 0
      guard let entry = readdir(directory) else { break }
      let name = withUnsafeBytes(of: &entry.pointee.d_name) { Array($0.prefix { $0 != 0 }) }
      let isDotOrDotDot: Bool = "..".utf8.starts(with: name)
      if !isDotOrDotDot { names.append(name) }
    }
    guard errno == 0 else { throw .last }
    return names.sorted { $0.lexicographicallyPrecedes($1) }
  }

  /// Like `entries`, with invalid UTF-8 replaced.
  package static func names(in path: String) throws(SystemError) -> [String] {
    try entries(of: path).map { String(decoding: $0, as: UTF8.self) }
  }

  /// Returns false if the path already exists.
  @discardableResult
  package static func makeDirectory(_ path: String, mode: UInt32, withParents: Bool = false)
    throws(SystemError) -> Bool
  {
    if mkdir(path, mode) == 0 { return true }
    let error: SystemError = .last
    if error == .fileExists { return false }
    guard error == .notFound, withParents, let slash = path.lastIndex(of: "/") else { throw error }
    try makeDirectory(String(path[..<slash]), mode: mode, withParents: true)
    return try makeDirectory(path, mode: mode)
  }

  package static var temporaryDirectory: String {
    CurrentProcess.environment["TMPDIR"].flatMap { $0.isEmpty ? nil : $0 } ?? "/tmp"
  }

  /// Creates a directory that only this user can enter.
  package static func makeTemporaryDirectory() throws(SystemError) -> String {
    var template = Array((temporaryDirectory + "/kubestep-XXXXXX").utf8CString)
    guard mkdtemp(&template) != nil else { throw .last }
    return String(decoding: template.dropLast().map(UInt8.init(bitPattern:)), as: UTF8.self)
  }

  /// Creates a file without a name, which disappears when it is closed.
  package static func makeTemporaryFile() throws(SystemError) -> FileDescriptor {
    var template = Array((temporaryDirectory + "/kubestep-XXXXXX").utf8CString)
    let file = try check(mkstemp(&template))
    unlink(template)
    _ = fcntl(file, F_SETFD, FD_CLOEXEC)
    return FileDescriptor(owning: file)
  }

  package static func makeSymbolicLink(_ path: String, to target: String) throws(SystemError) {
    try check(symlink(target, path))
  }

  package static func rename(_ path: String, to new: String) throws(SystemError) {
    try check(Glibc.rename(path, new))
  }

  package static func setPermissions(_ path: String, _ mode: UInt32) throws(SystemError) {
    try check(chmod(path, mode))
  }

  /// Throws unless this user may create files in the directory.
  package static func checkWritable(directory: String) throws(SystemError) {
    try check(access(directory, W_OK | X_OK))
  }

  package static func isExecutable(_ path: String) -> Bool { access(path, X_OK) == 0 }

  // Removal is cleanup, so these ignore errors.
  package static func removeFile(_ path: String) { unlink(path) }
  package static func removeEmptyDirectory(_ path: String) { rmdir(path) }
  package static func removeTree(_ path: String) {
    try? FileManager.default.removeItem(atPath: path)
  }
}
