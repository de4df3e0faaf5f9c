import Glibc
import Resources
import Terminal

/// A file that is written piece by piece and replaces its path only when it is complete.
final class AtomicFile {
  /// A failed system call on a path.
  struct Failure: Error {
    let path: String
    let reason: Text = SystemError().text
  }

  private let path: String
  private let descriptor: Int32
  private var temporary: String?

  init(_ path: String, mode: mode_t = 0o600) throws(Failure) {
    var status = stat()
    // A device, a pipe or a link is written through, since replacing it would break it.
    let isSpecial = lstat(path, &status) == 0 && status.st_mode & S_IFMT != S_IFREG
    // /dev/stdout leads to what has been written already.
    let isStream = isSpecial && (path.hasPrefix("/dev/") || path.hasPrefix("/proc/"))
    let temporary = isSpecial ? nil : path + ".\(getpid()).new"
    let flags = O_WRONLY | O_CREAT | O_CLOEXEC | (isStream ? O_APPEND : O_TRUNC)
    let descriptor = open(temporary ?? path, flags, mode)
    guard descriptor >= 0 else { throw Failure(path: path) }
    self.path = path
    self.descriptor = descriptor
    self.temporary = temporary
  }

  deinit {
    close(descriptor)
    if let temporary { unlink(temporary) }
  }

  func write(_ text: String) throws(Failure) {
    guard Output.writeAll(text.utf8, to: descriptor) else { throw Failure(path: path) }
  }

  func commit() throws(Failure) {
    guard let temporary else { return }
    guard fsync(descriptor) == 0, rename(temporary, path) == 0 else { throw Failure(path: path) }
    self.temporary = nil
    Disk.syncFolder(of: path)
  }
}
