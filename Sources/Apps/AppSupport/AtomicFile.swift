import Platform

/// A file that is written piece by piece and replaces its path only when it is complete.
package final class AtomicFile {
  private let path: String
  private let file: FileDescriptor
  /// The file that `commit` renames to `path`. Nil after that, or if `path` is written directly.
  private var temporary: String?

  package init(_ path: String, mode: UInt32 = 0o600) throws(SystemError) {
    // A device, a pipe or a link is written through, since replacing it would break it.
    let isSpecial = (try? FileStatus(of: path, followingLinks: false))?.isRegular == false
    // /dev/stdout may refer to a file that already has output, which must not be truncated.
    let isStream = isSpecial && (path.hasPrefix("/dev/") || path.hasPrefix("/proc/"))
    let temporary = isSpecial ? nil : path + ".\(CurrentProcess.id).new"
    let options: [FileDescriptor.Option] = [.writeOnly, .create, isStream ? .append : .truncate]
    file = try .open(temporary ?? path, options, mode: mode)
    self.path = path
    self.temporary = temporary
  }

  deinit { if let temporary { FileSystem.removeFile(temporary) } }

  /// Atomically replaces a file's contents.
  package static func write(_ text: String, to path: String, mode: UInt32 = 0o600)
    throws(SystemError)
  {
    try write(Array(text.utf8), to: path, mode: mode)
  }

  package static func write(_ bytes: [UInt8], to path: String, mode: UInt32 = 0o600)
    throws(SystemError)
  {
    let file = try AtomicFile(path, mode: mode)
    try file.write(bytes)
    try file.commit()
  }

  func write(_ text: String) throws(SystemError) { try file.write(text) }

  package func write(_ bytes: [UInt8]) throws(SystemError) { try file.write(bytes) }

  package func commit() throws(SystemError) {
    guard let temporary else { return }
    try file.sync()
    try FileSystem.rename(temporary, to: path)
    self.temporary = nil
    Disk.syncFolder(of: path)
  }
}
