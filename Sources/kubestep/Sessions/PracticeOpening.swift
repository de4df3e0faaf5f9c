import Console
import Lessons
import Resources
import Terminal
import Transcripts

/// Begins a sandbox, a quiz, an interview or an exam, or goes on with one, and writes it down.
@MainActor
struct PracticeOpening {
  let factory: SessionFactory
  let profile: TerminalProfile
  let start: SessionStart
  /// The file that `--record` names.
  let record: String?

  func begin(keeping progress: ProgressFiles? = nil) throws -> SessionDriver {
    let session = try factory.session(start, "")
    var files = try record.map { [try TranscriptFile.named($0)] } ?? []
    let own = progress?.newFile(start.kind, start.surroundings.language)
    if let own { files.append(own) }
    let driver = SessionDriver(
      session, profile: profile, recording: Recording(header, start, files))
    driver.ownFile = own
    return driver
  }

  /// Goes on with a recording that was broken off: its lines are played again, and its clock goes on from the last of them.
  /// Nil where there is none, or where it no longer plays as it did.
  func goOn(_ progress: ProgressFiles) throws -> SessionDriver? {
    guard let (last, replay) = latest(in: progress),
      let file = TranscriptFile.goOn(last.path, after: last.transcript.wholeBytes)
    else { return nil }
    var files = [file]
    if let record {
      let text = String(
        decoding: last.text.utf8.prefix(last.transcript.wholeBytes), as: UTF8.self)
      files.append(try TranscriptFile.named(record, holding: text))
    }
    var here = replay.session
    here.surroundings = start.surroundings
    if var exam = here as? Exam {
      exam.welcomeBack()
      here = exam
    }
    return SessionDriver(
      here, profile: profile,
      recording: Recording(continuing: last.transcript, here, files))
  }

  /// The recording to go on with, played again. Sandboxes that were only looked at give way to an earlier one.
  private func latest(in progress: ProgressFiles) -> (ProgressFiles.Attempt, Replay)? {
    var untouched: (ProgressFiles.Attempt, Replay)?
    for attempt in progress.attempts(start.kind, start.surroundings.language) {
      guard !attempt.isComplete, let begun = attempt.transcript.start,
        let session = try? factory.session(begun, attempt.path)
      else { break }
      var replay = Replay(attempt.transcript, session: session)
      guard replay.finish(unless: { Interrupts.take() }), replay.divergence == nil else { break }
      if (replay.session as? Console)?.hasActed ?? true { return (attempt, replay) }
      untouched = untouched ?? (attempt, replay)
    }
    return untouched
  }

  private var header: CastHeader {
    CastHeader(profile, command: "kubestep \(start.kind)")
  }
}
