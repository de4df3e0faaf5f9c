import AppSupport
import Classroom
import Console
import Driver
import Lessons
import Replay
import Scoring
import Terminal
import TranscriptFormat

/// Shows a transcript's recorded output, while a replay reconstructs the learner's cluster so that
/// the viewer can inspect it. This is `kubestep play`.
///
/// A turn is one input with its output. `screen.stops` lists the positions that the viewer can jump
/// to, and moments are the notable points, such as a wrong answer, that are shown at a position.
@MainActor
package final class Player {
  private enum Mode { case playing, paused, prompt }

  private let transcript: Transcript
  private let screen: PlayerScreen
  private let keyboard: Keyboard?
  private let profile: TerminalProfile = .current()
  /// Nil if the transcript cannot be replayed, as for a course that is not installed. Timed
  /// playback still works then.
  private var cursor: ReplayCursor?
  /// Why `cursor` is nil.
  private var replayError: (any Error)?
  /// The number of inputs that have been shown.
  private var position: Int = 0
  private var mode: Mode = .prompt
  private var speed: Double = 1
  /// False while the viewer has only watched or pressed Enter. The player then exits at the end.
  private var isBrowsing: Bool = false
  /// The driver of the prompt at this position. It holds the viewer's changes to a copy of the
  /// cluster, and is discarded when the position changes.
  private var driver: TerminalDriver?

  package init(_ transcript: Transcript, _ factory: SessionFactory, _ keyboard: Keyboard?) {
    self.transcript = transcript
    self.keyboard = keyboard
    var replayed: [[ScoredItem]] = []
    do {
      var cursor = try ReplayCursor(transcript, factory)
      // Format 1 (release 0.2.0) has no recorded results, so a replay must compute them.
      for index in transcript.lines.indices where transcript.format == 1 && keyboard != nil {
        try cursor.go(to: index + 1)
        replayed.append(cursor.replay.changedItems)
      }
      try cursor.go(to: 0)
      self.cursor = cursor
    } catch { replayError = error }
    screen = PlayerScreen(
      transcript, lessons: factory.lessons(of: transcript), replayedItems: replayed)
  }

  package func play(speed: Double) throws {
    self.speed = speed
    mode = .playing
    screen.show(turn: 0, cursor?.replay)
    try run()
  }

  package func step(from first: Int) throws {
    if let replayError { throw replayError }
    if keyboard != nil, first > 1 { try jump(to: first) } else { try show(through: first) }
    guard position > 0 else { return }
    if profile.isInputTerminal { screen.showPromptAdvice() }
    try run()
  }

  /// Lets the viewer continue the learner's session.
  package func handOver(at first: Int) throws {
    if let replayError { throw replayError }
    try show(through: first)
    guard position > 0, let cursor else { return }
    // An archived lesson has no text, so only its console can be continued.
    let session: any Session =
      cursor.isArchived ? cursor.replay.session.console : cursor.replay.session
    throw ExitError(status: makeDriver(session, cursor).run(historyName: "play.history"))
  }

  private func run() throws {
    while true {
      switch try mode == .prompt ? readLine() : readKey() {
      case .quit: return
      case .next(.input) where position < transcript.lines.count: try advance()
      case .next(.input) where !isBrowsing || keyboard == nil: return
      case .next(let unit): try jump(to: screen.stops(unit).first { $0 > position }, unit)
      case .previous(let unit): try jump(to: screen.stops(unit).last { $0 < position }, unit)
      case .go(let unit, let number): try jump(to: screen.stop(unit, number: number), unit)
      case .list: screen.showList()
      case .help: Output.write(PlayerCommand.manual[CLIMessages.language])
      case .play: if keyboard != nil { mode = mode == .playing ? .paused : .playing }
      case .faster: speed = min(speed * 2, max(speed, 64))
      case .slower: speed = max(speed / 2, min(speed, 0.125))
      case .inspect:
        if let replayError {
          CLIMessages.message(ExitError(replayError).message + "\n")
        } else {
          mode = .prompt
          screen.showPromptAdvice()
        }
      }
    }
  }

  // MARK: Moving

  private func show(through last: Int) throws {
    screen.show(turn: 0, cursor?.replay)
    while position < min(last, transcript.lines.count) { try advance() }
  }

  private func advance() throws {
    position += 1
    driver = nil
    try cursor?.go(to: position)
    screen.show(turn: position, cursor?.replay)
    if profile.isOutputTerminal { screen.showMoments(at: position) }
  }

  private func jump(to target: Int?, _ unit: PlayerCommand.Unit = .input) throws {
    isBrowsing = true
    if mode == .playing { mode = .paused }
    guard let target else { return screen.sayThereIsNo(unit) }
    position = target
    driver = nil
    screen.showContext(of: target)
    try cursor?.go(to: target)
    screen.show(turn: target, cursor?.replay)
    screen.showMoments(at: target)
  }

  // MARK: Reading

  /// Waits for a key, or until the next input is due.
  private func readKey() throws -> PlayerCommand {
    guard let keyboard else { return .quit }
    defer { keyboard.clearStatus() }
    while true {
      keyboard.show(
        status: screen.statusLine(
          at: position, cursor?.replay, speed: mode == .playing ? speed : nil))
      let key: Keyboard.Key? = keyboard.read(
        timeout: mode == .playing ? Int(Double(screen.delay(after: position)) / speed) : nil)
      if Interrupts.take() { throw ExitError(status: 130) }
      guard let key else { if mode == .playing { return .next(.input) } else { continue } }
      if let command = PlayerCommand(key) {
        if ![.faster, .slower].contains(command) { isBrowsing = true }
        if command == .help { mode = .paused }
        return command
      }
      // Any other letter begins a command.
      if case .character(let letter) = key, letter.isASCII, letter.isLetter, cursor != nil {
        keyboard.unread()
        isBrowsing = true
        return .inspect
      }
    }
  }

  /// Runs the viewer's commands on a copy of the cluster, until a line is a player command.
  private func readLine() -> PlayerCommand {
    guard let cursor else { return .quit }
    var console: Console = cursor.replay.session.console
    console.settings.hidesCauses = false
    console.sessionSettings = SessionSettings(profile, CLIMessages.language)
    let prompt: TerminalDriver = driver ?? makeDriver(console, cursor)
    if driver == nil, profile.isOutputTerminal { screen.showStatus(at: position, cursor.replay) }
    driver = prompt
    prompt.ending = nil
    prompt.playbackPosition = "[\(position)/\(transcript.lines.count)] "
    prompt.run(historyName: "play.history")
    if case .player(let command)? = prompt.ending { return command }
    // When piped commands run out, the rest plays without pauses.
    return prompt.ending == .endOfInput && !profile.isInputTerminal ? .next(.input) : .quit
  }

  private func makeDriver(_ session: any Session, _ cursor: ReplayCursor) -> TerminalDriver {
    let recording = Recording(CastHeader(), SessionStart(kind: .sandbox))
    recording.adopt(cursor.replay.deferredFiles)
    let driver = SessionDriver(session, recording: recording, frontEnd: TerminalFrontEnd(profile))
    driver.frontEnd.viewFeed = cursor.feed
    return driver
  }
}
