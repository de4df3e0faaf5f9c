import Messages
import Snapshots
import Typography

/// `history [N]`: the lines that were typed here, numbered as bash does.
struct HistoryVerb: ConsoleVerb {
  let names = ["history"]
  let onlyLooks = true
  let summary = Text("list the commands you have typed", "你输入过的命令")
  let usage = Text(
    "history [N|-c]\nLists your commands, or the last N; -c clears the list. Up recalls a command and Ctrl-R searches; help keys lists the other keys.",
    "history [N|-c]\n列出你输入过的命令，或其中最后 N 条；-c 清空列表。方向键可以找回命令，Ctrl-R 可以搜索；其他按键见 help keys。")

  /// True if a command of the line is `history`. The shell runs those that are part of a list.
  static func isCalled(in line: String) -> Bool {
    line.split(whereSeparator: ";&|(>".contains).contains {
      $0.split(separator: " ").first == "history"
    }
  }

  func run(_ arguments: [String], _ console: inout Console) -> Outcome {
    if arguments == ["-c"] { console.typed = [] }
    // There is no history file to read or write.
    if ["-a", "-c", "-n", "-r", "-w"].contains(arguments.first) { return Outcome() }
    guard arguments.count < 2, let count = Int(arguments.first ?? "\(console.typed.count)"),
      count >= 0
    else {
      return .refused("bash: history: \(arguments.first ?? ""): numeric argument required", exit: 1)
    }
    let lines = console.typed.enumerated().suffix(count).map { index, line in
      String(index + 1).padded(to: 5, alignment: .right) + "  " + line + "\n"
    }
    return Outcome(out: lines.joined())
  }
}
