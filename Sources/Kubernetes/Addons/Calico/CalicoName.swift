import Hashing
import Tree

/// Computes the names of devices, chains and IP sets with the same hashes as Calico.
package enum CalicoName {
  /// The name of the host side of a pod's veth pair: `cali` and a SHA-1 prefix
  /// (`VethNameForWorkload`).
  package static func device(of pod: String, in namespace: String) -> String {
    let digest = SHA1.bytes(of: Array("\(namespace).\(pod)".utf8))
    let digits = digest.map { byte in (byte < 16 ? "0" : "") + String(byte, radix: 16) }.joined()
    return "cali" + digits.prefix(11)
  }

  /// A chain name within iptables' 28-character limit. A suffix that is too long is replaced by its
  /// hash (`GetLengthLimitedID`).
  static func chain(_ prefix: String, _ suffix: String) -> String {
    let limit = 28
    if prefix.utf8.count + suffix.utf8.count <= limit { return prefix + suffix }
    let hash = Base64.urlEncoded(SHA256.bytes(of: Array(suffix.utf8)))
    return prefix + "_" + hash.prefix(limit - 1 - prefix.utf8.count)
  }

  /// An ID of the form `PREFIX:HASH` (`MakeUniqueID`).
  static func unique(_ prefix: String, _ content: String) -> String {
    prefix + ":" + Base64.urlEncoded(SHA256.shortBytes(of: Array("\(prefix):\(content)".utf8)))
  }

  /// The name of an IPv4 IP set, truncated to the kernel's limit of 31 characters.
  static func set(_ identifier: String) -> String { String(("cali40" + identifier).prefix(31)) }

  /// The hashes for the comments of a chain's rules. Each also covers all earlier rules
  /// (`RuleHashes`).
  static func ruleHashes(of chain: String, _ rules: [String]) -> [String] {
    var hash = SHA256.shortBytes(of: Array(chain.utf8))
    return rules.map { rule in
      hash = SHA256.shortBytes(of: hash + Array(rule.utf8))
      return String(Base64.urlEncoded(hash).prefix(16))
    }
  }
}
