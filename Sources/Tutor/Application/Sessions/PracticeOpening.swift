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

  func begin(keeping progress: ProgressFiles? = nil, restart: RecordFile.Restart = .unavailable)
    throws -> TerminalDriver
  {
    let session = try factory.session(start, "")
    var files = try record.map { [try RecordFile.create($0, for: start, restart: restart)] } ?? []
    let own = progress?.newFile(start.kind, start.surroundings.language)
    if let own { files.insert(own, at: 0) }
    let driver = TerminalDriver(
      session, profile: profile, recording: Recording(header, try factory.identified(start), files))
    driver.ownFile = own
    driver.courseOptions = courseOptions
    return driver
  }

  /// Resumes the latest unfinished session, if there is one and `accepts` its start record.
  func goOn(
    _ progress: ProgressFiles, accepts: (SessionStart) -> Bool = { _ in true }
  ) throws -> TerminalDriver? {
    guard let resumption = latest(in: progress, accepts), let file = resumption.reopen(in: progress)
    else {
      return nil
    }
    return try driver(continuing: resumption, in: file, start.surroundings)
  }

  func driver(
    continuing resumption: Resumption, in file: TranscriptFile, _ surroundings: SessionSettings
  )
    throws -> TerminalDriver
  {
    let (session, recording) = try resumption.open(file, record: record, surroundings)
    let driver = TerminalDriver(session, profile: profile, recording: recording)
    driver.courseOptions = courseOptions
    return driver
  }

  /// The options that select this session's learner and course in another command.
  var courseOptions: [String] {
    (start.learner.isEmpty ? [] : ["--learner", start.learner])
      + (factory.folder.map { ["--lessons", $0] } ?? [])
  }

  /// Sandboxes that were only looked at give way to an earlier one.
  private func latest(
    in progress: ProgressFiles, _ accepts: (SessionStart) -> Bool
  ) -> Resumption? {
    let language = start.surroundings.language
    var untouched: Resumption?
    for attempt in progress.attempts(like: start, record: record)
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
