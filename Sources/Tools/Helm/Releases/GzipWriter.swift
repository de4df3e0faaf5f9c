/// Writes valid gzip files (RFC 1952) whose blocks are not compressed.
enum GzipWriter {
  /// The CRC-32 lookup table.
  private static let table: [UInt32] = (0..<256).map { (byte: UInt32) in
    (0..<8).reduce(byte) { sum, _ in sum & 1 == 1 ? 0xEDB8_8320 ^ (sum >> 1) : sum >> 1 }
  }

  static func stored(_ bytes: [UInt8]) -> [UInt8] {
    func littleEndian(_ number: Int, _ size: Int) -> [UInt8] {
      (0..<size).map { UInt8(truncatingIfNeeded: number >> (8 * $0)) }
    }
    // The header: magic number, deflate, no flags, no time, maximum compression, unknown OS.
    var file: [UInt8] = [0x1F, 0x8B, 8, 0, 0, 0, 0, 0, 2, 0xFF]
    var rest: ArraySlice<UInt8> = bytes[...]
    repeat {
      let block: ArraySlice<UInt8> = rest.prefix(0xFFFF)
      rest = rest.dropFirst(block.count)
      // Each stored block has a final-block flag, its length and the length's complement.
      file.append(rest.isEmpty ? 1 : 0)
      file += littleEndian(block.count, 2) + littleEndian(~block.count, 2)
      file += block
    } while !rest.isEmpty
    var crc: UInt32 = .max
    var index: Int = 0
    let table: [UInt32] = table
    while index < bytes.count {
      crc = table[Int((crc ^ UInt32(bytes[index])) & 0xFF)] ^ (crc >> 8)
      index += 1
    }
    return file + littleEndian(Int(~crc), 4) + littleEndian(bytes.count, 4)
  }
}
