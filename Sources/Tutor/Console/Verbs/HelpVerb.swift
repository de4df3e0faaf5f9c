import Messages
import Snapshots

/// `help`: lists the most common commands. An argument selects another list or one command's usage.
struct HelpVerb: ConsoleVerb {
  let names = ["help"]
  let arguments: TutorCommand.Arguments = .commands
  let onlyLooks = true
  let summary = Text(
    "show more help: help all, help VERB or help keys", "help all：全部命令；help 命令：详细说明；help keys：按键")
  let usage = Text(
    "help [VERB|all|debugger|keys]\nLists the most common commands, explains one, or lists all of them, the debugger's or the editing keys.",
    "help [命令|all|debugger|keys]\n列出常用命令、说明某个命令，或列出全部命令、调试器命令、编辑按键。")

  private static let common: [String] = [
    "map", "view", "why", "undo", "changes", "rewind", "forward", "incident", "basics", "lessons",
    "quiz", "exam", "help", "exit",
  ]

  fileprivate static let debugger: [String] = [
    "step", "back", "finish", "continue", "goto", "mark", "branches", "branch", "break", "watch",
    "unbreak", "diff", "where", "inspect",
  ]

  private static let keys = Text(
    """
    Editing keys on a terminal:
      Tab             complete a word; press it twice for a list
      Up, Down        recall commands that start with what you typed
      Ctrl-R          search the history; Right or Esc edits, Ctrl-G cancels
      Right, End      accept the dim suggestion; Alt-F accepts one word
      Alt-.           insert the last argument; repeat for earlier ones
      Left, then Up   move into a recalled multiline command
      Alt-Enter       insert a line break
      Home, End       go to the start or end of the line (also Ctrl-A, Ctrl-E)
      Ctrl-W, Ctrl-K  cut the previous word, or the rest of the line
      Ctrl-U, Ctrl-Y  cut everything; paste what you cut
      Ctrl-_          undo an edit
      Ctrl-C, Ctrl-L  cancel the command; clear the screen
    """,
    """
    终端中的编辑按键：
      Tab             补全；按两次列出候选项
      上、下方向键    找回以已输入内容开头的历史命令
      Ctrl-R          搜索历史；右方向键或 Esc 转入编辑，Ctrl-G 取消
      右方向键、End   采纳灰色的建议；Alt-F 只采纳一个词
      Alt-.           插入上一条命令的最后一个参数；再按则换成更早的
      先按左再按上    在找回的多行命令中移动光标
      Alt-Enter       插入换行
      Home、End       移到行首、行尾（也可用 Ctrl-A、Ctrl-E）
      Ctrl-W、Ctrl-K  剪切前一个词；剪切到行尾
      Ctrl-U、Ctrl-Y  剪切全部输入；粘贴剪切的内容
      Ctrl-_          撤销一次编辑
      Ctrl-C、Ctrl-L  取消命令；清屏
    """)

  func run(_ arguments: [String], _ console: inout Console) -> Outcome {
    let language: Language = console.language
    let commands: [TutorCommand] = Console.table.commands
    guard let name = arguments.first else {
      return Outcome(
        out: Text(
          "Run kubectl and other commands as you would on a real cluster. Tutor commands:\n",
          "像在真实环境中一样输入 kubectl 等命令。此外还有：\n")[language]
          + Self.common.compactMap(commands.named).listing(
            language, columns: console.settings.columns))
    }
    if name == "keys" { return Outcome(out: Self.keys[language] + "\n") }
    let columns: Int = console.settings.columns
    let lead = Text(
      "The debugger moves through the cluster's internal events:\n", "调试器可以在集群的内部事件之间移动：\n")
    let debugger: String =
      lead[language] + Self.debugger.compactMap(commands.named).listing(language, columns: columns)
    if name == "debugger" { return Outcome(out: debugger) }
    if name == "all" {
      let others: [TutorCommand] = commands.filter { !Self.debugger.contains($0.name) }
      return Outcome(out: others.listing(language, columns: columns) + debugger)
    }
    guard let command = commands.named(name) else {
      return .refused(
        Text(
          "There is no tutor command \(name); help all lists them. For a program, try \(name) --help.",
          "没有命令 \(name)；help all 可列出。")[
            language])
    }
    return Outcome(out: command.usage[language] + "\n")
  }
}

extension TutorCommand {
  /// False for a command that only `help all` lists, even after a lesson has run it.
  package var isOffered: Bool {
    !(HelpVerb.debugger + ["picture", "free", "glossary"]).contains(name)
  }
}
