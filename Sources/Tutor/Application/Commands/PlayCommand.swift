import ArgumentParser
import Console
import FoundationEssentials
import Glibc
import Terminal
import Transcripts

/// `kubestep play FILE`: a transcript as it looked, or live again.
struct PlayCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "play",
    abstract:
      "Play a transcript as it looked, or paused at every line with the world live behind it.")

  @Argument(help: "A transcript.") var file: String
  @Option(help: "So many times as fast; 0 is at once.") var speed: String = "1"
  @Flag(help: "Paused at every line, with the world live behind it.") var step = false
  @Option(help: "Play up to a line (counted from 1), then go on by hand.") var at: Int?
  @Option(help: "The folder of the lessons.") var lessons: String?
  @Option(help: .language) var lang: String?

  mutating func run() throws {
    let asked = self
    try MainActor.assumeIsolated { try asked.start() }
  }

  @MainActor private func start() throws {
    _ = try Languages.chosen(lang)
    let transcript = try TranscriptFiles.read(file)
    guard let factor = Double(speed), factor == 0 || (0.001...1_000_000).contains(factor) else {
      throw Leave(
        status: 2, message: "kubestep: --speed takes 0, or a number from 0.001 to 1000000")
    }
    Interrupts.install()
    if step || at != nil { return try playLive(transcript) }
    let isFast = factor == 0 || !TerminalProfile.current().isOutputTerminal
    for event in transcript.events {
      if !isFast {
        // Pauses are capped at two seconds, so that the viewer need not sit through the learner's thinking.
        wait(Double(min(event.milliseconds, 2_000)) / 1_000 / factor)
      }
      if Interrupts.take() { throw Leave(status: 130) }
      if event.code == "o" { Output.replay(event.data) }
    }
    if transcript.isTorn || transcript.start != nil && !transcript.isComplete {
      Speech.message("kubestep: the recording breaks off here\n")
    }
  }

  /// Waits so many seconds, or until Ctrl-C.
  private func wait(_ seconds: Double) {
    var left = seconds
    while left > 0, !Interrupts.isPending {
      usleep(UInt32(min(left, 0.05) * 1_000_000))
      left -= 0.05
    }
  }

  @MainActor private func playLive(_ transcript: Transcript) throws {
    _ = try TranscriptFiles.replayable(transcript, file)
    if let at, !(1...max(1, transcript.lines.count)).contains(at) {
      throw Leave(
        status: 2, message: "kubestep: --at takes a line from 1 to \(transcript.lines.count)")
    }
    try LivePlayback(transcript, SessionFactory(lessons: lessons), isStepping: step, firstPause: at)
      .run()
  }
}
