internal import Glibc

/// The result of stat(2).
package struct FileStatus {
  /// Identifies a file regardless of the link through which it was reached.
  package struct Identity: Hashable {
    let device: UInt
    let inode: UInt
  }

  package let identity: Identity
  package let size: Int
  /// Seconds of Unix time.
  package let modified: Int
  /// A version string that changes with every write to the file. It uses the status change time,
  /// which a program cannot set back as it can `modified`.
  package var stamp: String {
    "\(identity.inode)-\(size)-\(changed.seconds).\(changed.nanoseconds)"
  }
  private let changed: (seconds: Int, nanoseconds: Int)
  private let mode: UInt32

  package var permissions: UInt32 { mode & 0o777 }
  package var isRegular: Bool { mode & S_IFMT == S_IFREG }
  package var isDirectory: Bool { mode & S_IFMT == S_IFDIR }
  package var isSocket: Bool { mode & S_IFMT == S_IFSOCK }
  package var isSymbolicLink: Bool { mode & S_IFMT == S_IFLNK }

  package init(of path: CPath, followingLinks: Bool = true) throws(SystemError) {
    try self.init { followingLinks ? stat(path, $0) : lstat(path, $0) }
  }

  init(_ call: (UnsafeMutablePointer<stat>) -> Int32) throws(SystemError) {
    var status = stat()
    try check(call(&status))
    identity = Identity(device: status.st_dev, inode: status.st_ino)
    changed = (status.st_ctim.tv_sec, status.st_ctim.tv_nsec)
    size = status.st_size
    modified = status.st_mtim.tv_sec
    mode = status.st_mode
  }
}
