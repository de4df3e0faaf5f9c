import Messages
import Snapshots

/// `changes`: what the last command changed, one sentence each.
struct ChangesVerb: ConsoleVerb {
  let names: [String] = ["changes"]
  let onlyLooks: Bool = true
  let summary = Text("list what the last command changed", "列出上一条命令带来的变化")
  let usage = Text(
    "changes\nLists the visible changes that followed the last command, with the time since that command. Read-only commands are skipped, heartbeats are left out, and repetitions are grouped.",
    "changes\n列出上一条命令之后的可见变化，以及每个变化距该命令的时间。只读命令会被跳过，心跳不会列出，重复的变化会合并显示。")

  func run(_ arguments: [String], _ console: inout Console) -> Outcome {
    guard arguments.isEmpty else {
      return console.usageError(self, Text("changes takes no arguments.", "changes 不接受参数。"))
    }
    return console.listChanges()
  }
}

/// `forward [N]` and `rewind [N]`: one visible change forward or back.
struct MoveByChangesVerb: ConsoleVerb {
  let names: [String]
  let summary: Text
  let usage: Text
  private let direction: Int

  static let forward = MoveByChangesVerb(
    names: ["forward"], summary: Text("advance to the next visible change", "前进到下一个可见的变化"),
    usage: Text(
      "forward [N]\nAdvances by one visible change, or by N. In the present, time runs until the next change, for up to 15 simulated minutes. rewind undoes it.",
      "forward [N]\n前进一个可见的变化，或 N 个。如果已在最新时刻，时间会继续推进，直到出现下一个变化，最多推进 15 分钟（模拟时间）。rewind 可撤销这一步。"),
    direction: 1)
  static let rewind = MoveByChangesVerb(
    names: ["rewind"], summary: Text("go back by one visible change", "后退一个可见的变化"),
    usage: Text(
      "rewind [N]\nGoes back by one visible change, or by N. Commands then see the cluster as it was. forward undoes it, and exit returns to the present.",
      "rewind [N]\n后退一个可见的变化，或 N 个。此后的命令看到的是当时的集群。forward 可撤销这一步，exit 可回到最新时刻。"),
    direction: -1)

  func run(_ arguments: [String], _ console: inout Console) -> Outcome {
    guard let count = console.count(arguments) else {
      return console.usageError(
        self,
        Text("\(names[0]) takes a whole number from 1 to 100000.", "\(names[0]) 接受 1 到 100000 的整数。")
      )
    }
    return console.move(byChanges: direction * count)
  }
}
