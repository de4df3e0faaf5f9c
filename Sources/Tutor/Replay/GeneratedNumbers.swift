/// Maps the numbers that a learner read from the screen, such as an interface index, to those that
/// this engine prints in the same position. It applies only to the answer to the open question.
struct GeneratedNumbers: Sendable {
  private var replacements: [Substring: Substring] = [:]

  mutating func learn(recorded: String, replayed: String) {
    guard recorded != replayed else { return }
    var current = Dictionary(grouping: Self.numbers(in: replayed).reversed(), by: \.context)
    for (context, digits) in Self.numbers(in: recorded) {
      guard let match = current[context]?.popLast(), match.digits != digits else { continue }
      replacements[digits] = match.digits
    }
  }

  /// Translates an answer such as `6` or `answer 6`, and returns any other input unchanged.
  func translated(answer line: String) -> String {
    replacements[line.trimmingPrefix("answer ")].map { "answer " + $0 } ?? line
  }

  /// Each number with the text before it on its row. Ages such as `5s` are left out.
  private static func numbers(in screen: String) -> [(context: String, digits: Substring)] {
    screen.split(whereSeparator: \.isNewline).flatMap { row in
      row.split { !$0.isNumber }.filter { row[$0.endIndex...].first?.isLetter != true }.map {
        let before = row[..<$0.startIndex].suffix(80).filter { !$0.isNumber && $0 != " " }
        return (String(before.suffix(24)), $0)
      }
    }
  }
}
