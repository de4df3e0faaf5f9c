import Resources
import Typography

/// `help`: the words that one needs at first; `help all` the others, `help VERB` more about one.
struct HelpVerb: ConsoleVerb {
  let names = ["help"]
  let onlyLooks = true
  let summary = Text(
    "help all: every word; help VERB: more about one", "help all：全部命令；help 命令：详细说明")
  let usage = Text("help [VERB|all]", "help [命令|all]")

  private static let first: [(word: String, meaning: Text)] = [
    ("map", Text("a picture: who owns whom, what runs where", "一张图：谁拥有谁，什么在哪里运行")),
    ("why", Text("why something happened, e.g. why pod/web", "说明原因，例如 why pod/web")),
    ("undo", Text("take back the last line that changed something", "撤销最近一行有改动的命令")),
    ("back, step", Text("back in time by one event, and forward", "后退一个事件，前进一个事件")),
    (
      "basics",
      Text("pod, node, ReplicaSet and Service in a minute", "一分钟了解 Pod、节点、ReplicaSet 和 Service")
    ),
    (
      "lessons, quiz, exam",
      Text("the course, questions, a mock of the hands-on exams", "课程、测验、模拟实操考试")
    ),
    ("help all", Text("every word of this prompt", "这里的全部命令")),
    ("exit", Text("leave", "离开")),
  ]

  func run(_ arguments: [String], _ console: inout Console) -> Outcome {
    let language = console.language
    guard let name = arguments.first else {
      let rows = Self.first.map { ($0.word, $0.meaning[language]) }
      return Outcome(
        out: Text(
          "Type kubectl and whatever else you would type for real. Besides:\n",
          "像在真实环境中一样输入 kubectl 等命令。此外还有：\n")[language]
          + Self.text(rows, console))
    }
    if name == "all" {
      return Outcome(
        out: Self.text(
          Verbs.all.map { ($0.names.joined(separator: ", "), $0.summary[language]) }, console))
    }
    guard let verb = Verbs.all.first(where: { $0.names.contains(name) }) else {
      return .refused(
        Text("There is no verb \(name); help all lists them.", "没有命令 \(name)；help all 可列出。")[
          language])
    }
    return Outcome(out: verb.usage[language] + "\n")
  }

  private static func text(_ rows: [(String, String)], _ console: Console) -> String {
    Definitions.lines(rows, width: console.columns).map { $0 + "\n" }.joined()
  }
}
