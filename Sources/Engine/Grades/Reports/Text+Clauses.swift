import Messages

extension Text {
  /// Joins clauses with semicolons.
  package init(joining parts: [Text]) {
    self.init(
      parts.map(\.english).joined(separator: "; "), parts.map(\.chinese).joined(separator: "；"))
  }

  /// Joins up to 20 names with commas, and ends a longer list with an ellipsis.
  package init(listing names: [String]) {
    let shown: [String] = names.prefix(20) + (names.count > 20 ? ["…"] : [])
    self.init(shown.joined(separator: ", "), shown.joined(separator: "、"))
  }

  /// `1 task` or `2 tasks`. `chinese` is the whole Chinese phrase, including the number.
  package init(counting count: Int, _ noun: String, _ chinese: String = "") {
    self.init("\(count) \(noun)" + (count == 1 ? "" : "s"), chinese)
  }
}
