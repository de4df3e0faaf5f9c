internal import CDigests

/// MD5 (RFC 1321).
package enum MD5 {
  package static func hash(_ message: [UInt8]) -> [UInt8] {
    var context = MD5_CTX()
    var digest = [UInt8](repeating: 0, count: Int(MD5_DIGEST_LENGTH))
    MD5Init(&context)
    MD5Update(&context, message, message.count)
    MD5Final(&digest, &context)
    return digest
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
