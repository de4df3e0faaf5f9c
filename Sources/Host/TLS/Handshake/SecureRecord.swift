/// A record of TLS (RFC 8446, section 5): what stands on the wire.
package struct SecureRecord: Hashable, Sendable {
  static let changeCipher: UInt8 = 20
  static let alert: UInt8 = 21
  static let handshake: UInt8 = 22
  static let data: UInt8 = 23
  /// The most that one record carries.
  static let largest = 16_384

  let kind: UInt8
  let content: [UInt8]

  /// `version` is the legacy record version, which old middleboxes know.
  static func bytes(_ kind: UInt8, _ content: [UInt8], version: UInt8 = 3) -> [UInt8] {
    [kind, 3, version] + content.sized(2)
  }

  /// The whole records that some bytes begin with, and how many bytes they take; nil where these are no TLS.
  static func read(_ bytes: [UInt8]) -> (records: [SecureRecord], length: Int)? {
    var records: [SecureRecord] = []
    var place: Int = 0
    while place < bytes.count {
      guard (20...23).contains(bytes[place]), place + 1 >= bytes.count || bytes[place + 1] == 3
      else { return nil }
      guard place + 5 <= bytes.count else { break }
      let end = place + 5 + Int(bytes[place + 3]) << 8 + Int(bytes[place + 4])
      guard end <= bytes.count else { break }
      records.append(SecureRecord(kind: bytes[place], content: Array(bytes[(place + 5)..<end])))
      place = end
    }
    return (records, place)
  }

  /// True for the first bytes of an encrypted connection.
  package static func begins(_ bytes: [UInt8]) -> Bool {
    bytes.count >= 2 && bytes[0] == handshake && bytes[1] == 3
  }
}

extension [UInt8] {
  /// The bytes behind their count, which takes so many bytes itself.
  func sized(_ digits: Int) -> [UInt8] {
    (0..<digits).map { UInt8(truncatingIfNeeded: count >> (8 * (digits - 1 - $0))) } + self
  }
}

/// Reads numbers and counted bytes one after the other.
struct ByteReader {
  private var rest: ArraySlice<UInt8>

  init(_ bytes: some Collection<UInt8>) { rest = Array(bytes)[...] }

  mutating func bytes(_ count: Int) -> [UInt8]? {
    guard count <= rest.count else { return nil }
    defer { rest = rest.dropFirst(count) }
    return Array(rest.prefix(count))
  }

  mutating func number(_ digits: Int) -> Int? {
    bytes(digits).map { $0.reduce(0) { $0 << 8 | Int($1) } }
  }

  /// Bytes behind their count.
  mutating func sized(_ digits: Int) -> [UInt8]? {
    number(digits).flatMap { bytes($0) }
  }
}

/// Numbers that look like chance and follow from a seed (splitmix64): keys in the model need no more.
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
      for place: UInt64 in 0..<8 { bytes.append(UInt8(truncatingIfNeeded: word >> (8 * place))) }
    }
    return Array(bytes.prefix(count))
  }

  /// A seed that follows from bytes (FNV-1a).
  static func seed(_ bytes: [UInt8]) -> UInt64 {
    bytes.reduce(0xCBF2_9CE4_8422_2325) { ($0 ^ UInt64($1)) &* 0x100_0000_01B3 }
  }
}
