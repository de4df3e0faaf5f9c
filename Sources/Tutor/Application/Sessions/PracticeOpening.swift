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

  func begin(keeping progress: ProgressFiles? = nil) throws -> TerminalDriver {
    let session = try factory.session(start, "")
    var files = try record.map { [try TranscriptFile.named($0)] } ?? []
    let own = progress?.newFile(start.kind, start.surroundings.language)
    if let own { files.insert(own, at: 0) }
    let driver = TerminalDriver(
      session, profile: profile, recording: Recording(header, try factory.identified(start), files))
    driver.ownFile = own
    return driver
  }

  /// Resumes the latest unfinished session, if there is one and `accepts` its start record.
  func goOn(
    _ progress: ProgressFiles, accepts: (SessionStart) -> Bool = { _ in true }
  ) throws -> TerminalDriver? {
    guard let resumption = latest(in: progress, accepts), let file = resumption.reopen() else {
      return nil
    }
    let (session, recording) = try resumption.open(file, record: record, start.surroundings)
    return TerminalDriver(session, profile: profile, recording: recording)
  }

  /// Sandboxes that were only looked at give way to an earlier one.
  private func latest(
    in progress: ProgressFiles, _ accepts: (SessionStart) -> Bool
  ) -> Resumption? {
    let language = start.surroundings.language
    var untouched: Resumption?
    for attempt in progress.attempts(start.kind, language)
    where attempt.transcript.start.map(accepts) == true {
      guard !attempt.isComplete, let resumption = Resumption(attempt, factory, language) else {
        break
      }
      if resumption.session.hasActed { return resumption }
      untouched = untouched ?? resumption
    }
    return untouched
  }

  private var header: CastHeader {
    CastHeader(profile, command: "kubestep \(start.kind)")
  }
}
