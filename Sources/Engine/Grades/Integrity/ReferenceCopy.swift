import Messages

/// Evidence that an exam's inputs were copied from the reference solutions that `--solve` types.
package struct ReferenceCopy: Sendable {
  /// Shorter solutions are too obvious for a match to mean anything, unless every input matches.
  private static let minimumCharacters: Int = 200

  package let message: Text

  /// - Parameter profile: distinguishes the commands that the exam showed from the student's own.
  package init?(_ inputs: [String], reference: [String], profile: InputProfile) {
    if inputs == reference {
      message = Text(
        "all \(inputs.count) inputs are exactly those that --solve types",
        "全部 \(inputs.count) 条输入与 --solve 自动输入的内容完全相同")
      return
    }
    let typed: [String] = Self.commands(inputs)
    let solutions: [String] = Self.commands(reference)
    let matched: [String] = solutions.filter(Set(typed).contains)
    let others: Int = typed.count - typed.count(where: Set(solutions).contains)
    let chosen: Set<String> = Set(profile.personal.map(InputProfile.input))
    let isLong: Bool =
      matched.filter(chosen.contains).reduce(0) { $0 + $1.count } >= Self.minimumCharacters
    guard isLong, matched.count * 10 >= solutions.count * 9 else { return nil }
    message = Text(
      "\(matched.count) of the \(solutions.count) commands that --solve types were typed word for word, with \(others) other commands",
      "--solve 自动输入的 \(solutions.count) 条命令中有 \(matched.count) 条被逐字输入，此外还有 \(others) 条命令")
  }

  private static func commands(_ lines: [String]) -> [String] {
    lines.map(InputProfile.normalized).filter { $0.contains(" ") && !$0.hasPrefix("task ") }
  }
}
