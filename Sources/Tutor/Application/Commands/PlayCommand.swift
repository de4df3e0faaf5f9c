import ArgumentParser
import Console
import Platform
import Resources
import Terminal
import Transcripts

/// `kubestep play FILE`: a transcript as it looked, or live again.
struct PlayCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "play",
    abstract: localized("Play back a transcript.", "回放会话记录。"))

  @Argument(help: .localized("The transcript.", "记录文件。")) var file: String
  @Option(help: .localized("Speed multiplier; 0 prints everything at once.", "播放倍速；0 表示立即显示全部内容。"))
  var speed: String = "1"
  @Flag(
    help: .localized(
      "Pause after each input so that you can inspect the cluster.", "每条输入后暂停，以便查看集群。")) var step =
    false
  @Option(
    help: .localized(
      "Play up to this input (counting from 1), then take over the session.",
      "播放到指定的输入（从 1 开始计数），然后由你接着操作。", valueName: "number")) var at: Int?
  @Option(help: .lessons) var lessons: String?
  @Option(help: .language) var lang: String?
  @OptionGroup var reading: AllowReadOptions
  @OptionGroup var view: ViewOptions

  mutating func run() throws {
    let asked = self
    try MainActor.assumeIsolated { try asked.start() }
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
    var viewed =
      try view.isEnabled ? ViewedReplay(transcript, SessionFactory(lessons: lessons)) : nil
    let isFast = factor == 0 || !view.isEnabled && !TerminalProfile.current().isOutputTerminal
    for event in transcript.events {
      if !isFast {
        // Pauses are capped at two seconds, so that the viewer need not sit through the learner's thinking.
        wait(Double(min(event.milliseconds, 2_000)) / 1_000 / factor)
      }
      if Interrupts.take() { throw ExitError(status: 130) }
      if event.code == "o" { Output.replay(event.data) }
      try viewed?.follow(event)
    }
    if transcript.isTorn || transcript.start != nil && !transcript.isComplete {
      CLIMessages.warn(Text("the transcript ends unexpectedly", "记录在此处意外中断"))
    }
    LiveView.waitBeforeExit()
  }

  /// Waits so many seconds, or until Ctrl-C.
  private func wait(_ seconds: Double) {
    var left = seconds
    while left > 0, !Interrupts.isPending {
      SystemClock.sleep(seconds: min(left, 0.05))
      left -= 0.05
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
    try LivePlayback(transcript, SessionFactory(lessons: lessons), isStepping: step, firstPause: at)
      .run()
  }
}
