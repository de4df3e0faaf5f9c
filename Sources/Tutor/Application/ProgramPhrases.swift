import Console

/// The commands' help and error messages in Chinese; `%` is a placeholder.
enum ProgramPhrases {
  /// Words at the beginning of a line, with the rest to be said by itself.
  static let heads: [(english: String, chinese: String)] = [
    ("OVERVIEW: ", "概述："), ("USAGE: ", "用法："), ("Usage: ", "用法："), ("Error: ", "错误："),
    ("Help:  ", "说明："),
  ]

  static let chinese = Phrases([
    // The argument parser's own.
    ("ARGUMENTS:", "参数："), ("OPTIONS:", "选项："), ("SUBCOMMANDS:", "子命令："),
    ("Show the version.", "显示版本。"), ("Show help information.", "显示帮助。"),
    ("  See 'kubestep help <subcommand>' for detailed help.", "  用 kubestep help 子命令 查看详细说明。"),
    ("  See '%' for more information.", "  更多信息见 %。"),
    ("Unknown option '%'. Did you mean '%'?", "没有选项 %。你是想输入 % 吗？"),
    ("Unknown option '%'", "没有选项 %。"), ("Unexpected argument '%'", "多余的参数 %。"),
    ("% unexpected arguments: %", "% 个多余的参数：%"),
    ("Missing value for '%'", "% 后面缺少值。"), ("Missing expected argument '%'", "缺少参数 %。"),
    ("The value '%' is invalid for '%'", "值 % 不能用于 %。"),
    // Command summaries.
    (
      "Learn Docker and Kubernetes by stopping the machine and looking inside.",
      "停下机器，看看里面：学习 Docker 与 Kubernetes。"
    ),
    ("Without a subcommand, on a terminal, it opens the course.", "不带子命令时，在终端上打开课程。"),
    ("Examples:", "例如："),
    (
      "A lesson; without a name, where you were, or the first one that is not done.",
      "学习一课；不写名称时从上次的位置继续，或开始第一个未完成的课程。"
    ),
    (
      "On a terminal it goes on where you were. Without one it reads lines from standard input, starts afresh, and exits with 0 when the lesson was passed, else 1.",
      "在终端上会从上次的位置继续。否则从标准输入读取各行，从头开始，通过课程时退出状态为 0，否则为 1。"
    ),
    ("The course.", "课程列表。"), ("A world without a lesson: type anything.", "没有课程的环境，可以随意输入。"),
    (
      "The built-in worlds; with a name, its YAML to copy and edit.",
      "内置的环境；加上名称可得到它的 YAML，供复制修改。"
    ),
    ("Replay transcripts and grade what the replay shows.", "重放记录，并按重放的结果评分。"),
    (
      "Lines come from -c, else from standard input, else from the prompt.",
      "命令来自 -c，否则来自标准输入，否则来自提示符。"
    ),
    // Options.
    (
      "The percentage of the points that passes, 0 to 100; for a lesson 60 unless given.",
      "通过所需的得分百分比，0 到 100；课程默认为 60。"
    ),
    ("A lesson, by id or number.", "课程的名称或编号。"),
    ("A lesson, by id or number, if you want only what is asked about it.", "课程的名称或编号；只问与它有关的题。"),
    ("en or zh-Hans.", "en 或 zh-Hans。"),
    ("The seed of everything random.", "一切随机结果的种子。"), ("Whose progress it is.", "学习者，进度分别保存。"),
    ("Record the session to a file.", "把会话记录到文件。"), ("Begin the lesson anew.", "从头开始这一课。"),
    ("The folder of the lessons.", "课程所在的目录。"), ("As JSON.", "输出 JSON。"),
    ("A built-in world, or a world file.", "内置的环境，或环境文件。"),
    ("So many nodes instead (1 to 5000).", "改用这么多个节点（1 到 5000）。"),
    (
      "The prompt returns as soon as a command ends; step and continue move time.",
      "命令一结束就回到提示符；用 step 和 continue 推进时间。"
    ),
    ("One JSON object a line: line, out, err, exit.", "每行输出一个 JSON 对象：line、out、err、exit。"),
    ("A line to run.", "要运行的一行。"), ("A transcript.", "一份记录。"), ("A built-in world.", "内置的环境。"),
    // Practice.
    ("Questions, asked and judged by the model.", "测验：由模拟集群出题并判分。"),
    (
      "What is due comes first, then what is new. Without a terminal answers come from standard input, a line each; the exit status is 0 when all were wholly right, else 1.",
      "先复习到期的题，再出新题。没有终端时从标准输入读取答案，每行一个；全部答对时退出状态为 0，否则为 1。"
    ),
    (
      "Lessons by id or number, steps, or single questions; all when none is named.",
      "课程（名称或编号）、步骤或单个题目；不写则为全部。"
    ),
    ("How many questions.", "题目数量。"), ("The seed of names, numbers and order.", "名称、数字和顺序的种子。"),
    ("Only what was missed and is due.", "只复习答错且到期的题。"), ("Whose answers they are.", "作答者。"),
    ("One JSON object a question and an answer.", "每道题和每个答案输出一个 JSON 对象。"),
    (
      "Write the questions out instead: gift, aiken, anki, json or yaml.",
      "导出题目：gift、aiken、anki、json 或 yaml。"
    ),
    ("Ask the questions of a GIFT or Aiken file.", "使用 GIFT 或 Aiken 文件中的题目。"),
    (
      "A mock of the hands-on exams, judged by the state you leave.",
      "模拟实操考试，按集群的最终状态评分。"
    ),
    (
      "Words of its own: task N, tasks, flag, submit. Without a terminal lines come from standard input, and its end submits. Exit status: 0 passed, 1 not passed.",
      "考试命令：task N、tasks、flag、submit。没有终端时从标准输入读取各行，读完即交卷。退出状态：0 通过，1 未通过。"
    ),
    ("How long it lasts; 7 minutes a task where nothing is said.", "考试时长；不写时每题 7 分钟。"),
    ("How many tasks.", "题目数量。"), ("The seed of tasks, names and numbers.", "选题、名称和数字的种子。"),
    ("Only tasks about this; may be given several times.", "只考这个主题；可以写多次。"),
    ("Whose exam it is.", "考生。"),
    ("The result as JSON, on standard output alone.", "只在标准输出上以 JSON 给出结果。"),
    ("List all tasks instead.", "列出所有题目。"), ("Type the solutions, to prove them.", "输入参考解法，用于验证。"),
    ("Begin a new exam, although one is under way.", "即使有未交卷的考试，也重新开始。"),
    ("Questions as an interviewer asks them.", "模拟面试：像面试官那样提问。"),
    (
      "In the order of the interview text, or shuffled by --seed; what was weak, or was never asked, comes first.",
      "按面试题的顺序，或用 --seed 打乱；薄弱的和没问过的题优先。"
    ),
    ("The seed of their order.", "顺序的种子。"),
    (
      "Only tasks about this: cka, ckad, a topic, a lesson or a task; may be given several times.",
      "只考这个主题：cka、ckad、某个主题、课程或任务；可以写多次。"
    ),
    ("Print figures of the engine.", "输出引擎的各项指标。"),
    ("Leave out the world of 5,000 nodes.", "不测 5000 个节点的环境。"),
    ("Compare with tables of answers of real Kubernetes functions.", "与真实 Kubernetes 函数的结果表对照。"),
    ("A folder of tables.", "存放结果表的目录。"),
    ("How many disagreements of each table are shown.", "每张表最多显示多少处不一致。"),
    // Recordings and the course's own proof.
    (
      "Play a transcript as it looked, or paused at every line with the world live behind it.",
      "播放记录：按原样播放，或在每一行停下，环境可以继续操作。"
    ),
    ("So many times as fast; 0 is at once.", "播放速度的倍数；0 表示立即显示全部。"),
    ("Paused at every line, with the world live behind it.", "在每一行停下，环境可以继续操作。"),
    ("Play up to a line (counted from 1), then go on by hand.", "播放到某一行（从 1 数起），然后自己继续。"),
    ("Go on with the sandbox that you left last, with its past.", "继续上次离开的沙箱，保留其历史。"),
    (
      "A path is a transcript or a folder of them (*.cast). Exit status: 0 all passed, 1 something did not, 2 a file is no transcript, 4 one does not replay as it was recorded.",
      "路径是一份记录，或存放记录（*.cast）的目录。退出状态：0 全部通过，1 有未通过的，2 某个文件不是记录，4 某份记录重放的结果与记录不符。"
    ),
    ("Transcripts, or folders of them.", "记录，或存放记录的目录。"),
    ("text, json, csv, markdown or junit.", "text、json、csv、markdown 或 junit。"),
    ("Write the report to a file.", "把报告写入文件。"),
    (
      "So many transcripts at a time; as many as there are processors.",
      "同时处理多少份记录；默认与处理器数量相同。"
    ),
    (
      "Seconds of processor time that one transcript may take.", "每份记录最多可用的处理器时间（秒）。"
    ),
    (
      "Prove the course: solutions, wrong attempts, wrong predictions, claims, both languages.",
      "验证课程：解答、错误的尝试、错误的预测、各项陈述和两种语言。"
    ),
    (
      "Lessons (by id, number, folder or file), single questions or exam tasks, or practice for all of these; everything when none is named.",
      "课程（名称、编号、目录或文件）、单个题目或考试任务；practice 表示全部题目；不写则验证全部。"
    ),
    (
      "For how many learners' seeds questions and tasks are proved.", "用多少个学习者的种子来验证题目。"
    ),
    // Mistakes.
    (
      "kubestep: %: line 1: this is no asciicast: the first line is not a JSON object",
      "kubestep：%：这不是 asciicast 记录，第 1 行不是 JSON 对象"
    ),
    (
      "kubestep: %: line 1: an asciicast header of version 3 was expected here%",
      "kubestep：%：第 1 行应是 asciicast 第 3 版的文件头%"
    ),
    (
      "kubestep: %: line %: an event [seconds, code, text] was expected here",
      "kubestep：%：第 % 行应是一个事件 [秒数, 代码, 文本]"
    ),
    (
      "kubestep: there is no lesson %; did you mean %? There are %",
      "kubestep：没有课程 %；你是想输入 % 吗？现有：%"
    ),
    (
      "kubestep: % is there already and is not this session's recording; name a new file",
      "kubestep：% 已存在，而且不是本次会话的记录；请换一个文件名"
    ),
    ("kubestep: there is no transcript (*.cast) there", "kubestep：那里没有记录（*.cast）"),
    ("kubestep: --count takes a number from 1 to 1000", "kubestep：--count 接受 1 到 1000 的整数"),
    (
      "kubestep: --tasks takes 1 to 100, --minutes 1 to 1440",
      "kubestep：--tasks 接受 1 到 100，--minutes 接受 1 到 1440"
    ),
    ("kubestep: exams are about %", "kubestep：考试主题有：%"),
    ("kubestep: there are no questions about %; there are about %", "kubestep：没有关于 % 的题目；现有：%"),
    (
      "kubestep: --speed takes 0, or a number from 0.001 to 1000000",
      "kubestep：--speed 接受 0，或 0.001 到 1000000 的数"
    ),
    ("kubestep: --at takes a line from 1 to %", "kubestep：--at 接受 1 到 % 的行号"),
    ("kubestep: --jobs takes a number from 1 on", "kubestep：--jobs 接受大于 0 的整数"),
    (
      "kubestep: --limit takes a number of seconds from 1 to 86400",
      "kubestep：--limit 接受 1 到 86400 的秒数"
    ),
    (
      "kubestep: the lesson % is still to come; present: true in course.yaml takes it in",
      "kubestep：课程 % 尚未推出；在 course.yaml 中写上 present: true 即可加入"
    ),
    ("kubestep: there is no lesson %; there are %", "kubestep：没有课程 %；现有：%"),
    ("kubestep: there is no lesson %", "kubestep：没有课程 %"),
    ("kubestep: the lesson % is still to come", "kubestep：课程 % 尚未推出"),
    ("kubestep: --lang takes en or zh-Hans, not %", "kubestep：--lang 接受 en 或 zh-Hans，而不是 %"),
    ("kubestep: --nodes takes a number from 1 to 5000", "kubestep：--nodes 接受 1 到 5000 的整数"),
    ("kubestep: there is no world %; there are %", "kubestep：没有环境 %；现有：%"),
    ("kubestep: % is no folder of lessons", "kubestep：% 不是课程目录"),
    (
      "kubestep: KUBESTEP_LESSONS names %, which is no folder",
      "kubestep：KUBESTEP_LESSONS 指向 %，而它不是目录"
    ),
    (
      "kubestep: the lessons are not beside the program; name their folder with --lessons or KUBESTEP_LESSONS",
      "kubestep：程序旁边没有课程；请用 --lessons 或 KUBESTEP_LESSONS 指明目录"
    ),
    (
      "kubestep: %: no such file or directory; built-in worlds are %",
      "kubestep：没有文件 %；内置的环境有：%"
    ),
    ("kubestep: %: %; built-in worlds are %", "kubestep：%：%；内置的环境有：%"),
    ("kubestep: %: no such file or directory", "kubestep：%：没有那个文件或目录"),
    ("kubestep: %: permission denied", "kubestep：%：权限不够"),
    ("kubestep: %: is a directory", "kubestep：%：是一个目录"),
    (
      "kubestep: %: there is no question of GIFT or Aiken in it",
      "kubestep：% 中没有 GIFT 或 Aiken 格式的题目"
    ),
    (
      "kubestep: left out: %: it cannot be asked without a cluster",
      "kubestep：略去 %：没有集群就无法出这道题"
    ),
    ("kubestep: left out: %", "kubestep：略去：%"),
    ("kubestep: questions are written as %, not %", "kubestep：题目可以导出为 %，不支持 %"),
    ("kubestep: this version reports as %, not %", "kubestep：报告格式可以是 %，不支持 %"),
    ("kubestep: % is recorded in %", "kubestep：% 记录在 %"),
    ("kubestep: the recording breaks off here", "kubestep：记录到这里中断"),
    ("kubestep: line % came out differently: %", "kubestep：第 % 行的结果与记录不同：%"),
    ("kubestep: % cannot be used; it is kept as %", "kubestep：% 无法使用，已保留为 %"),
    ("kubestep: % is whole again", "kubestep：% 已重新完整"),
    (
      "kubestep: % cannot be written (%); what you do is kept until it can, or this session ends",
      "kubestep：% 无法写入（%）；内容会先保留，直到可以写入或会话结束"
    ),
  ])
}
