import Cluster

// Distinguishes a loop that makes progress toward its end, such as a counter, from one that polls.
extension Loop {
  /// True for `while read`.
  var endsWithInput: Bool {
    guard !isUntil, let pipeline = condition.items.last?.operands.first?.pipeline,
      !pipeline.isNegated, let first = pipeline.stages.first,
      case .simple(_, let words) = first.kind
    else { return false }
    return words.first?.bare == "read" && !first.redirections.contains(where: \.isInput)
  }
}

extension System {
  private static let comparisons: Set<String> = [
    "-lt", "-le", "-gt", "-ge", "-eq", "-ne", "=", "==", "!=",
  ]

  /// If the command is `test`, reports the numbers that it compares to the running loops.
  mutating func trackComparisons(in fields: [String], from words: [Word]) {
    guard !loops.isEmpty, fields.count > 3, ["[", "[[", "test"].contains(fields[0]) else { return }
    // `[[` also takes the name of a variable.
    let numbers: [Int64?] = fields.map { Int64(session.variables[$0] ?? $0) }
    let pairs: [(Int64, Int64)] = (2..<fields.count - 1).compactMap { index in
      guard Self.comparisons.contains(fields[index]), let left = numbers[index - 1],
        let right = numbers[index + 1]
      else { return nil }
      return (left, right)
    }
    track(comparisons: pairs, from: words)
  }

  mutating func track(comparisons: [(Int64, Int64)], from words: [Word]) {
    guard !loops.isEmpty, !comparisons.isEmpty else { return }
    let site: String = words.map(\.outline).joined(separator: " ")
    for (index, (left, right)) in comparisons.enumerated() {
      for level in loops.indices { loops[level].compare(left, right, at: "\(index) \(site)") }
    }
  }
}

extension Word {
  /// A key that identifies the word in the source and does not depend on what it expands to.
  fileprivate var outline: String {
    parts.map { part -> String in
      switch part {
      case .text(let text, _): text
      case .parameter(let parameter, _): parameter.name
      case .arithmetic(let word, _): word.outline
      case .command(let program, _), .process(let program), .outputProcess(let program):
        program.items.first?.text ?? ""
      }
    }.joined()
  }
}
