import Messages
import Patterns

extension System {
  /// Counts steps, and throws if the run has exceeded its effort limit. Call it in every loop whose
  /// length depends on input.
  package mutating func spend(_ steps: Int = 1) throws(Halt) {
    effort.spend(steps)
    try checkEffort()
  }

  package mutating func spend(bytes: Int) throws(Halt) {
    effort.spend(bytes: bytes)
    try checkEffort()
  }

  package mutating func beginCommand() throws(Halt) {
    effort.spendOnCall()
    if tape.next == nil { hasBegunCommand = true }
    try checkEffort()
  }

  /// Throws if the current command must end: its effort is spent, its container is gone, Ctrl-C was
  /// pressed, or its deadline has passed.
  package func checkEffort() throws(Halt) {
    if effort.isSpent { throw .spent }
    if lostPlace != nil { throw .killed }
    if isCancelled { throw .exit(130, "") }
    if isOverdue { throw .exit(143, "") }
  }

  /// Enters a nested command (`env`, `xargs`, `sh -c`, `on HOST`). Pair it with `leaveLevel`.
  package mutating func enterLevel() throws(Halt) {
    guard levels < Self.levelLimit.count else { throw refuse(Self.levelLimit, by: "sh") }
    levels += 1
  }

  package mutating func leaveLevel() { levels -= 1 }

  /// Each level uses stack space, and a thread has only half a megabyte.
  private static let levelLimit: Limit = .nesting(60)

  /// Says that a command has reached a limit, and returns the exit to throw.
  ///
  /// The message ignores redirections, and the shell does not pass the command's output on to a
  /// pipe or a substitution (see `refusalCount`). A refusal thus never looks like an empty result.
  /// - Parameter program: nil for the program that is running.
  package mutating func refuse(_ limit: Limit, by program: String? = nil) -> Halt {
    refusalCount += 1
    let name: String = program ?? running.last?.words.first ?? "sh"
    if !isPreview {
      write((limit.message(from: name)[context.language] + "\n").bytes, to: .screen(.error))
    }
    return .refused
  }

  /// Compiles a pattern; nil if it is invalid.
  package mutating func regex(_ pattern: String, _ syntax: Expression.Syntax) throws(Halt) -> Regex?
  {
    do throws(Expression.Failure) { return try Regex(pattern, syntax) } catch {
      if let limit = error.limit { throw refuse(limit) }
      return nil
    }
  }

  /// The error message of a program that was ended by `Halt.spent`.
  func spentText() -> String {
    if hasFilledFile { return Self.fileLimit.message(from: "sh: ended")[context.language] }
    let start: Text = Limit(effort.limit, "steps", "步").message(from: "sh: ended")
    let commands: Text = Limit(effort.limit / Effort.costOfCommand, "commands", "条命令").amount
    let size: Int = effort.limit * Effort.bytesPerStep / 1_000_000
    return Text(
      "\(start.english) without a pause, or about \(commands.english) or \(size) MB of text. Do it in smaller parts, or let time pass in between (sleep 1).",
      "\(start.chinese)不间断的工作，约合 \(commands.chinese)或 \(size) MB 文本。请分成几次执行，或在中间停一下（sleep 1）。"
    )[context.language]
  }
}
