import CMinizip

/// Inflates an entry of a zip, charging a budget and verifying its size and CRC.
final class ZipEntryStream: ByteSource {
  private let entry: ZipEntry
  private let archive: ZipArchive
  private let budget: ArchiveBudget
  /// The compressed bytes that have not been read from the zip.
  private var remaining: Range<Int>
  /// The bytes that have been read but that zlib has not consumed yet.
  private var input: ArraySlice<UInt8> = []
  /// zlib requires a fixed address.
  private let inflater: UnsafeMutablePointer<z_stream> = .allocate(capacity: 1)
  private var isFinished: Bool = false
  private var size: Int = 0
  private var checksum: UInt = 0

  init(entry: ZipEntry, archive: ZipArchive, budget: ArchiveBudget) throws(ReadError) {
    inflater.initialize(to: z_stream())
    self.entry = entry
    self.archive = archive
    self.budget = budget
    remaining = 0..<0
    if entry.isEncrypted { throw .encrypted }
    // Method 0 is "stored", without compression.
    guard entry.method == 0 || entry.method == Z_DEFLATED else {
      throw .unsupportedCompression(method: entry.method)
    }
    remaining = try archive.range(of: entry)
    let status: Int32 = inflateInit2_(
      inflater, -MAX_WBITS, ZLIB_VERSION, Int32(MemoryLayout<z_stream>.size))
    guard status == Z_OK else { throw .corruptEntry }
  }

  deinit {
    inflateEnd(inflater)
    inflater.deallocate()
  }

  func read(into buffer: inout [UInt8]) throws(ReadError) -> Int {
    var count: Int = 0
    while count == 0, !isFinished {
      if input.isEmpty {
        input = try archive.bytes(
          at: remaining.lowerBound, count: min(remaining.count, buffer.count))[...]
        remaining = remaining.dropFirst(input.count)
      }
      let available: Int = input.count
      count =
        entry.method == 0 || entry.compressedSize == 0
        ? copy(into: &buffer) : try decompress(into: &buffer)
      // Charge for the consumed input too, because input that inflates to nothing still takes time.
      try budget.charge(bytes: max(count, available - input.count))
    }
    size += count
    checksum = crc32(checksum, buffer, UInt32(count))
    guard size <= entry.size, count > 0 || size == entry.size else { throw .corruptEntry }
    guard count > 0 || checksum == entry.checksum else { throw .checksumMismatch }
    return count
  }

  private func copy(into buffer: inout [UInt8]) -> Int {
    defer { input = [] }
    buffer.replaceSubrange(0..<input.count, with: input)
    isFinished = input.isEmpty
    return input.count
  }

  private func decompress(into buffer: inout [UInt8]) throws(ReadError) -> Int {
    let status: Int32 = input.withUnsafeBufferPointer { source in
      buffer.withUnsafeMutableBufferPointer { target in
        inflater.pointee.next_in = UnsafeMutablePointer(mutating: source.baseAddress)
        inflater.pointee.avail_in = UInt32(source.count)
        inflater.pointee.next_out = target.baseAddress
        inflater.pointee.avail_out = UInt32(target.count)
        return inflate(inflater, Z_NO_FLUSH)
      }
    }
    guard status == Z_OK || status == Z_STREAM_END else { throw .corruptEntry }
    isFinished = status == Z_STREAM_END
    input = input.suffix(Int(inflater.pointee.avail_in))
    return buffer.count - Int(inflater.pointee.avail_out)
  }
}
