import Resources
import Typography

/// `help`: the words that one needs at first; `help all` the others, `help VERB` more about one.
struct HelpVerb: ConsoleVerb {
  let names = ["help"]
  let onlyLooks = true
  let summary = Text(
    "list commands (help all) or explain one (help VERB)", "help all：全部命令；help 命令：详细说明")
  let usage = Text(
    "help [VERB|all]\nLists the most common commands, explains one, or lists all of them.",
    "help [命令|all]\n列出常用命令、说明某个命令，或列出全部命令。")

  private static let first: [(word: String, meaning: Text)] = [
    ("map", Text("draw owners, selectors and pod placement", "一张图：谁拥有谁，什么在哪里运行")),
    ("view", ViewHelp.summary),
    ("why", Text("explain what caused a change, as in why pod/web", "说明原因，例如 why pod/web")),
    ("undo", Text("undo the last command that changed something", "撤销最近一行有改动的命令")),
    ("changes", ChangesVerb().summary),
    ("rewind, forward", Text("go back or advance by one change", "后退或前进一个变化")),
    (
      "basics",
      Text("introduce pods, nodes, ReplicaSets and Services", "一分钟了解 Pod、节点、ReplicaSet 和 Service")
    ),
    (
      "lessons, quiz, exam",
      Text("list the lessons, take a quiz or a practice exam", "课程、测验、模拟实操考试")
    ),
    ("help all", Text("list all tutor commands", "这里的全部命令")),
    ("exit", Text("end the session", "结束会话")),
  ]

  /// Tutor commands that the shell or the console itself runs.
  private static let others: [(name: String, summary: Text, usage: Text)] = [
    (
      "on", Text("run a command on a node or in a pod's network", "在节点上或 Pod 的网络中运行命令"),
      Text(
        "on NODE|POD COMMAND\nRuns a Linux command on a node, or in a pod's network namespace with the node's tools, so it works even if the image lacks them. This is a tutor command; on a real cluster, use ssh for a node and kubectl debug or nsenter for a pod.",
        "on 节点|Pod 命令\n在节点上运行 Linux 命令，或借用节点的工具在 Pod 的网络命名空间中运行，因此镜像里没有该工具也能用。这是教学命令；在真实集群中，节点用 ssh，Pod 用 kubectl debug 或 nsenter。"
      )
    ),
    ("view", ViewHelp.summary, ViewHelp.usage),
    (
      "sleep", Text("let simulated time pass", "让模拟时间流逝"),
      Text(
        "sleep SECONDS\nAdvances the simulated clock. It returns at once in real time.",
        "sleep 秒数\n推进模拟时钟，不需要真的等待。")
    ),
    (
      "exit", Text("leave a node, a shell or the session", "退出节点、shell 或会话"),
      Text(
        "exit\nLeaves the current node or shell, or else ends the session.",
        "exit\n退出当前节点或 shell；否则结束会话。")
    ),
  ]

  func run(_ arguments: [String], _ console: inout Console) -> Outcome {
    let language = console.language
    guard let name = arguments.first.map({ $0 == "视图" ? "view" : $0 }) else {
      let rows = Self.first.map { ($0.word, $0.meaning[language]) }
      return Outcome(
        out: Text(
          "Run kubectl and other commands as you would on a real cluster. Tutor commands:\n",
          "像在真实环境中一样输入 kubectl 等命令。此外还有：\n")[language]
          + Self.text(rows, console))
    }
    if name == "all" {
      let rows = Verbs.all.map { ($0.names.joined(separator: ", "), $0.summary[language]) }
      let others = Self.others.map { ($0.name, $0.summary[language]) }
      let course = CourseCommand.all.map {
        ($0.names.joined(separator: ", "), $0.summary[language])
      }
      return Outcome(out: Self.text(rows + others + course, console))
    }
    if let command = CourseCommand.all.first(where: { $0.names.contains(name) }) {
      return Outcome(out: command.summary[language] + "\n")
    }
    if let other = Self.others.first(where: { $0.name == name }) {
      return Outcome(out: other.usage[language] + "\n")
    }
    guard let verb = Verbs.all.first(where: { $0.names.contains(name) }) else {
      return .refused(
        Text(
          "There is no tutor command \(name); help all lists them. For a program, try \(name) --help.",
          "没有命令 \(name)；help all 可列出。")[
            language])
    }
    return Outcome(out: verb.usage[language] + "\n")
  }

  private static func text(_ rows: [(String, String)], _ console: Console) -> String {
    Definitions.lines(rows, width: console.columns).map { $0 + "\n" }.joined()
  }
}
