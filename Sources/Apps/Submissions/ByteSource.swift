import Platform
import Tree

/// A stream of bytes from a file or a zip entry.
struct ByteSource {
  /// Returns the next part, which is empty at the end.
  let read: () throws(ReadError) -> Bytes

  /// Appends until the stream ends or `bytes` holds more than `limit`. Returns whether it ended.
  func append(to bytes: inout Bytes, limit: Int) throws(ReadError) -> Bool {
    while bytes.count <= limit {
      let part: Bytes = try read()
      if part.isEmpty { return true }
      bytes += part
    }
    return false
  }
}

extension ByteSource {
  init(_ file: FileDescriptor) {
    self.init { () throws(ReadError) in
      do throws(SystemError) { return try file.read() } catch { throw .system(error) }
    }
  }
}
