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
    effort.beginCommand()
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
    guard levels < Self.levelLimit else { throw .exit(2, "sh: too many levels of nesting") }
    levels += 1
  }

  package mutating func leaveLevel() { levels -= 1 }

  /// Each level uses stack space, and a thread has only half a megabyte.
  private static let levelLimit = 60

  /// The error message of a program that was ended for exceeding its effort limit.
  func spentText() -> String {
    let commands = effort.commands
    let size = effort.bytes / 1_000_000
    return Text(
      "sh: ended: \(commands) commands and \(size) MB of text without a pause are more than one line may take here. Do it in smaller parts, or let time pass in between (sleep 1).",
      "sh: 已终止：不间断地执行了 \(commands) 条命令、处理了 \(size) MB 文本，超出一行命令的上限。请分成几次执行，或在中间停一下（sleep 1）。"
    )[context.language]
  }
}
