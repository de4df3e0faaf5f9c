import Tree

extension ScoredItem {
  package var tree: Value {
    var tree: Value = [
      "id": .string(id), "kind": .string(kind), "outcome": .string(outcome.rawValue),
      "attempts": .int(Int64(attempts)), "hints": .int(Int64(hints)),
      "score": score.pointsTree, "maximum": maximum.pointsTree,
    ]
    if let answer { tree["answer"] = .string(answer) }
    if let reason { tree["reason"] = .string(reason) }
    if isMispredicted { tree["mispredicted"] = true }
    if let truth { tree["truth"] = .string(truth) }
    return tree
  }

  package init?(_ tree: Value) {
    guard let id = tree["id"]?.string, let kind = tree["kind"]?.string,
      let outcome = tree["outcome"]?.string.flatMap(Outcome.init(rawValue:)),
      let score = tree["score"].flatMap(Int.init(points:)),
      let maximum = tree["maximum"].flatMap(Int.init(points:))
    else { return nil }
    self.init(id: id, kind: kind, outcome: outcome, maximum: maximum)
    self.score = score
    attempts = Int(UInt16(clamping: tree["attempts"]?.int ?? 0))
    hints = Int(UInt16(clamping: tree["hints"]?.int ?? 0))
    answer = tree["answer"]?.string
    isMispredicted = tree["mispredicted"] == true
    reason = tree["reason"]?.string
    truth = tree["truth"]?.string
  }
}

extension Int {
  /// Formats a value in thousandths as a decimal without trailing zeros: 7,500 gives `7.5`.
  package var points: String {
    let digits = String(magnitude % 1000 + 1000).dropFirst()
    let end = digits.lastIndex { $0 != "0" }
    let fraction = end.map { "." + digits[...$0] } ?? ""
    return (self < 0 ? "-" : "") + String(magnitude / 1000) + fraction
  }

  /// `points` as a JSON number. Whole values are integers, so that parsing the JSON gives an equal
  /// `Value`.
  package var pointsTree: Value {
    isMultiple(of: 1000) ? .int(Int64(self / 1000)) : .decimal(points)
  }

  /// Converts a nonnegative JSON number with at most three decimals to thousandths.
  package init?(points value: Value) {
    switch value {
    case .int(let number) where (0...1_000_000).contains(number): self = Int(number) * 1000
    case .decimal(let text):
      let parts = text.split(separator: ".", omittingEmptySubsequences: false)
      guard parts.count == 2, parts[0].utf8.count < 8, parts[1].utf8.count <= 3,
        let whole = Int(parts[0]), whole >= 0, let part = Int((parts[1] + "000").prefix(3)),
        part >= 0
      else { return nil }
      self = whole * 1000 + part
    default: return nil
    }
  }
}
