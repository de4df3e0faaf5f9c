import Hashing
import Tree

/// The suffix of a kube-proxy chain name: 16 characters of a hash, because iptables allows only 28
/// in all (`portProtoHash` in pkg/proxy/iptables).
enum ChainIdentifier {
  static func of(_ text: String) -> String { SHA256.base32(of: text, digits: 20) }
}

extension SHA256 {
  private static let letters = Array("ABCDEFGHIJKLMNOPQRSTUVWXYZ234567".utf8)

  /// Encodes the first `digits` hexadecimal digits of a hash in base 32, without padding (RFC
  /// 4648).
  static func base32(of text: String, digits: Int) -> String {
    var bits = 0
    var count = 0
    var result: [UInt8] = []
    for digit in hex(of: text).utf8.prefix(digits) {
      // Converts the ASCII digit, `0`-`9` or `a`-`f`, to its four bits.
      bits = bits << 4 | Int(digit < 58 ? digit - 48 : digit - 87)
      count += 4
      guard count >= 5 else { continue }
      count -= 5
      result.append(letters[bits >> count & 31])
      bits &= 1 << count - 1
    }
    if count > 0 { result.append(letters[bits << (5 - count) & 31]) }
    return String(decoding: result, as: UTF8.self)
  }
}
