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

  /// A share of 2^31, as `--probability` with ten digits behind the point gives it.
  static func share(oneOf count: Int) -> UInt32 {
    let count = UInt64(count)
    let digits = (10_000_000_000 + count / 2) / count
    return UInt32((digits * (1 << 31) + 5_000_000_000) / 10_000_000_000)
  }
}

extension Rule.Match {
  /// The destination port of a protocol; nil names the protocol alone.
  static func port(_ number: UInt16?, kind: UInt8) -> Rule.Match {
    .ports(
      RuleText.protocolWord(kind), source: nil,
      destination: number.map { Rule.Inverted(value: $0...$0) })
  }
}

extension Netfilter {
  /// The rules of a text as iptables-restore takes it; nil where it would refuse it.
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
