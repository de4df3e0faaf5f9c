import Platform

/// A stream of bytes from a file or a zip entry.
protocol ByteSource {
  /// Fills the start of `buffer` and returns the number of bytes, which is zero at the end.
  func read(into buffer: inout [UInt8]) throws(ReadError) -> Int
}

extension FileDescriptor: ByteSource {
  func read(into buffer: inout [UInt8]) throws(ReadError) -> Int {
    let bytes: [UInt8]
    do { bytes = try read(upTo: buffer.count) } catch { throw .system(error) }
    buffer.replaceSubrange(bytes.indices, with: bytes)
    return bytes.count
  }
}

extension ByteSource {
  /// Appends until the stream ends or `bytes` holds more than `limit`. Returns whether it ended.
  func append(to bytes: inout [UInt8], limit: Int) throws(ReadError) -> Bool {
    var buffer = [UInt8](repeating: 0, count: 32 << 10)
    while bytes.count <= limit {
      let count = try read(into: &buffer)
      if count == 0 { return true }
      bytes.append(contentsOf: buffer[..<count])
    }
    return false
  }
}
