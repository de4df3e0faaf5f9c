/// The hash by which `split_clients` deals out its shares (`ngx_murmurhash.c`, MurmurHash2).
enum MurmurHash {
  static func of(_ bytes: [UInt8]) -> UInt32 {
    let factor: UInt32 = 0x5BD1_E995
    var hash = UInt32(truncatingIfNeeded: bytes.count)
    var place = 0
    while bytes.count - place >= 4 {
      var word: UInt32 = 0
      for offset in 0..<4 { word |= UInt32(bytes[place + offset]) << UInt32(8 * offset) }
      word = word &* factor
      word ^= word >> 24
      hash = hash &* factor ^ (word &* factor)
      place += 4
    }
    if place < bytes.count {
      for offset in 0..<(bytes.count - place) {
        hash ^= UInt32(bytes[place + offset]) << UInt32(8 * offset)
      }
      hash = hash &* factor
    }
    hash ^= hash >> 13
    hash = hash &* factor
    return hash ^ hash >> 15
  }
}
