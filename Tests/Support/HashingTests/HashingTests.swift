import Hashing
import Testing

@Suite struct HashingTests {
  /// The expected prefixes come from Python's hashlib, for the letter a repeated.
  @Test(
    arguments: [
      (0, "d41d8cd98f00b204", "da39a3ee5e6b4b0d", "e3b0c44298fc1c14"),
      (31, "3b0845db57c200be", "65cf771ad2cc0b1e", "61c60b487d1a921e"),
      (32, "5eca9bd3eb07c006", "68f84a59a3ca2d0e", "3ba3f5f43b926026"),
      (55, "ef1772b6dff9a122", "c1c8bbdc22796e28", "9f4390f8d30c2dd9"),
      (56, "3b0c8ac703f828b0", "c2db330f6083854c", "b35439a4ac6f0948"),
      (64, "014842d480b57149", "0098ba824b5c1642", "ffe054fe7ae0cb6d"),
      (10000, "0d0c9c4db6953fee", "a080cbda64850abb", "27dd1f61b867b6a0"),
    ])
  func lengthsAroundThePadding(length: Int, md5: String, sha1: String, sha256: String) {
    let input = [UInt8](repeating: 97, count: length)
    let prefix = { (bytes: [UInt8]) in bytes.prefix(8).reduce(UInt64(0)) { $0 << 8 | UInt64($1) } }
    #expect(prefix(MD5.hash(input)) == UInt64(md5, radix: 16))
    #expect(prefix(SHA1.bytes(of: input)) == UInt64(sha1, radix: 16))
    #expect(prefix(SHA256.bytes(of: input)) == UInt64(sha256, radix: 16))
  }
}
