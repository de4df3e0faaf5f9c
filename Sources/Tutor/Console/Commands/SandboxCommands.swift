import Messages

extension Console {
  /// The commands of the sandbox, and of a console that is a session by itself.
  package static let table = CommandTable<Console>(rows)

  private typealias Row = CommandTable<Console>.Row
  private static let rows: [Row] =
    (Verbs.all.map { TutorCommand($0) } + [.on, .sleep]).map { Row($0) } + Row.course
    + TutorCommand.practice.map { Row($0, driver: .subcommand($0.name)) }
    + [Row(.progress, driver: .progress)] + Row.common
}

extension CommandTable.Row {
  /// The course's commands and the live view, which the sandbox, quizzes and interviews offer.
  package static var course: [Self] {
    [
      Self(.view, driver: .view), Self(.lessons, driver: .subcommand("lessons")),
      Self(.open, driver: .subcommand("learn")), Self(.glossary, driver: .glossary),
      Self(.ask, driver: .ask), Self(.docs), Self(.track, driver: .progress),
    ]
  }

  package static var common: [Self] {
    [
      Self(.transcript, driver: .transcript), Self(.exit, driver: .exit),
      Self(.quit, driver: .quit),
    ]
  }
}

/// The commands that several modes share.
extension TutorCommand {
  static let on = Self(
    "on", summary: Text("run a command on a node or in a pod's network", "在节点上或 Pod 的网络中运行命令"),
    usage: Text(
      "on NODE|POD COMMAND\nRuns a Linux command on a node, or in a pod's network namespace with the node's tools, so it works even if the image lacks them. This is a tutor command; on a real cluster, use ssh for a node and kubectl debug or nsenter for a pod.",
      "on 节点|Pod 命令\n在节点上运行 Linux 命令，或借用节点的工具在 Pod 的网络命名空间中运行，因此镜像里没有该工具也能用。这是教学命令；在真实集群中，节点用 ssh，Pod 用 kubectl debug 或 nsenter。"
    ), arguments: .machines)
  package static let ssh = Self(SSHVerb())
  package static let sleep = Self(
    "sleep", summary: Text("let simulated time pass", "让模拟时间流逝"),
    usage: Text(
      "sleep SECONDS\nAdvances the simulated clock. It returns at once in real time.",
      "sleep 秒数\n推进模拟时钟，不需要真的等待。"))
  package static let view = Self(
    "view", aliases: ["视图"], summary: Text("show a live picture in your browser", "在浏览器中查看实时视图"),
    usage: Text(
      "view [off]\nPrints the URL of a page that draws the cluster and follows every command. The page is read-only, and view is not recorded. view off stops serving it. To read a file, use cat or vi.",
      "view [off]\n显示一个网页的地址，该页面会画出集群并跟随每条命令更新。页面是只读的，view 也不会写入记录。view off 关闭实时视图。也可以输入“视图”。查看文件请用 cat 或 vi。"
    ), arguments: .words(["off"]))
  package static let lessons = Self(
    "lessons", summary: Text("list the lessons", "列出课程"), arguments: .words(["--all"]))
  package static let open = Self(
    "open", "learn", summary: Text("open LESSON: open a lesson", "open 课程：打开一课"),
    usage: Text(
      "open LESSON\nOpens a lesson by name or number, where you left off. lessons lists them.",
      "open 课程\n按名称或编号打开一课，从上次的位置继续。lessons 可列出所有课程。"), arguments: .lessons)
  package static let progress = Self(
    "progress", summary: Text("show your results and what to do next", "查看成绩和下一步建议"),
    usage: Text(
      "progress [--all]\nShows your score in the open lesson or quiz, then your lessons, your exams and what to do next. A terminal gets a summary unless you add --all.",
      "progress [--all]\n先显示当前课程或测验的得分，再列出已学课程、考试成绩和下一步建议。终端中默认只显示摘要，加上 --all 显示全部。"),
    arguments: .words(["--all"]))
  package static let track = Self(
    "track", aliases: ["路线"], summary: Text("track NAME: follow a track", "track 名称：选择学习路线"))
  /// The subcommands that open a practice session.
  package static let practice: [Self] = [
    Self("quiz", summary: Text("quiz [TOPIC]: take a quiz", "quiz [主题]：做测验")),
    Self("review", summary: Text("repeat the quiz questions that are due", "复习到期的测验题")),
    Self("interview", summary: Text("practice interview questions", "练习面试题")),
    Self("exam", summary: Text("take a practice exam", "参加模拟考试")),
  ]
  package static let glossary = Self(
    "glossary", aliases: ["术语"], summary: Text("glossary TERM: look up a term", "glossary 术语：查询术语"),
    arguments: .terms)
  package static let ask = Self(
    "ask", aliases: ["提问"],
    summary: Text("ask QUESTION: search the course for an answer", "ask 问题：在课程中查找答案"),
    usage: Text(
      "ask QUESTION\nSearches the glossary, lessons, interview answers and command examples, offline. Asking is free, and appears in the transcript. For example: ask how do I see a pod's logs?",
      "ask 问题\n离线搜索术语表、课程、面试题答案和命令示例。提问不扣分，会写入会话记录。例如：ask 怎么查看 Pod 的日志？"))
  package static let language = Self(
    "lang", summary: Text("lang en|zh-Hans: switch the language", "lang en|zh-Hans：切换语言"),
    arguments: .words(Language.allCases.map(\.rawValue)))
  package static let transcript = Self(
    "transcript",
    summary: Text(
      "show the transcript's path; transcript off stops recording", "显示记录文件的路径；transcript off 停止记录"),
    arguments: .words(["off"]))
  package static let exit = Self(
    "exit", summary: Text("leave a node, a shell or the session", "退出节点、shell 或会话"),
    usage: Text(
      "exit\nLeaves the current node or shell, or else ends the session.",
      "exit\n退出当前节点或 shell；否则结束会话。"))
  package static let quit = Self(
    "quit", summary: Text("save your progress and exit", "保存进度并退出"))
}
