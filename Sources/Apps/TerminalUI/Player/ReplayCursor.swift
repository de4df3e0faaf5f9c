import AppSupport
import Classroom
import DiskReading
import Driver
import LiveView
import Replay
import Terminal
import TranscriptFormat

/// A replay that can move to any input. A `Replay` is a value, so the cursor keeps copies as it
/// advances, and moving backward restores a copy and repeats few inputs or none.
@MainActor
package struct ReplayCursor {
  private struct State {
    var replay: Replay
    /// An index into `transcript.parts`.
    let part: Int
    let isArchived: Bool
  }

  /// A longer transcript keeps evenly spaced copies, and replays from the nearest.
  private static let maximumCopies: Int = 250

  private let transcript: Transcript
  private let factory: SessionFactory
  /// The number of inputs between copies.
  private let spacing: Int
  private var state: State
  private var copies: [State]
  private(set) var feed = ViewFeed()

  package var replay: Replay { state.replay }
  /// True on an archived revision, which has no text to continue the lesson with.
  var isArchived: Bool { state.isArchived }

  package init(_ transcript: Transcript, _ factory: SessionFactory, canGoBack: Bool = true) throws {
    self.transcript = transcript
    self.factory = factory
    _ = try transcript.replayable()
    spacing = canGoBack ? transcript.lines.count / Self.maximumCopies + 1 : .max
    state = try Self.start(ofPart: 0, transcript, factory)
    copies = [state]
    feed.keepsPast = canGoBack
    feed.show(state.replay.session)
  }

  /// Moves to the state after `position` inputs. Throws an `ExitError` on Ctrl-C.
  package mutating func go(to position: Int) throws {
    guard position != replay.played, position <= transcript.lines.count else { return }
    let nearest: State = copies[min(position / spacing, copies.count - 1)]
    if position < replay.played || nearest.replay.played > replay.played { state = nearest }
    var progress = Progress(profile: .current())
    defer { progress.finish() }
    while replay.played < position {
      while replay.isAtEnd { state = try Self.start(ofPart: state.part + 1, transcript, factory) }
      progress.report("\(replay.played)/\(position)")
      guard state.replay.next(unless: { Interrupts.take() }) != nil else {
        throw ExitError(status: 130)
      }
      if replay.played / spacing == copies.count { copies.append(state) }
    }
    feed.add(replay.session, input: position > 0 ? transcript.lines[position - 1].record.line : "")
  }

  /// Starts a part's replay on the edition of the course that reproduces it best.
  private static func start(ofPart index: Int, _ transcript: Transcript, _ factory: SessionFactory)
    throws -> State
  {
    let part: Transcript.Part = transcript.parts[index]
    let candidates: [Edition] = try factory.candidates(for: part.start)
    let edition: Edition =
      candidates[0].isExact || candidates.count == 1
      ? candidates[0] : try Reproduction.best(transcript, part, factory).edition
    return State(
      replay: try factory.replay(transcript, part, on: edition, isHeadless: false), part: index,
      isArchived: edition.revision != nil)
  }
}
