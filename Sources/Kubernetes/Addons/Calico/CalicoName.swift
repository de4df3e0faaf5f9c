import Hashing
import Tree

/// Names that Calico makes of texts, as its own code hashes them.
package enum CalicoName {
  /// The host's end of a pod's cable: `cali` and the beginning of a SHA-1 (`VethNameForWorkload`).
  package static func device(of pod: String, in namespace: String) -> String {
    let digest = SHA1.bytes(of: Array("\(namespace).\(pod)".utf8))
    let digits = digest.map { byte in (byte < 16 ? "0" : "") + String(byte, radix: 16) }.joined()
    return "cali" + digits.prefix(11)
  }

  /// The name of a chain, whose end is hashed where it is too long (`GetLengthLimitedID`).
  static func chain(_ prefix: String, _ suffix: String) -> String {
    let limit = 28
    if prefix.utf8.count + suffix.utf8.count <= limit { return prefix + suffix }
    let hash = base64(SHA256.bytes(of: Array(suffix.utf8)))
    return prefix + "_" + hash.prefix(limit - 1 - prefix.utf8.count)
  }

  /// `s:` with a hash behind it (`MakeUniqueID`).
  static func unique(_ prefix: String, _ content: String) -> String {
    prefix + ":" + base64(SHA256.shortBytes(of: Array("\(prefix):\(content)".utf8)))
  }

  /// The name of an ipset for IPv4, as long as the kernel takes it.
  static func set(_ identifier: String) -> String { String(("cali40" + identifier).prefix(31)) }

  /// The marks in the comments of a chain's rules: each follows from all rules before it (`RuleHashes`).
  static func marks(of chain: String, _ rules: [String]) -> [String] {
    var hash = SHA256.shortBytes(of: Array(chain.utf8))
    return rules.map { rule in
      hash = SHA256.shortBytes(of: hash + Array(rule.utf8))
      return String(base64(hash).prefix(16))
    }
  }

  /// Base64 for URLs, without padding (RFC 4648, section 5).
  static func base64(_ bytes: [UInt8]) -> String {
    let letters = Array("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_".utf8)
    var text: [UInt8] = []
    for start in stride(from: 0, to: bytes.count, by: 3) {
      let group = bytes[start..<min(start + 3, bytes.count)]
      let word = (0..<3).reduce(UInt32(0)) { word, place in
        word << 8 | (place < group.count ? UInt32(group[group.startIndex + place]) : 0)
      }
      for place in 0...group.count {
        text.append(letters[Int(word >> UInt32(18 - 6 * place) & 63)])
      }
    }
    return String(decoding: text, as: UTF8.self)
  }
}
