/// The Internet checksum (RFC 1071).
public enum Checksum {
  /// Adds the big-endian 16-bit words in `range` to `start`. `fold` then adds in the carries.
  @inlinable public static func sum(
    _ bytes: [UInt8], _ range: Range<Int>, start: UInt64 = 0
  ) -> UInt64 {
    bytes.withUnsafeBufferPointer { buffer in
      var total = start
      var offset = range.lowerBound
      let end = range.upperBound
      while offset + 1 < end {
        total &+= UInt64(buffer[offset]) << 8 | UInt64(buffer[offset + 1])
        offset += 2
      }
      if offset < end { total &+= UInt64(buffer[offset]) << 8 }
      return total
    }
  }

  @inlinable public static func fold(_ total: UInt64) -> UInt16 {
    var total = total
    while total >> 16 != 0 { total = (total & 0xFFFF) + (total >> 16) }
    return UInt16(truncatingIfNeeded: total)
  }

  /// Computes the checksum of `range`, in which the checksum field must be zero.
  @inlinable public static func of(
    _ bytes: [UInt8], _ range: Range<Int>, start: UInt64 = 0
  ) -> UInt16 {
    ~fold(sum(bytes, range, start: start))
  }

  /// Verifies a range that includes its checksum field.
  @inlinable public static func isValid(
    _ bytes: [UInt8], _ range: Range<Int>, start: UInt64 = 0
  ) -> Bool {
    fold(sum(bytes, range, start: start)) == 0xFFFF
  }

  /// The sum of the UDP or TCP pseudo-header (RFC 768, RFC 9293). `kind` is the IP protocol number.
  @inlinable public static func pseudoHeader(
    _ source: IPv4Address, _ destination: IPv4Address, _ kind: UInt8, length: Int
  ) -> UInt64 {
    UInt64(source.bits >> 16) + UInt64(source.bits & 0xFFFF) + UInt64(destination.bits >> 16)
      + UInt64(destination.bits & 0xFFFF) + UInt64(kind) + UInt64(length)
  }
}
