import AppSupport
import ArgumentParser
import DiskReading
import Driver
import LiveView
import Messages
import Platform
import Replay
import Terminal
import TerminalUI
import TranscriptFormat
import Tree

/// `kubestep play FILE|LESSON`: shows a transcript's recorded output, or replays it so that the
/// viewer can inspect the cluster or take over.
struct PlayCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "play",
    abstract: localized("Play back a transcript.", "回放会话记录。"))

  @Argument(
    help: .localized(
      "A transcript, or a lesson's ID, number or folder for your latest run of it.",
      "记录文件；也可以是课程的 ID、编号或目录，表示你最近一次学习该课的记录。")) var file: String
  @Option(
    help: .localized(
      "The learner whose run of the lesson to play.", "回放哪位学习者的课程记录。", valueName: "id"))
  var learner: String?
  @Option(help: .localized("Speed multiplier; 0 prints everything at once.", "播放倍速；0 表示立即显示全部内容。"))
  var speed: String = "1"
  @Flag(
    help: .localized(
      "Pause after each input so that you can inspect the cluster.", "每条输入后暂停，以便查看集群。")) var step =
    false
  @Option(
    help: .localized(
      "Play up to this input (counting from 1), then take over the session, or pause with --step.",
      "播放到指定的输入（从 1 开始计数），然后由你接着操作；与 --step 同用时则在该处暂停。", valueName: "number")) var at: Int?
  @Option(help: .lessons) var lessons: String?
  @Option(help: .language) var lang: String?
  @OptionGroup var reading: AllowReadOptions
  @OptionGroup var encoding: EncodingOption
  @OptionGroup var view: ViewOptions

  mutating func run() throws {
    if CourseDisk.isFolder(file),
      let folder = try? CourseFolder.path(named: file, lessons: lessons),
      let id = try LoadedCourse(folder).namedLesson
    {
      lessons = folder
      file = try LatestRun.path(of: id, learner: learner, SessionFactory(lessons: lessons))
    } else if LatestRun.isName(file) {
      file = try LatestRun.path(of: file, learner: learner, SessionFactory(lessons: lessons))
    }
    let command = self
    try MainActor.assumeIsolated { try command.start() }
  }

  @MainActor private func start() throws {
    try reading.apply()
    let language = try Languages.chosen(lang)
    let transcript = try TranscriptFiles.read(file)
    guard let factor = Double(speed), factor == 0 || (0.001...1_000_000).contains(factor) else {
      throw ExitError(
        Text(
          "--speed must be 0 or between 0.001 and 1000000", "--speed 应为 0，或 0.001 到 1000000 之间的数"))
    }
    if view.isEnabled { _ = try TranscriptFiles.replayable(transcript, file) }
    try view.start(language)
    Interrupts.install()
    if step || at != nil { return try playLive(transcript) }
    let profile: TerminalProfile = .current()
    if factor > 0, !transcript.lines.isEmpty, let keyboard = Keyboard(profile) {
      try Player(transcript, SessionFactory(lessons: lessons), keyboard).play(speed: factor)
    } else {
      try stream(transcript, factor)
    }
    if transcript.isTorn || transcript.start != nil && !transcript.hasEndRecord {
      CLIMessages.warn(Text("the transcript ends unexpectedly", "记录在此处意外中断"))
    }
    LiveView.waitBeforeExit()
  }

  /// Prints the recorded output without keyboard controls. `factor` is the speed, and 0 means no
  /// pauses.
  @MainActor private func stream(_ transcript: Transcript, _ factor: Double) throws {
    var cursor: ReplayCursor? =
      view.isEnabled
      ? try ReplayCursor(transcript, SessionFactory(lessons: lessons), canGoBack: false) : nil
    let isFast = factor == 0 || !view.isEnabled && !TerminalProfile.current().isOutputTerminal
    for event in transcript.events {
      if !isFast {
        // Pauses are capped at two seconds, to skip the learner's thinking time.
        wait(Double(min(event.milliseconds, 2_000)) / 1_000 / factor)
      }
      if Interrupts.take() { throw ExitError(status: 130) }
      // An "o" event is asciicast output. A "k" event is a kubestep record, such as an input.
      if event.code == "o" { Output.replay(event.data) }
      if let played = cursor?.replay.played, event.code == "k",
        (try? Value(json: event.data)).map(transcript.isInput) == true
      {
        try cursor?.go(to: played + 1)
      }
    }
  }

  /// Sleeps for the duration, or until Ctrl-C.
  private func wait(_ seconds: Double) {
    var remaining = seconds
    while remaining > 0, !Interrupts.isPending {
      SystemClock.sleep(seconds: min(remaining, 0.05))
      remaining -= 0.05
    }
  }

  @MainActor private func playLive(_ transcript: Transcript) throws {
    _ = try TranscriptFiles.replayable(transcript, file)
    if let at, !(1...max(1, transcript.lines.count)).contains(at) {
      throw ExitError(option: "--at", outside: 1...max(1, transcript.lines.count))
    }
    if Double(speed) != 1 {
      Output.message(
        localized(
          "kubestep: --speed has no effect with --step or --at\n",
          "kubestep：使用 --step 或 --at 时，--speed 不起作用\n"))
    }
    let player = Player(transcript, SessionFactory(lessons: lessons), Keyboard(.current()))
    if step { try player.step(from: at ?? 1) } else { try player.handOver(at: at ?? 1) }
  }
}
