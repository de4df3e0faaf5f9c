/// MD5 (RFC 1321).
package enum MD5 {
  private static let shifts: [UInt32] = [7, 12, 17, 22, 5, 9, 14, 20, 4, 11, 16, 23, 6, 10, 15, 21]
  /// The round constants: the first 32 fractional bits of abs(sin(i)) for i from 1 to 64.
  private static let sines: [UInt32] = [
    0xd76a_a478, 0xe8c7_b756, 0x2420_70db, 0xc1bd_ceee, 0xf57c_0faf, 0x4787_c62a, 0xa830_4613,
    0xfd46_9501, 0x6980_98d8, 0x8b44_f7af, 0xffff_5bb1, 0x895c_d7be, 0x6b90_1122, 0xfd98_7193,
    0xa679_438e, 0x49b4_0821, 0xf61e_2562, 0xc040_b340, 0x265e_5a51, 0xe9b6_c7aa, 0xd62f_105d,
    0x0244_1453, 0xd8a1_e681, 0xe7d3_fbc8, 0x21e1_cde6, 0xc337_07d6, 0xf4d5_0d87, 0x455a_14ed,
    0xa9e3_e905, 0xfcef_a3f8, 0x676f_02d9, 0x8d2a_4c8a, 0xfffa_3942, 0x8771_f681, 0x6d9d_6122,
    0xfde5_380c, 0xa4be_ea44, 0x4bde_cfa9, 0xf6bb_4b60, 0xbebf_bc70, 0x289b_7ec6, 0xeaa1_27fa,
    0xd4ef_3085, 0x0488_1d05, 0xd9d4_d039, 0xe6db_99e5, 0x1fa2_7cf8, 0xc4ac_5665, 0xf429_2244,
    0x432a_ff97, 0xab94_23a7, 0xfc93_a039, 0x655b_59c3, 0x8f0c_cc92, 0xffef_f47d, 0x8584_5dd1,
    0x6fa8_7e4f, 0xfe2c_e6e0, 0xa301_4314, 0x4e08_11a1, 0xf753_7e82, 0xbd3a_f235, 0x2ad7_d2bb,
    0xeb86_d391,
  ]

  package static func hash(_ message: [UInt8]) -> [UInt8] {
    var bytes = message + [0x80]
    while bytes.count % 64 != 56 { bytes.append(0) }
    let length = UInt64(message.count) * 8
    for index in 0..<8 { bytes.append(UInt8(truncatingIfNeeded: length >> UInt64(8 * index))) }
    var state: [UInt32] = [0x6745_2301, 0xefcd_ab89, 0x98ba_dcfe, 0x1032_5476]
    for start in stride(from: 0, to: bytes.count, by: 64) {
      let words = (0..<16).map { word in
        (0..<4).reduce(UInt32(0)) { $0 | UInt32(bytes[start + 4 * word + $1]) << UInt32(8 * $1) }
      }
      var a = state[0]
      var b = state[1]
      var c = state[2]
      var d = state[3]
      for step in 0..<64 {
        let (mixed, word): (UInt32, Int) =
          switch step / 16 {
          case 0: ((b & c) | (~b & d), step)
          case 1: ((d & b) | (~d & c), (5 * step + 1) % 16)
          case 2: (b ^ c ^ d, (3 * step + 5) % 16)
          default: (c ^ (b | ~d), 7 * step % 16)
          }
        let sum = a &+ mixed &+ sines[step] &+ words[word]
        let shift = shifts[step / 16 * 4 + step % 4]
        a = d
        d = c
        c = b
        b &+= sum << shift | sum >> (32 - shift)
      }
      state = [state[0] &+ a, state[1] &+ b, state[2] &+ c, state[3] &+ d]
    }
    return state.flatMap { word in
      (0..<4).map { UInt8(truncatingIfNeeded: word >> UInt32(8 * $0)) }
    }
  }

  /// Hashes a password as Apache and glibc do (`crypt-md5`), with 1,000 rounds.
  public static func crypt(_ password: String, salt: String, magic: String) -> String {
    let passwordBytes = Array(password.utf8)
    let saltBytes = Array(salt.utf8.prefix(8))
    let inner = hash(passwordBytes + saltBytes + passwordBytes)
    var text = passwordBytes + Array(magic.utf8) + saltBytes
    for start in stride(from: 0, to: passwordBytes.count, by: 16) {
      text += inner.prefix(min(16, passwordBytes.count - start))
    }
    var rest = passwordBytes.count
    while rest > 0 {
      text.append(rest & 1 == 1 ? 0 : passwordBytes[0])
      rest >>= 1
    }
    var result = hash(text)
    for round in 0..<1000 {
      var next = round & 1 == 1 ? passwordBytes : result
      if round % 3 != 0 { next += saltBytes }
      if round % 7 != 0 { next += passwordBytes }
      next += round & 1 == 1 ? result : passwordBytes
      result = hash(next)
    }
    let letters = Array("./0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz".utf8)
    var encoded: [UInt8] = []
    func write(_ value: UInt32, _ count: Int) {
      for index in 0..<count { encoded.append(letters[Int(value >> UInt32(6 * index) & 63)]) }
    }
    for (a, b, c) in [(0, 6, 12), (1, 7, 13), (2, 8, 14), (3, 9, 15), (4, 10, 5)] {
      write(UInt32(result[a]) << 16 | UInt32(result[b]) << 8 | UInt32(result[c]), 4)
    }
    write(UInt32(result[11]), 2)
    return magic + String(decoding: saltBytes, as: UTF8.self) + "$"
      + String(decoding: encoded, as: UTF8.self)
  }
}
