import Messages
import Terminal

/// A command for the transcript player, typed at its prompt or pressed as a key.
package enum PlayerCommand: Hashable {
  package enum Unit: String { case input, step, mistake }

  case next(Unit)
  case previous(Unit)
  /// Jumps to the input, step or mistake with this number, counted from 1.
  case go(Unit, Int)
  case list, help, quit
  /// Starts or pauses timed playback.
  case play
  case faster, slower
  /// Opens the prompt.
  case inspect

  private static let chineseAliases: [String: String] = [
    "下一步": "next step", "上一步": "previous step", "下一个错误": "next mistake",
    "上一个错误": "previous mistake",
    "列表": "list", "播放": "play", "帮助": "help",
  ]

  /// Nil for a line that is meant for the cluster.
  ///
  /// - Parameter isScript: true for piped input, where `goto N` and `step N` are debugger commands.
  init?(_ line: String, isScript: Bool) {
    let alias: String? = isScript ? nil : Self.chineseAliases[line.trimmed]
    let words: [String] = (alias ?? line).split(separator: " ").map(String.init)
    guard words.count <= 2 else { return nil }
    let name: String = words.first ?? "next"
    let argument: String? = words.dropFirst().first
    switch (name, Unit(rawValue: argument ?? "input"), argument.flatMap { Int($0) }) {
    case ("next", let unit?, _), ("n", let unit?, _): self = .next(unit)
    case ("previous", let unit?, _), ("prev", let unit?, _), ("p", let unit?, _):
      self = .previous(unit)
    case ("input", _, let number?): self = .go(.input, number)
    case ("goto", _, let number?) where !isScript: self = .go(.input, number)
    case ("step", _, let number?) where !isScript: self = .go(.step, number)
    case ("mistake", _, let number?): self = .go(.mistake, number)
    case _ where argument != nil: return nil
    case ("mistake", _, _), ("m", _, _): self = .next(.mistake)
    case ("list", _, _), ("mistakes", _, _): self = .list
    case ("help", _, _), ("?", _, _): self = .help
    case ("play", _, _) where !isScript: self = .play
    case ("q", _, _) where !isScript: self = .quit
    default: return nil
    }
  }

  /// Nil for a key without a meaning.
  package init?(_ key: Keyboard.Key) {
    let keys: [Character: PlayerCommand] = [
      " ": .play, "q": .quit, "?": .help, "+": .faster, "=": .faster, "-": .slower,
      ".": .next(.input),
      ",": .previous(.input), "]": .next(.step), "[": .previous(.step), "m": .next(.mistake),
      "M": .previous(.mistake), "\r": .inspect, "\n": .inspect,
    ]
    switch key {
    case .right: self = .next(.input)
    case .left: self = .previous(.input)
    case .end: self = .quit
    case .character(let character):
      guard let command = keys[character] else { return nil }
      self = command
    }
  }

  package static let manual = Text(
    """
    At the prompt                     While playing
      Enter, previous                   Right, Left   next or previous input
      next step, previous step          ] [           next or previous step
      next mistake, previous mistake    m M           next or previous mistake
      goto N, step N, mistake N                       go there
      list                                            steps, mistakes and help
      play                              Space         play or pause
                                        + -           faster or slower
                                        Enter         open the prompt
      quit                              q             exit
    Any other line, such as kubectl get pods, why or map, runs on a copy of the
    learner's cluster at this moment. help all lists the tutor's commands.

    """,
    """
    在提示符下                        播放时
      回车、previous                    右、左方向键  下一条或上一条输入
      next step、previous step          ] [           下一步或上一步
      next mistake、previous mistake    m M           下一个或上一个错误
      goto N、step N、mistake N                       跳到指定的输入、步骤或错误
      list                                            列出步骤、错误和求助
      play                              空格          播放或暂停
                                        + -           加速或减速
                                        回车          打开提示符
      quit                              q             退出
    其他命令（如 kubectl get pods、why、map）会在此刻学习者集群的副本上运行。
    help all 列出教学命令。

    """)
}
