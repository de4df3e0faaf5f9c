import AppSupport
import DiskReading
import Driver
import LessonContent
import Messages
import Replay
import TranscriptFormat
import Web

/// Turns transcripts into self-contained web pages, in the language of `CLIMessages`.
enum TranscriptPages {
  /// The page with the pictures of a replay. The replay has no limits of its own, so it belongs in
  /// a worker process.
  ///
  /// - Parameters:
  ///   - stop: an input at which an earlier attempt failed, and why. The replay ends before it,
  ///     and its frames have no details.
  ///   - willPlay: called with each input and its number.
  static func replayed(
    _ transcript: Transcript, _ factory: SessionFactory, stop: (input: Int, reason: String)? = nil,
    willPlay: (Int, String) -> Void = { _, _ in }
  ) -> String {
    var page = TranscriptPage(transcript, language: CLIMessages.language)
    page.lessons = factory.lessons(of: transcript)
    if stop != nil { page.omitDetails() }
    do {
      // As in `grade`, a modified file is replayed as far as it can be read.
      if transcript.start == nil || transcript.changedAt == nil { _ = try transcript.replayable() }
      try replay(transcript, factory, into: &page, before: stop?.input ?? .max, willPlay)
      if let stop { page.stopReplay(reason: stop.reason) }
    } catch let error as TranscriptError {
      page.stopReplay(reason: error.problem[CLIMessages.language])
    } catch {
      page.stopReplay(reason: ExitError(error).reason)
    }
    return page.html
  }

  /// The page of a transcript whose replay failed.
  static func terminalOnly(
    _ transcript: Transcript, reason: String, lessons: [Lesson] = [],
    language: Language = CLIMessages.language
  ) -> String {
    var page = TranscriptPage(transcript, language: language)
    page.lessons = lessons
    page.stopReplay(reason: reason)
    return page.html
  }

  private static func replay(
    _ transcript: Transcript, _ factory: SessionFactory, into page: inout TranscriptPage,
    before end: Int, _ willPlay: (Int, String) -> Void
  ) throws {
    for part in transcript.parts {
      let candidates = try factory.candidates(for: part.start)
      // Choosing among editions plays every input, so skip it if one of them is known to fail.
      let edition =
        candidates[0].isExact || candidates.count == 1 || end <= part.range.upperBound
        ? candidates[0]
        : try Reproduction.best(transcript, part, factory, willPlay: willPlay).edition
      willPlay(0, "")
      var replay = try factory.replay(transcript, part, on: edition, isHeadless: false)
      // The page shows the recorded terminal, so the replay need not repeat generated load.
      replay.omitLoads()
      page.begin(replay, isSameContent: edition.isExact && edition.revision == nil)
      for index in part.range {
        guard index + 1 < end, page.acceptsFrames else { return }
        willPlay(index + 1, transcript.lines[index].record.line)
        replay.nextTrustingScreen()
        page.add(replay)
      }
    }
  }
}
