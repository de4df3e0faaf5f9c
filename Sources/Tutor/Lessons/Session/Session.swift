import Console
import Timeline

/// A conversation at a prompt, line by line: the sandbox, a lesson, an exam.
///
/// A session is its inputs: the same lines, files, edits, interrupts, surroundings and times give the same output and
/// the same points in every process. That is what recordings, grades and resuming are made of.
package protocol Session: PromptSession, ReplayableSession, PicturedSession {}

extension Console: Session {
  package var mode: SessionMode { .sandbox }
  package var console: Console { self }

  package var shortPrompt: String {
    (isLookingBack || timeline.isInPast ? pastMarker : "") + (promptElsewhere ?? "$ ")
  }

  package mutating func takeSpans() -> [Span] {
    let notes: [Span] = drainNotes().map { Span(.limitation, $0 + "\n") }
    return drainPieces().map { Span($0) } + notes
  }
}
