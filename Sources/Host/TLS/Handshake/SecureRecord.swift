import Hashing

/// A TLS record (RFC 8446, section 5). The first four constants are content types.
package struct SecureRecord: Hashable, Sendable {
  static let changeCipher: UInt8 = 20
  static let alert: UInt8 = 21
  static let handshake: UInt8 = 22
  static let data: UInt8 = 23
  /// The maximum plaintext length of a record, in bytes.
  static let largest = 16_384

  let kind: UInt8
  let content: [UInt8]

  /// Encodes a record. `version` is the minor number of the legacy record version, which exists for
  /// old middleboxes.
  static func bytes(_ kind: UInt8, _ content: [UInt8], version: UInt8 = 3) -> [UInt8] {
    [kind, 3, version] + content.sized(2)
  }

  /// Parses the complete records at the start of `bytes`, and returns their total length. Returns
  /// nil if the bytes are not TLS.
  static func read(_ bytes: [UInt8]) -> (records: [SecureRecord], length: Int)? {
    var records: [SecureRecord] = []
    var offset: Int = 0
    while offset < bytes.count {
      guard (20...23).contains(bytes[offset]), offset + 1 >= bytes.count || bytes[offset + 1] == 3
      else { return nil }
      guard offset + 5 <= bytes.count else { break }
      let end = offset + 5 + Int(bytes[offset + 3]) << 8 + Int(bytes[offset + 4])
      guard end <= bytes.count else { break }
      records.append(SecureRecord(kind: bytes[offset], content: Array(bytes[(offset + 5)..<end])))
      offset = end
    }
    return (records, offset)
  }

  /// True if the bytes start a TLS handshake.
  package static func begins(_ bytes: [UInt8]) -> Bool {
    bytes.count >= 2 && bytes[0] == handshake && bytes[1] == 3
  }
}

extension [UInt8] {
  /// Prefixes the bytes with their length, as a big-endian integer of `width` bytes.
  func sized(_ width: Int) -> [UInt8] {
    (0..<width).map { UInt8(truncatingIfNeeded: count >> (8 * (width - 1 - $0))) } + self
  }
}

/// A cursor that reads big-endian integers and length-prefixed byte strings.
struct ByteReader {
  private var rest: ArraySlice<UInt8>

  init(_ bytes: some Collection<UInt8>) { rest = Array(bytes)[...] }

  mutating func bytes(_ count: Int) -> [UInt8]? {
    guard count <= rest.count else { return nil }
    defer { rest = rest.dropFirst(count) }
    return Array(rest.prefix(count))
  }

  mutating func number(_ width: Int) -> Int? {
    bytes(width).map { $0.reduce(0) { $0 << 8 | Int($1) } }
  }

  /// Reads a byte string whose length prefix has `width` bytes.
  mutating func sized(_ width: Int) -> [UInt8]? {
    number(width).flatMap { bytes($0) }
  }
}

/// Seeded pseudorandom bytes (SplitMix64), which are good enough for simulated keys.
struct ByteStream {
  private var state: UInt64

  init(_ seed: UInt64) { state = seed }

  private mutating func next() -> UInt64 {
    state &+= 0x9E37_79B9_7F4A_7C15
    var word = (state ^ (state >> 30)) &* 0xBF58_476D_1CE4_E5B9
    word = (word ^ (word >> 27)) &* 0x94D0_49BB_1331_11EB
    return word ^ (word >> 31)
  }

  mutating func bytes(_ count: Int) -> [UInt8] {
    var bytes: [UInt8] = []
    bytes.reserveCapacity(count + 7)
    while bytes.count < count {
      let word = next()
      for offset: UInt64 in 0..<8 { bytes.append(UInt8(truncatingIfNeeded: word >> (8 * offset))) }
    }
    return Array(bytes.prefix(count))
  }

  /// Derives a seed from bytes (FNV-1a).
  static func seed(_ bytes: [UInt8]) -> UInt64 {
    FNV.hash64(bytes)
  }
}
