/// Recognizes the names and addresses that a cluster or Docker generates.
package enum NameShape {
  /// Returns a pattern that stays the same when the name is generated again, or nil for an ordinary
  /// word. The patterns are `ip`, `node port`, `#12` for a hexadecimal ID of 12 digits,
  /// `container_name` for Docker's `adjective_surname`, and `web-*-*` for a pod.
  package static func of(_ word: Substring) -> String? {
    guard word.utf8.count >= 5 else { return nil }
    if isIPv4Address(word) { return "ip" }
    if let port = Int(word), (30_000...32_767).contains(port) { return "node port" }
    if word.count >= 12, word.allSatisfy(\.isHexDigit) { return "#\(word.count)" }
    if word.split(separator: "_").count == 2, word.allSatisfy({ $0.isLowercase || $0 == "_" }) {
      return "container_name"
    }
    let segments = word.split(separator: "-", omittingEmptySubsequences: false)
    // Kubernetes draws suffixes and template hashes from this alphabet.
    let isGenerated = { (segment: Substring) in
      (5...10).contains(segment.count) && segment.allSatisfy("bcdfghjklmnpqrstvwxz2456789".contains)
    }
    guard segments.dropFirst().contains(where: isGenerated) || word.count > 7 && isGenerated(word)
    else { return nil }
    return segments.map { isGenerated($0) ? "*" : $0 }.joined(separator: "-")
  }

  private static func isIPv4Address(_ word: Substring) -> Bool {
    let groups: [Substring] = word.split(separator: ".", omittingEmptySubsequences: false)
    return groups.count == 4 && groups.allSatisfy { $0.first?.isNumber == true && UInt8($0) != nil }
  }
}
