/// Reads replies that are not answers to a course question: a confirmation, a list of key points,
/// or "I don't know".
extension AnswerReader {
  /// True for yes, false for no, and nil for any other line, including an empty one.
  package static func confirmation(_ line: String) -> Bool? {
    let text = line.narrowed.lowercased().filter { $0.isLetter || $0.isNumber }
    if Vocabulary.words("confirmations").contains(text) { return true }
    return Vocabulary.words("cancellations").contains(text) ? false : nil
  }

  /// True for a way of saying `I don't know`.
  package static func isShrug(_ line: String) -> Bool {
    var text = line.narrowed.lowercased().filter { $0.isLetter || $0.isNumber }
    for prefix in ["sorry", "im", "iam", "ihave", "i", "我", "也"]
    where text.hasPrefix(prefix) && text != "idk" {
      text.removeFirst(prefix.count)
    }
    return Vocabulary.words("shrugs").contains(text)
  }

  /// Reads the key points that a learner claims in an interview, as in `1 3`, `13`, `1-3`,
  /// `一和三`, `all but 2` or `none`. Returns their numbers, sorted and counted from 1. Returns nil
  /// for an empty line, a number above `count`, or any other word.
  package static func points(in line: String, count: Int) -> [Int]? {
    let all = Array(stride(from: 1, through: count, by: 1))
    var text = line.narrowed.lowercased().bare
    if ["all", "all of them", "everything", "全部", "全都", "都说到了", "都有"].contains(text) { return all }
    if ["none", "none of them", "nothing", "0", "无", "没有", "都没有", "都没说到"].contains(text) {
      return []
    }
    for prefix in ["all but", "all except", "除了"] where text.hasPrefix(prefix) {
      guard let excluded = points(in: String(text.dropFirst(prefix.count)), count: count) else {
        return nil
      }
      return all.filter { !excluded.contains($0) }
    }
    for word in ["points", "point", "and", "only"] { text = text.replacing(word, with: " ") }
    for word in ["through", "to"] { text = text.replacing(word, with: "-") }
    var found = [Int]()
    var isRange = false
    for character in text where !" ,、;和跟与第点条".contains(character) {
      if "-–—~到至".contains(character) {
        guard !found.isEmpty else { return nil }
        isRange = true
        continue
      }
      guard let number = character.wholeNumberValue, all.contains(number) else { return nil }
      if isRange, let start = found.last {
        guard start <= number else { return nil }
        found += start...number
      }
      found.append(number)
      isRange = false
    }
    return found.isEmpty || isRange ? nil : all.filter(found.contains)
  }
}
