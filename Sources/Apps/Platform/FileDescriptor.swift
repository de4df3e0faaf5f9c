internal import Glibc

/// An open file, pipe or socket. It is closed with its last reference, and no child process inherits it.
package final class FileDescriptor: Sendable {
  /// The flags of open(2). Without `writeOnly` or `readWrite`, the file is opened for reading.
  package struct Option: Sendable {
    package static let writeOnly = Self(flag: O_WRONLY)
    package static let readWrite = Self(flag: O_RDWR)
    package static let append = Self(flag: O_APPEND)
    package static let create = Self(flag: O_CREAT)
    package static let exclusive = Self(flag: O_EXCL)
    package static let truncate = Self(flag: O_TRUNC)
    package static let directory = Self(flag: O_DIRECTORY)
    package static let noFollow = Self(flag: O_NOFOLLOW)
    package static let nonBlocking = Self(flag: O_NONBLOCK)
    package static let noControllingTerminal = Self(flag: O_NOCTTY)

    let flag: Int32
  }

  package static let standardInput = FileDescriptor(owning: STDIN_FILENO)
  package static let standardOutput = FileDescriptor(owning: STDOUT_FILENO)
  package static let standardError = FileDescriptor(owning: STDERR_FILENO)

  /// The number, for C libraries.
  package let rawValue: Int32

  init(owning rawValue: Int32) { self.rawValue = rawValue }

  deinit { close(rawValue) }

  package static func open(_ path: CPath, _ options: [Option] = [], mode: UInt32 = 0o600)
    throws(SystemError) -> FileDescriptor
  {
    FileDescriptor(
      owning: try check(Glibc.open(path, options.reduce(O_CLOEXEC) { $0 | $1.flag }, mode)))
  }

  package static func pipe() throws(SystemError) -> (read: FileDescriptor, write: FileDescriptor) {
    var ends: [Int32] = [0, 0]
    try check(Glibc.pipe(&ends))
    for end in ends { _ = fcntl(end, F_SETFD, FD_CLOEXEC) }
    return (FileDescriptor(owning: ends[0]), FileDescriptor(owning: ends[1]))
  }

  /// Reads once, blocking if there is no data. The result is empty at the end of the input.
  package func read(upTo limit: Int = 1 << 16, retryOnInterrupt: Bool = true) throws(SystemError)
    -> [UInt8]
  {
    var result: Int = 0
    let bytes = [UInt8](unsafeUninitializedCapacity: limit) { buffer, count in
      repeat {
        result = Glibc.read(rawValue, buffer.baseAddress, limit)
      } while result < 0 && errno == EINTR && retryOnInterrupt
      count = max(result, 0)
    }
    try check(result)
    return bytes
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
    while !rest.isEmpty {
      let count = rest.withUnsafeBytes { Glibc.write(rawValue, $0.baseAddress, $0.count) }
      if count >= 0 {
        rest = rest.dropFirst(count)
      } else if errno == EAGAIN {
        var ready = pollfd(fd: rawValue, events: Int16(POLLOUT), revents: 0)
        Glibc.poll(&ready, 1, 1_000)
      } else if errno != EINTR {
        throw .last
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
    try check(lseek(rawValue, offset, SEEK_SET))
  }
  package func truncate(to size: Int) throws(SystemError) { try check(ftruncate(rawValue, size)) }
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
