import Console
import Terminal
import Transcripts
import Tree

/// Replays a transcript for the live view while timed playback prints its recorded screen.
@MainActor
struct ViewedReplay {
  private let transcript: Transcript
  private let factory: SessionFactory
  private var parts: ArraySlice<Transcript.Part>
  private var replay: Replay?
  private var feed = ViewFeed()

  init(_ transcript: Transcript, _ factory: SessionFactory) throws {
    (self.transcript, self.factory) = (transcript, factory)
    parts = transcript.parts[...]
    try openNextPart()
  }

  /// Runs the next input if this event is its record, which follows its output.
  mutating func follow(_ event: CastEvent) throws {
    guard event.code == "k", let record = try? Value(json: event.data),
      transcript.format == 1 ? record["format"] == nil : record["what"] == "line"
    else { return }
    while replay?.isAtEnd == true, !parts.isEmpty { try openNextPart() }
    guard replay?.next(unless: { Interrupts.isPending }) != nil, let replay else { return }
    feed.add(replay.session, input: transcript.lines[replay.played - 1].record.line)
  }

  private mutating func openNextPart() throws {
    guard let part = parts.popFirst() else { return }
    let opened = try factory.playback(of: transcript, part).replay
    replay = opened
    feed = ViewFeed()
    feed.show(opened.session)
  }
}
