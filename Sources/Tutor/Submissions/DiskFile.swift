import Glibc

/// An open file or pipe.
final class DiskFile: ByteSource {
  private let descriptor: Int32

  init(path: DiskPath, blocking: Bool) throws(ReadError) {
    let opened = open(path.cString, O_RDONLY | O_CLOEXEC | O_NOCTTY | (blocking ? 0 : O_NONBLOCK))
    guard opened >= 0 else { throw .system(errno) }
    descriptor = opened
  }

  deinit { close(descriptor) }

  func read(into buffer: inout [UInt8]) throws(ReadError) -> Int {
    while true {
      let count = Glibc.read(descriptor, &buffer, buffer.count)
      if count >= 0 { return count }
      if errno != EINTR { throw .system(errno) }
    }
  }
}
