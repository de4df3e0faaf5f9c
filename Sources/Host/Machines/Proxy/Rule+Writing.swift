import Wire

/// Helpers that build rules in code, without parsing text.
extension Rule {
  init(comment: String? = nil, _ target: Target) {
    if let comment { matches = [.comment(comment)] }
    self.target = target
  }

  /// The text of the rule's comment.
  var comment: String? {
    matches.lazy.compactMap { if case .comment(let text) = $0 { text } else { nil } }.first
  }

  /// The probability 1/`count` as a fraction of 2^31. It is first rounded to ten decimal places, as
  /// in kube-proxy's `--probability` argument.
  static func share(oneOf count: Int) -> UInt32 {
    let count = UInt64(count)
    let digits = (10_000_000_000 + count / 2) / count
    return UInt32((digits * (1 << 31) + 5_000_000_000) / 10_000_000_000)
  }
}

extension Rule.Match {
  /// Matches a protocol and a destination port; with nil, only the protocol.
  static func port(_ number: UInt16?, kind: UInt8) -> Rule.Match {
    .ports(
      RuleText.protocolWord(kind), source: nil,
      destination: number.map { Rule.Inverted(value: $0...$0) })
  }
}

extension Netfilter {
  /// Parses rules in `iptables-save` format; nil if iptables-restore would reject them.
  package init?(parsing text: String) {
    self.init()
    do throws(IPTablesSave.RestoreProblem) { try IPTablesSave.read(text, into: &self) } catch {
      return nil
    }
  }
}

extension Rule {
  /// The rule as iptables-save writes it, without its chain.
  package var text: String { RuleText.specification(self) }
}
