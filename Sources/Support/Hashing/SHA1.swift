internal import CDigests

/// SHA-1 (FIPS 180-4).
package enum SHA1 {
  package static func bytes(of input: [UInt8]) -> [UInt8] {
    var context = SHA1_CTX()
    var digest = [UInt8](repeating: 0, count: Int(SHA1_DIGEST_LENGTH))
    SHA1Init(&context)
    SHA1Update(&context, input, input.count)
    SHA1Final(&digest, &context)
    return digest
  }
}
