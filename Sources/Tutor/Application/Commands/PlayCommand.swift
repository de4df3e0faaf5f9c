import ArgumentParser
import Console
import LessonContent
import Platform
import Resources
import Shell
import Terminal
import Transcripts

/// `kubestep play FILE|LESSON`: a transcript as it looked, or live again.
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
      "Play up to this input (counting from 1), then take over the session.",
      "播放到指定的输入（从 1 开始计数），然后由你接着操作。", valueName: "number")) var at: Int?
  @Option(help: .lessons) var lessons: String?
  @Option(help: .language) var lang: String?
  @OptionGroup var reading: AllowReadOptions
  @OptionGroup var view: ViewOptions

  mutating func run() throws {
    if CourseDisk.isFolder(file),
      let folder = try? CourseFolder.path(named: file, lessons: lessons),
      let id = try LoadedCourse(folder).namedLesson
    {
      lessons = folder
      file = try latestRun(of: id)
    } else if (try? FileStatus(of: file).isDirectory) != false, !file.contains("/"),
      !file.contains(".")
    {
      file = try latestRun(of: file)
    }
    let asked = self
    try MainActor.assumeIsolated { try asked.start() }
  }

  /// The path of the learner's latest transcript of a lesson.
  private func latestRun(of name: String) throws -> String {
    let factory = SessionFactory(lessons: lessons)
    let course: Course = try factory.classroom().course
    guard let id = course.find(name)?.id else {
      let near: String? = Spelling.nearest(to: name, among: course.present.map(\.id))
      let advice: Text =
        near.map { Text("; did you mean \($0)?", "；你是想输入 \($0) 吗？") } ?? Text("", "")
      throw ExitError(
        path: name, Text("no such file or lesson" + advice.english, "没有这个文件或课程" + advice.chinese))
    }
    if let run = ProgressFiles.latestRun(of: id, in: course, learner: learner) { return run.path }
    let command: String = (["kubestep", "learn", id] + factory.options(for: learner ?? ""))
      .map(LearnCommand.shellWord).joined(separator: " ")
    throw ExitError(
      Text(
        "no run of \(id) is saved yet. To start the lesson, run:\n  \(command)",
        "还没有 \(id) 的学习记录。开始这一课请运行：\n  \(command)"))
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
