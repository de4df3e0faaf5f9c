import Console
import Lessons
import Resources
import Terminal
import Transcripts

/// Opens a lesson for a learner: anew, or where the last recording of it ends.
///
/// To come back is to play that recording again, with the files and edits that are in it: all is there that was made, and
/// nothing counts that was not done.
@MainActor
struct LessonOpening {
  let factory: SessionFactory
  let lesson: Lesson
  let header: CastHeader
  let seed: UInt64
  let learner: String
  let progress: ProgressFiles?
  /// The file that `--record` names.
  var record: String?
  /// True when the language was requested explicitly, rather than taken from where the learner left the lesson.
  let isLanguageChosen: Bool

  /// A lesson that is open, with what writes it down.
  struct Opened {
    let session: any Session
    let recording: Recording
    /// The newly created progress file, if any; not needed when nothing is typed.
    var newFile: TranscriptFile?
    /// True when the learner resumes the lesson and should be told where they are.
    var isBack = false
    /// True when the learner has chosen to review a finished lesson.
    var isReview: Bool = false
    var note: Text?
  }

  private func start(_ surroundings: SessionSettings, after earlier: [ScoredItem] = [])
    -> SessionStart
  {
    var start = SessionStart(
      kind: "lesson", setup: LoadedCourse.setup(lesson, after: earlier), surroundings: surroundings,
      seed: seed)
    start.learner = learner
    return start
  }

  func latestAttempt(_ surroundings: SessionSettings) -> ProgressFiles.Attempt? {
    progress?.attempts(like: start(surroundings), record: record).first
  }

  /// - Parameter attempt: its number; a new one where none is given.
  func begin(
    _ surroundings: SessionSettings, after earlier: [ScoredItem] = [], attempt: Int? = nil,
    restart: RecordFile.Restart = .available
  ) throws -> Opened {
    let start: SessionStart = start(surroundings, after: earlier)
    let walkthrough = try factory.classroom().begin(
      lesson, seed: seed, surroundings, after: earlier)
    var files = try record.map { [try RecordFile.create($0, for: start, restart: restart)] } ?? []
    let file = progress?.newFile(lesson.id, attempt: attempt, surroundings.language)
    if let file { files.insert(file, at: 0) }
    return Opened(
      session: walkthrough, recording: Recording(header, try factory.identified(start), files),
      newFile: file)
  }

  /// Goes on with an attempt; `surroundings` are today's.
  func goOn(
    _ attempt: ProgressFiles.Attempt, _ progress: ProgressFiles, _ surroundings: SessionSettings
  ) throws -> Opened {
    guard let resumption = Resumption(attempt, factory, surroundings.language) else {
      return try begin(surroundings)
    }
    let reopened: TranscriptFile? = resumption.reopen(in: progress)
    let note: Text? = reopened == nil ? Self.open : resumption.note
    let file: TranscriptFile = reopened ?? resumption.copy(to: progress, number: attempt.number)
    var today = surroundings
    if !isLanguageChosen { today.language = resumption.session.surroundings.language }
    let (session, recording) = try resumption.open(file, record: record, today)
    guard session.mode == .lesson else { return try begin(surroundings) }
    return Opened(session: session, recording: recording, isBack: true, note: note)
  }

  private static let open = Text(
    "This lesson is also open in another window. Both sessions are saved, and next time you resume the one that is further along.",
    "这一课也在另一个窗口中打开。两边都会保存；下次从进度更远的那个继续。")
}
