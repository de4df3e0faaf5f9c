/// The parts of a command's output that change with the clock alone.
package enum Ages {
  private static let units: [Substring] = [
    "second", "seconds", "minute", "minutes", "hour", "hours", "day", "days", "week", "weeks",
  ]
  private static let amounts: [Substring] = ["a", "an", "About", "about", "Less", "less", "than"]

  /// A line without its padding and its ages, such as `2m30s`, `(5s ago)` and `About a minute`.
  package static func removed(from line: Substring) -> String {
    var kept: [Substring] = []
    for word in line.split(separator: " ") {
      let bare: Substring = word.drop { $0 == "(" }.prefix { $0 != ")" }
      if units.contains(bare) {
        while let last = kept.last, amounts.contains(last) || last.allSatisfy(\.isNumber) {
          kept.removeLast()
        }
      } else if !isAge(bare) {
        kept.append(word)
      }
    }
    return kept.joined(separator: " ")
  }

  /// True for an age in kubectl's format, such as `2m30s`.
  private static func isAge(_ word: Substring) -> Bool {
    word.first?.isNumber == true && word.last?.isNumber == false
      && word.allSatisfy { $0.isNumber || "smhd".contains($0) }
  }
}
