import Glibc

/// Splits the bytes of a file descriptor into lines, one `read` at a time, for use with `poll`.
struct LineBuffer {
  let descriptor: Int32
  /// Bytes beyond this length are dropped from a line.
  private let limit: Int
  private var partial: [UInt8] = []
  private var lines: ArraySlice<[UInt8]> = []

  init(_ descriptor: Int32, limit: Int = .max) {
    self.descriptor = descriptor
    self.limit = limit
  }

  /// Reads once, blocking if there is no data; false at the end of the input.
  mutating func fill() -> Bool {
    withUnsafeTemporaryAllocation(of: UInt8.self, capacity: 1 << 16) { buffer in
      let count = read(descriptor, buffer.baseAddress, buffer.count)
      if count < 0, errno == EINTR || errno == EAGAIN { return true }
      guard count > 0, var start = buffer.baseAddress else {
        if !partial.isEmpty { endLine() }
        return false
      }
      let end = start + count
      while start < end {
        let newline = memchr(start, 10, end - start)?.assumingMemoryBound(to: UInt8.self)
        let length = min((newline ?? end) - start, limit - partial.count)
        partial.append(contentsOf: UnsafeBufferPointer(start: start, count: length))
        guard let newline else { break }
        endLine()
        start = newline + 1
      }
      return true
    }
  }

  /// The next complete line that has been read.
  mutating func next() -> [UInt8]? {
    defer { if lines.isEmpty { lines = [] } }
    return lines.popFirst()
  }

  /// The next line, waiting for it if necessary; nil at the end of the input.
  mutating func wait() -> [UInt8]? {
    while lines.isEmpty, fill() {}
    return next()
  }

  private mutating func endLine() {
    lines.append(partial)
    partial = []
  }
}
