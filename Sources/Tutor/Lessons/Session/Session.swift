import Console
import Pictures
import Scoring
import Snapshots
import Timeline

/// One run of a lesson, a quiz, an interview, an exam or the sandbox, driven one line at a time.
///
/// A session is determined by its inputs: the same lines, files, edits, interrupts, settings and
/// times give the same output and the same points in every process. Recording, grading and resuming
/// rely on that.
///
/// Code that drives, records, grades or draws a session uses the values that these protocols
/// report, and never names a concrete session type:
///
/// - `RunningSession` runs a line to its end. The others extend it.
/// - `PromptSession` has completion, replies to questions, and navigation.
/// - `ScoredSession` has the current step and the points earned.
/// - `ReplayableSession` has the decisions that a transcript stores for each line.
/// - `LessonSession` and `ExamSession` have what only that kind of session has.
///
/// Each session type has a `CommandTable`, which is the source for command dispatch, `help`,
/// completion and the command reference in `docs/reference/commands.md`.
package protocol Session: PromptSession, ReplayableSession {
  /// The picture for the step or the pause on the screen.
  var focus: Focus { get }
  /// How often an incident has changed the world unseen. No picture may compare across that.
  var hiddenSetups: Int { get }
  /// Nil unless the session is a lesson.
  var asLesson: (any LessonSession)? { get set }
  /// Nil unless the session is an exam.
  var asExam: (any ExamSession)? { get set }
}

extension Session {
  package var focus: Focus { Focus() }
  package var hiddenSetups: Int { 0 }

  package var asLesson: (any LessonSession)? {
    get { nil }
    set {}
  }

  package var asExam: (any ExamSession)? {
    get { nil }
    set {}
  }
}

extension Console: Session {
  package var mode: SessionMode { .sandbox }
  package var console: Console { self }

  package func submit(answer: SessionInput.Answer) { preconditionFailure("a sandbox asks nothing") }

  package var shortPrompt: String {
    // The past is marked whether or not the learner has only looked at it (`isLookingBack`).
    // `promptElsewhere` is the prompt of an interactive program or SSH session.
    (isLookingBack || timeline.isInPast ? pastMarker : "") + (promptElsewhere ?? "$ ")
  }

  package mutating func takeSpans() -> [Span] {
    let notes: [Span] = drainNotes().map { Span(.limitation, $0 + "\n") }
    return drainPieces().map { Span($0) } + notes
  }
}
