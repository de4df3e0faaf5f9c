/// A bitmap of the pod addresses in use on a node, by last octet.
struct AddressSet: Sendable {
  private var bits = SIMD4<UInt64>()

  /// Returns false if the address was already in use.
  mutating func insert(_ host: UInt32) -> Bool {
    let (word, bit) = Self.position(of: host)
    if bits[word] & bit != 0 { return false }
    bits[word] |= bit
    return true
  }

  mutating func remove(_ host: UInt32) {
    let (word, bit) = Self.position(of: host)
    bits[word] &= ~bit
  }

  private static func position(of host: UInt32) -> (word: Int, bit: UInt64) {
    precondition(host < 256)
    return (Int(host >> 6), 1 << UInt64(host & 63))
  }
}
