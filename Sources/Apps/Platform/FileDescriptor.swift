internal import Glibc
internal import SystemPackage

/// An open file, pipe or socket. Unlike swift-system's, which it wraps, it is closed with its last reference, and no child process inherits it.
package final class FileDescriptor: Sendable {
  /// The flags of open(2). Without `writeOnly` or `readWrite`, the file is opened for reading.
  package struct Option: Sendable {
    package static let writeOnly = Self(access: .writeOnly)
    package static let readWrite = Self(access: .readWrite)
    package static let append = Self(flags: .append)
    package static let create = Self(flags: .create)
    package static let exclusive = Self(flags: .exclusiveCreate)
    package static let truncate = Self(flags: .truncate)
    package static let directory = Self(flags: .directory)
    package static let noFollow = Self(flags: .noFollow)
    package static let nonBlocking = Self(flags: .nonBlocking)
    package static let noControllingTerminal = Self(flags: .init(rawValue: O_NOCTTY))

    var access: SystemPackage.FileDescriptor.AccessMode?
    var flags: SystemPackage.FileDescriptor.OpenOptions = []
  }

  package static let standardInput = FileDescriptor(owning: STDIN_FILENO)
  package static let standardOutput = FileDescriptor(owning: STDOUT_FILENO)
  package static let standardError = FileDescriptor(owning: STDERR_FILENO)

  private let file: SystemPackage.FileDescriptor

  /// The number, for C libraries.
  package var rawValue: Int32 { file.rawValue }

  init(owning rawValue: Int32) { file = SystemPackage.FileDescriptor(rawValue: rawValue) }

  deinit { try? file.close() }

  package static func open(_ path: CPath, _ options: [Option] = [], mode: UInt32 = 0o600)
    throws(SystemError) -> FileDescriptor
  {
    let file: SystemPackage.FileDescriptor = try SystemError.catching {
      try .open(
        path, options.compactMap(\.access).first ?? .readOnly,
        options: options.reduce(.closeOnExec) { $0.union($1.flags) },
        permissions: FilePermissions(rawValue: mode))
    }
    return FileDescriptor(owning: file.rawValue)
  }

  package static func pipe() throws(SystemError) -> (read: FileDescriptor, write: FileDescriptor) {
    let (read, write) = try SystemError.catching {
      try SystemPackage.FileDescriptor.pipe(options: .closeOnExec)
    }
    return (FileDescriptor(owning: read.rawValue), FileDescriptor(owning: write.rawValue))
  }

  /// Reads once, blocking if there is no data. The result is empty at the end of the input.
  package func read(upTo limit: Int = 1 << 16, retryOnInterrupt: Bool = true) throws(SystemError)
    -> [UInt8]
  {
    try SystemError.catching {
      try [UInt8](unsafeUninitializedCapacity: limit) { buffer, count in
        count = try file.read(
          into: UnsafeMutableRawBufferPointer(buffer), retryOnInterrupt: retryOnInterrupt)
      }
    }
  }

  /// Reads to the end of the input, or until the result is longer than `limit`.
  package func readAll(limit: Int = .max) throws(SystemError) -> [UInt8] {
    var bytes: [UInt8] = []
    while bytes.count <= limit, case let chunk = try read(), !chunk.isEmpty { bytes += chunk }
    return bytes
  }

  /// Writes every byte, through interruptions, short writes and a full pipe.
  package func write(_ bytes: [UInt8]) throws(SystemError) {
    var rest: ArraySlice<UInt8> = bytes[...]
    try SystemError.catching {
      while !rest.isEmpty {
        do {
          rest = rest.dropFirst(try rest.withUnsafeBytes { try file.write($0) })
        } catch Errno.wouldBlock {
          var ready = pollfd(fd: rawValue, events: Int16(POLLOUT), revents: 0)
          Glibc.poll(&ready, 1, 1_000)
        }
      }
    }
  }

  package func write(_ text: String) throws(SystemError) { try write(Array(text.utf8)) }

  /// Waits for data or the end of the input, and returns for each file whether it is readable. A
  /// signal ends the wait early. A negative timeout means no timeout.
  package static func poll(_ files: [FileDescriptor?], milliseconds: Int32) -> [Bool] {
    var ends = files.map { pollfd(fd: $0?.rawValue ?? -1, events: Int16(POLLIN), revents: 0) }
    Glibc.poll(&ends, nfds_t(ends.count), milliseconds)
    return ends.map { $0.revents != 0 }
  }

  @discardableResult
  package func poll(milliseconds: Int32) -> Bool {
    Self.poll([self], milliseconds: milliseconds)[0]
  }

  package var isTerminal: Bool { isatty(rawValue) == 1 }

  package func status() throws(SystemError) -> FileStatus { try FileStatus { fstat(rawValue, $0) } }
  package func seek(to offset: Int) throws(SystemError) {
    _ = try SystemError.catching { try file.seek(offset: Int64(offset), from: .start) }
  }
  package func truncate(to size: Int) throws(SystemError) {
    try SystemError.catching { try file.resize(to: Int64(size)) }
  }
  package func sync() throws(SystemError) { try check(fsync(rawValue)) }
  package func syncData() throws(SystemError) { try check(fdatasync(rawValue)) }

  /// Takes an exclusive flock(2) lock; false if that fails, as when another process holds it.
  package func lock(waiting: Bool = false) -> Bool {
    flock(rawValue, LOCK_EX | (waiting ? 0 : LOCK_NB)) == 0
  }

  /// Sets the mode to 600, unless the file system has no modes.
  package func makePrivate() { fchmod(rawValue, 0o600) }

  package func unlock() { flock(rawValue, LOCK_UN) }
}
