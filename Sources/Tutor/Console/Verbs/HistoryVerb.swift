import Resources
import Typography

/// `history [N]`: the lines that were typed here, numbered as bash does.
struct HistoryVerb: ConsoleVerb {
  let names = ["history"]
  let onlyLooks = true
  let summary = Text("list the commands you have typed", "你输入过的命令")
  let usage = Text(
    "history [N]\nLists your commands, or the last N. Use the arrow keys to recall a command and Ctrl-R to search.",
    "history [N]\n列出你输入过的命令，或其中最后 N 条。方向键可以找回命令，Ctrl-R 可以搜索。")

  func run(_ arguments: [String], _ console: inout Console) -> Outcome {
    guard arguments.count < 2, let count = Int(arguments.first ?? "\(console.typed.count)"),
      count >= 0
    else {
      return .refused("bash: history: \(arguments.first ?? ""): numeric argument required", exit: 1)
    }
    let lines = console.typed.enumerated().suffix(count).map { place, line in
      String(place + 1).padded(to: 5, alignment: .right) + "  " + line + "\n"
    }
    return Outcome(out: lines.joined())
  }
}
