import Messages

/// How much `check` proves and prints.
package struct ProofOptions: Sendable {
  /// Plays each solution and claim once, in one language, and only a sample of a large question bank.
  package var isQuick: Bool = false
  package var listsAnswers: Bool = false
  package var language: Language = .english

  package init() {}

  func languages(of all: [Language] = Language.allCases) -> [Language] {
    isQuick ? Array(all.prefix(1)) : all
  }

  /// All items, or in a quick check at most `size` evenly spaced ones.
  func sample<Item>(_ size: Int, of items: [Item]) -> [Item] {
    guard isQuick, items.count > size else { return items }
    return (0..<size).map { items[(2 * $0 + 1) * items.count / (2 * size)] }
  }
}
