internal import CDigests

/// SHA-256 and SHA-224 (FIPS 180-4).
public enum SHA256 {
  /// The hash in hexadecimal digits.
  public static func hex(of text: String) -> String {
    let digits = Array("0123456789abcdef".utf8)
    let hash = bytes(of: Array(text.utf8))
    return String(
      decoding: (0..<64).map { digits[Int(hash[$0 / 2] >> ($0 % 2 == 0 ? 4 : 0) & 15)] },
      as: UTF8.self)
  }

  /// The 32 bytes of the hash.
  public static func bytes(of input: [UInt8]) -> [UInt8] {
    var context = SHA2_CTX()
    SHA256Init(&context)
    return digest(input, &context)
  }

  /// The 28 bytes of SHA-224, which libmd lacks. It has another initial state, and omits the last
  /// word (section 6.3).
  public static func shortBytes(of input: [UInt8]) -> [UInt8] {
    var context = SHA2_CTX()
    SHA256Init(&context)
    context.state.st32 = (
      0xc105_9ed8, 0x367c_d507, 0x3070_dd17, 0xf70e_5939, 0xffc0_0b31, 0x6858_1511, 0x64f9_8fa7,
      0xbefa_4fa4
    )
    return digest(input, &context).dropLast(4)
  }

  private static func digest(_ input: [UInt8], _ context: inout SHA2_CTX) -> [UInt8] {
    var digest = [UInt8](repeating: 0, count: Int(SHA256_DIGEST_LENGTH))
    SHA256Update(&context, input, input.count)
    SHA256Final(&digest, &context)
    return digest
  }
}
