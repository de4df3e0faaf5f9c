/// MurmurHash2, with which `split_clients` assigns requests to buckets (`ngx_murmurhash.c`).
enum MurmurHash {
  static func of(_ bytes: [UInt8]) -> UInt32 {
    let factor: UInt32 = 0x5BD1_E995
    var hash = UInt32(truncatingIfNeeded: bytes.count)
    var position = 0
    while bytes.count - position >= 4 {
      var word: UInt32 = 0
      for offset in 0..<4 { word |= UInt32(bytes[position + offset]) << UInt32(8 * offset) }
      word = word &* factor
      word ^= word >> 24
      hash = hash &* factor ^ (word &* factor)
      position += 4
    }
    if position < bytes.count {
      for offset in 0..<(bytes.count - position) {
        hash ^= UInt32(bytes[position + offset]) << UInt32(8 * offset)
      }
      hash = hash &* factor
    }
    hash ^= hash >> 13
    hash = hash &* factor
    return hash ^ hash >> 15
  }
}
