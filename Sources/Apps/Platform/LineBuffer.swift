internal import SystemPackage

/// Splits the bytes of a file descriptor into lines, one `read` at a time, for use with `poll`.
package struct LineBuffer {
  package let file: FileDescriptor
  /// The error that ended the input, if any.
  package private(set) var error: SystemError?
  /// Bytes beyond this length are dropped from a line.
  private let limit: Int
  private var partial: [UInt8] = []
  private var lines: ArraySlice<[UInt8]> = []

  package init(_ file: FileDescriptor, limit: Int = .max) {
    self.file = file
    self.limit = limit
  }

  /// Reads once, blocking until there is data or a signal; false at the end of the input.
  package mutating func fill() -> Bool {
    var bytes: [UInt8] = []
    do { bytes = try file.read(retryOnInterrupt: false) } catch {
      if error.code == .wouldBlock { file.poll(milliseconds: 1_000) }
      if error.code == .wouldBlock || error.code == .interrupted { return true }
      self.error = error
    }
    for (number, part) in bytes.split(separator: 10, omittingEmptySubsequences: false).enumerated()
    {
      if number > 0 { endLine() }
      partial += part.prefix(limit - partial.count)
    }
    if bytes.isEmpty, !partial.isEmpty { endLine() }
    return !bytes.isEmpty
  }

  /// The next complete line that has been read.
  package mutating func next() -> [UInt8]? {
    defer { if lines.isEmpty { lines = [] } }
    return lines.popFirst()
  }

  /// The next line, waiting for it if necessary; nil at the end of the input.
  package mutating func wait() -> [UInt8]? {
    while lines.isEmpty, fill() {}
    return next()
  }

  private mutating func endLine() {
    lines.append(partial)
    partial = []
  }
}
