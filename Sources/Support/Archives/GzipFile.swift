internal import CZlib
import Messages
import Tree

/// Reads files in gzip format (RFC 1952).
package enum GzipFile {
  package enum Failure: Error {
    case notGzip, truncated, damaged, tooLarge
  }

  /// The most bytes that a file may expand to.
  package static let limit = Limit(mebibytes: 8, "in an unpacked gzip file", "（gzip 解压后）")

  private static let magic: Bytes = [0x1F, 0x8B, 8]
  /// Up to release 0.10.0, `gzip` and `helm package` only put this before the content. Saved files
  /// and transcripts still hold it.
  private static let storedMark: Bytes = [0x1F, 0xC2, 0x8B, 8]

  /// True if the file starts like a gzip file, whether or not it is intact.
  package static func matches(_ file: Bytes) -> Bool {
    file.starts(with: magic) || file.starts(with: storedMark)
  }

  /// The content of all members. Like gzip, it ignores what follows the last one.
  package static func unpacked(_ file: Bytes) throws(Failure) -> Bytes {
    if file.starts(with: storedMark) { return Bytes(file.dropFirst(storedMark.count)) }
    guard file.starts(with: magic) else { throw .notGzip }
    let stream: UnsafeMutablePointer<z_stream> = .allocate(capacity: 1)
    defer { stream.deallocate() }
    stream.initialize(to: z_stream())
    // Adding 16 selects the gzip header and checksum.
    inflateInit2_(stream, MAX_WBITS + 16, ZLIB_VERSION, Int32(MemoryLayout<z_stream>.size))
    defer { inflateEnd(stream) }
    var content: Bytes = []
    var buffer: Bytes = Bytes(repeating: 0, count: 64 << 10)
    var rest: ArraySlice<UInt8> = file[...]
    while content.count <= limit.count {
      let status: Int32 = inflateOnce(stream, rest, into: &buffer)
      rest = rest.suffix(Int(stream.pointee.avail_in))
      content += buffer.dropLast(Int(stream.pointee.avail_out))
      if status == Z_OK { continue }
      guard status == Z_STREAM_END else { throw status == Z_BUF_ERROR ? .truncated : .damaged }
      if !rest.starts(with: magic) { break }
      inflateReset(stream)
    }
    guard content.count <= limit.count else { throw .tooLarge }
    return content
  }

  private static func inflateOnce(
    _ stream: UnsafeMutablePointer<z_stream>, _ input: ArraySlice<UInt8>, into buffer: inout Bytes
  ) -> Int32 {
    input.withUnsafeBufferPointer { source in
      buffer.withUnsafeMutableBufferPointer { target in
        stream.pointee.next_in = UnsafeMutablePointer(mutating: source.baseAddress)
        stream.pointee.avail_in = UInt32(source.count)
        stream.pointee.next_out = target.baseAddress
        stream.pointee.avail_out = UInt32(target.count)
        return inflate(stream, Z_NO_FLUSH)
      }
    }
  }
}
