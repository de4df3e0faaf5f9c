internal import CZlib
import Tree

/// Writes gzip files (RFC 1952). It does not compress with zlib, whose output differs between builds.
package struct GzipWriter {
  /// The header: magic number, deflate, no flags, no time, maximum compression, unknown OS.
  private var file: Bytes = [0x1F, 0x8B, 8, 0, 0, 0, 0, 0, 2, 0xFF]
  private var bitCount: Int = 0

  /// One block with the fixed Huffman codes (RFC 1951, 3.2.6), and greedy matches.
  package static func compressed(_ bytes: Bytes) -> Bytes {
    var writer = GzipWriter()
    writer.put(0b011, bits: 3)
    // The latest position of each sequence of four bytes, by its hash.
    var latest = [Int](repeating: -1, count: 1 << 15)
    var index: Int = 0
    while index < bytes.count {
      let word: UInt32 = bytes[index...].prefix(4).reduce(0) { $0 << 8 | UInt32($1) }
      let hash = Int((word &* 2_654_435_761) >> 17)
      let earlier: Int = latest[hash]
      latest[hash] = index
      let longest: Int =
        earlier >= 0 && index - earlier <= 1 << 15 ? min(257, bytes.count - index) : 0
      var length: Int = 0
      while length < longest, bytes[earlier + length] == bytes[index + length] { length += 1 }
      if length < 4 {
        writer.put(symbol: Int(bytes[index]))
        index += 1
      } else {
        writer.put(length: length, distance: index - earlier)
        index += length
      }
    }
    writer.put(symbol: 256)
    writer.bitCount = 0
    writer.put(Int(crc32_z(0, bytes, bytes.count)), bits: 32)
    writer.put(bytes.count, bits: 32)
    return writer.file
  }

  /// A code of a length or a distance stands for a range, and extra bits select within it (3.2.5).
  private mutating func put(length: Int, distance: Int) {
    let lengthBits: Int = max(0, Int.bitWidth - (length - 3).leadingZeroBitCount - 3)
    put(symbol: 257 + 4 * lengthBits + (length - 3) >> lengthBits)
    put(length - 3, bits: lengthBits)
    let distanceBits: Int = max(0, Int.bitWidth - (distance - 1).leadingZeroBitCount - 2)
    put(code: 2 * distanceBits + (distance - 1) >> distanceBits, bits: 5)
    put(distance - 1, bits: distanceBits)
  }

  private mutating func put(symbol: Int) {
    switch symbol {
    case ..<144: put(code: 0x30 + symbol, bits: 8)
    case ..<256: put(code: 0x190 + symbol - 144, bits: 9)
    case ..<280: put(code: symbol - 256, bits: 7)
    default: put(code: 0xC0 + symbol - 280, bits: 8)
    }
  }

  /// A Huffman code starts with its highest bit.
  private mutating func put(code: Int, bits: Int) {
    for bit in (0..<bits).reversed() { put(code >> bit, bits: 1) }
  }

  /// Any other number starts with its lowest bit.
  private mutating func put(_ number: Int, bits: Int) {
    for bit in 0..<bits {
      if bitCount % 8 == 0 { file.append(0) }
      file[file.count - 1] |= UInt8(number >> bit & 1) << UInt8(bitCount % 8)
      bitCount += 1
    }
  }
}
