import AppSupport
import Driver
import Grades
import LessonContent
import Lessons
import Narration
import Replay
import Scoring
import Terminal
import TranscriptFormat
import Typography

/// Prints the player's output: the recorded turns, the moments and the status. A position is a
/// number of inputs, so position 0 is the session's opening screen.
@MainActor
struct PlayerScreen {
  private let transcript: Transcript
  private let turns: [Transcript.Turn]
  private let moments: [Moment]
  private let mistakes: [Moment]
  private let steps: [Moment]
  /// The recorded score after each number of inputs.
  private var scores: [Int] = [0]
  private let profile: TerminalProfile = .current()

  init(_ transcript: Transcript, lessons: [Lesson], replayedItems: [[ScoredItem]]) {
    self.transcript = transcript
    turns = transcript.turns
    moments = Moments(transcript, turns: turns, replayedItems: replayedItems, lessons: lessons).all
    mistakes = moments.filter(\.isMistake)
    steps = moments.filter { $0.kind == .task }
    let changedItemsByInput: [[ScoredItem]] =
      replayedItems.count == transcript.lines.count
      ? replayedItems : transcript.lines.map(\.record.items)
    var scoreByID: [String: Int] = [:]
    var total: Int = 0
    for items in changedItemsByInput {
      for item in items {
        let previous: Int = scoreByID.updateValue(item.score, forKey: item.id) ?? 0
        total = total + item.score - previous
      }
      scores.append(total)
    }
  }

  /// The positions that `next` and `previous` can jump to.
  func stops(_ unit: PlayerCommand.Unit) -> [Int] {
    switch unit {
    case .input: Array(turns.indices)
    case .step: steps.map(\.position)
    case .mistake: mistakes.map(\.position)
    }
  }

  /// The position of the input, step or mistake with this number, or nil if there is none.
  func stop(_ unit: PlayerCommand.Unit, number: Int) -> Int? {
    switch unit {
    case .input: turns.indices.contains(number) ? number : nil
    case .step: steps.first { $0.text.hasPrefix("\(number). ") }?.position
    case .mistake: zip(1..., mistakes).first { $0.0 == number }?.1.position
    }
  }

  /// The delay before the next input, in milliseconds. The learner's recorded pause is clamped to
  /// between one and two seconds, which slows down a scripted run and skips long thinking.
  func delay(after position: Int) -> Int64 {
    transcript.lines.dropFirst(position).first.map {
      min(max($0.record.time - $0.record.promptTime, 1_000), 2_000)
    } ?? 0
  }

  // MARK: The recording

  func show(turn position: Int, _ replay: Replay?) {
    let turn: Transcript.Turn = turns[position]
    Output.replay(turn.before)
    if position > 0 {
      profile.show([
        Span(.emphasis, "\(position)> "),
        Span(.command, transcript.lines[position - 1].record.line), Span(.text, "\n"),
      ])
    }
    show(turn.output, coloredLike: replay?.spans ?? [])
    guard replay?.divergence?.number == position else { return }
    CLIMessages.message(
      localized(
        "kubestep: input \(position) now gives different output; playback shows the recorded screen\n",
        "kubestep：第 \(position) 条输入现在的输出有所不同；播放的是记录中的画面\n"))
  }

  /// Prints recorded output, which has no colors. A row that the replay also printed takes its
  /// colors from the replay's spans.
  private func show(_ recorded: String, coloredLike spans: [Span]) {
    guard profile.hasColor else { return Output.replay(recorded) }
    var colored: [Substring: StyledText] = [:]
    var row: (text: Substring, parts: [StyledText]) = ("", [])
    let printer = SpanPrinter(profile: profile)
    for span in spans {
      for run in (span.tinted?.laidOut(as: span.text) ?? TintedText(span.text, nil)).runs {
        for (index, text) in run.text.split(separator: "\n", omittingEmptySubsequences: false)
          .enumerated()
        {
          if index > 0 {
            colored[row.text] = StyledText(joining: row.parts)
            row = ("", [])
          }
          row.text += text
          row.parts += TintedText(String(text), run.tint).runs.map {
            printer.styled($0, in: span.style)
          }
        }
      }
    }
    for (index, text) in recorded.split(separator: "\n", omittingEmptySubsequences: false)
      .enumerated()
    {
      if index > 0 { Output.write("\n") }
      if let styled = colored[text] { Output.write(styled) } else { Output.replay(String(text)) }
    }
  }

  /// Marks a jump, and repeats the end of what the learner was responding to.
  func showContext(of position: Int) {
    say(.note, "\n" + localized("... at input \(position) ...", "……第 \(position) 条输入……"))
    guard position > 0, !steps.contains(where: { $0.position == position }) else { return }
    Output.replay(
      turns[position - 1].output.split(separator: "\n").suffix(8).map { $0 + "\n" }.joined())
  }

  // MARK: Moments

  func showMoments(at position: Int) {
    for (number, moment) in zip(1..., mistakes) where moment.position == position {
      let count: String = localized(
        "Mistake \(number) of \(mistakes.count). ", "第 \(number) 个错误（共 \(mistakes.count) 个）。")
      say(.wrong, count + moment.label(CLIMessages.language))
    }
  }

  func showList() {
    var number: Int = 0
    for moment in moments {
      if moment.isMistake { number += 1 }
      let command: String = moment.isMistake ? "mistake \(number)" : "input \(moment.position)"
      let label: String = moment.label(CLIMessages.language, width: max(30, profile.columns - 17))
      let style: Span.Style =
        if moment.isMistake { .wrong } else if moment.isHelp { .hint } else { .text }
      profile.show([
        Span(.command, command.padded(to: moment.kind == .task ? 13 : 16)),
        Span(style, label + "\n"),
      ])
    }
    if moments.isEmpty { say(.note, localized("There are no steps or mistakes.", "没有步骤，也没有错误。")) }
  }

  func sayThereIsNo(_ unit: PlayerCommand.Unit) {
    let count: Int = unit == .input ? transcript.lines.count : stops(unit).count
    let name: String =
      switch unit {
      case .input: "条输入"
      case .step: "个步骤"
      case .mistake: "个错误"
      }
    say(
      .note,
      localized(
        "No \(unit.rawValue) there: this transcript has \(count).", "无法跳转：这份记录共有 \(count) \(name)。")
    )
  }

  // MARK: Status

  private func score(at position: Int, _ replay: Replay?) -> String {
    let maximum: Int = Points(replay?.session.items ?? transcript.items).maximum
    let points: String = Points(score: scores[position], maximum: maximum).text
    return maximum > 0 ? localized("score " + points, "得分 " + points) : ""
  }

  func showStatus(at position: Int, _ replay: Replay) {
    let seen: String = "\(mistakes.count { $0.position <= position })/\(mistakes.count)"
    let facts: [String] = [
      score(at: position, replay), localized("mistakes " + seen, "错误 " + seen),
      steps.last { $0.position <= position }?.text ?? "",
    ]
    say(.note, facts.filter { !$0.isEmpty }.joined(separator: " · ").truncated(to: profile.columns))
  }

  /// - Parameter speed: nil while paused.
  func statusLine(at position: Int, _ replay: Replay?, speed: Double?) -> String {
    let state: String = speed.map { Int($0 * 1_000).points + "x" } ?? localized("Paused", "已暂停")
    let keys: String =
      speed == nil
      ? localized("Space play  m/M mistake  Enter commands  ? help", "空格 播放  m/M 错误  回车 输入命令  ? 帮助")
      : localized(
        "Space pause  +/- speed  m/M mistake  ? help  q quit", "空格 暂停  +/- 调速  m/M 错误  ? 帮助  q 退出")
    return
      " \(state)  \(position)/\(transcript.lines.count)  \(score(at: position, replay)) | \(keys)"
  }

  func showPromptAdvice() {
    let words: Message.Words = Message(
      "Enter plays the next input. Also try `next mistake`, `previous`, `list`, `play`, `help` or `quit`. Other commands run on a copy of the learner's cluster.",
      "回车播放下一条输入，也可以输入 `next mistake`、`previous`、`list`、`play`、`help` 或 `quit`。其他命令会在学习者集群的副本上运行。")[
        CLIMessages.language]
    var span = Span(.note, CLIMessages.fitted(words.plain + "\n"))
    span.tinted = words.tinted
    profile.show([span])
  }

  private func say(_ style: Span.Style, _ text: String) {
    profile.show([Span(style, CLIMessages.fitted(text + "\n"))])
  }
}
