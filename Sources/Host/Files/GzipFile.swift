internal import CZlib
import Messages
import Tree

/// Files in gzip format (RFC 1952): real ones from the disk, and those that the simulated `gzip`
/// writes.
package enum GzipFile {
  /// The prefix that the simulated `gzip` adds to a file instead of compressing it.
  package static let mark: String = "\u{1F}\u{8B}\u{08}"

  /// The most bytes that a real file may expand to.
  package static let limit = Limit(mebibytes: 8, "in an unpacked gzip file", "（gzip 解压后）")

  /// True if the file starts like a real gzip file, whether or not it is intact.
  package static func isReal(_ text: String) -> Bool {
    String(text.unicodeScalars.prefix(3)).fileBytes.starts(with: [0x1F, 0x8B, 8])
  }

  /// The original content; nil if the file is not gzip, is damaged, or expands beyond `limit`.
  package static func unpacked(_ text: String) -> String? {
    if text.utf8.starts(with: mark.utf8) {
      return String(decoding: text.utf8.dropFirst(mark.utf8.count), as: UTF8.self)
    }
    guard isReal(text) else { return nil }
    let (output, isWhole) = inflated(text)
    return isWhole && output.count <= limit.count ? String(fileBytes: output) : nil
  }

  package static func exceedsLimit(_ text: String) -> Bool {
    isReal(text) && inflated(text).output.count > limit.count
  }

  /// Stops one byte after the limit.
  private static func inflated(_ text: String) -> (output: [UInt8], isWhole: Bool) {
    var input: [UInt8] = text.fileBytes
    var stream = z_stream()
    var status: Int32 = Z_OK
    let output = [UInt8](unsafeUninitializedCapacity: limit.count + 1) { buffer, count in
      input.withUnsafeMutableBufferPointer { bytes in
        stream.next_in = bytes.baseAddress
        stream.avail_in = UInt32(clamping: bytes.count)
        stream.next_out = buffer.baseAddress
        stream.avail_out = UInt32(limit.count + 1)
        withUnsafeMutablePointer(to: &stream) { stream in
          // Adding 16 selects the gzip header and checksum.
          inflateInit2_(stream, MAX_WBITS + 16, ZLIB_VERSION, Int32(MemoryLayout<z_stream>.size))
          status = inflate(stream, Z_FINISH)
          inflateEnd(stream)
        }
      }
      count = Int(stream.total_out)
    }
    return (output, status == Z_STREAM_END)
  }
}
