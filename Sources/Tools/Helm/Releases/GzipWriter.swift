/// Writes valid gzip files (RFC 1952) whose blocks are not compressed.
enum GzipWriter {
  private static let table: [UInt32] = (0..<256).map { (byte: UInt32) in
    (0..<8).reduce(byte) { sum, _ in sum & 1 == 1 ? 0xEDB8_8320 ^ (sum >> 1) : sum >> 1 }
  }

  static func stored(_ bytes: [UInt8]) -> [UInt8] {
    func littleEndian(_ number: Int, _ size: Int) -> [UInt8] {
      (0..<size).map { UInt8(truncatingIfNeeded: number >> (8 * $0)) }
    }
    var file: [UInt8] = [0x1F, 0x8B, 8, 0, 0, 0, 0, 0, 2, 0xFF]
    var rest: ArraySlice<UInt8> = bytes[...]
    repeat {
      let block: ArraySlice<UInt8> = rest.prefix(0xFFFF)
      rest = rest.dropFirst(block.count)
      file.append(rest.isEmpty ? 1 : 0)
      file += littleEndian(block.count, 2) + littleEndian(~block.count, 2)
      file += block
    } while !rest.isEmpty
    var sum: UInt32 = .max
    var index: Int = 0
    let table: [UInt32] = table
    while index < bytes.count {
      sum = table[Int((sum ^ UInt32(bytes[index])) & 0xFF)] ^ (sum >> 8)
      index += 1
    }
    return file + littleEndian(Int(~sum), 4) + littleEndian(bytes.count, 4)
  }
}
