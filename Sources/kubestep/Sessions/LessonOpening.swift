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
    var walkthrough: Walkthrough
    let recording: Recording
    /// The newly created progress file, if any; not needed when nothing is typed.
    var newFile: TranscriptFile?
    /// True when the learner resumes the lesson and should be told where they are.
    var isBack = false
    var note: Text?
  }

  /// - Parameter attempt: its number; a new one where none is given.
  func begin(
    _ surroundings: Surroundings, after earlier: [ScoredItem] = [], attempt: Int? = nil
  ) throws -> Opened {
    var start = SessionStart(
      kind: "lesson", setup: Classroom.setup(lesson, after: earlier), surroundings: surroundings,
      seed: seed)
    start.learner = learner
    let walkthrough = try factory.classroom().begin(
      lesson, seed: seed, surroundings, after: earlier)
    var files = try record.map { [try TranscriptFile.named($0)] } ?? []
    let file = progress?.newFile(lesson.id, attempt: attempt, surroundings.language)
    if let file { files.append(file) }
    return Opened(
      walkthrough: walkthrough, recording: Recording(header, start, files), newFile: file)
  }

  /// Goes on with an attempt; `surroundings` are today's.
  func goOn(
    _ attempt: ProgressFiles.Attempt, _ progress: ProgressFiles, _ surroundings: Surroundings
  ) throws -> Opened {
    var transcript = attempt.transcript
    guard var start = transcript.start,
      let session = try? factory.session(start, attempt.path)
    else { return try begin(surroundings) }
    var replay = Replay(transcript, session: session)
    var news = Progress(profile: .current())
    let count = transcript.lines.count
    let isWhole = replay.finish(unless: {
      let text = Text("back to your place: \(count) lines", "正在恢复进度：\(count) 行")
      news.report(text[surroundings.language])
      return Interrupts.take()
    })
    news.finish()
    guard isWhole, replay.session.items.isWorth(transcript.items),
      var walkthrough = replay.session as? Walkthrough
    else {
      var opened = try begin(surroundings, after: transcript.items)
      opened.note = isWhole ? Self.changed : Self.stopped
      return opened
    }
    var text = String(decoding: attempt.text.utf8.prefix(transcript.wholeBytes), as: UTF8.self)
    var file: TranscriptFile?
    var note: Text?
    if replay.divergence == nil, start.setup == Classroom.setup(lesson, like: start.setup) {
      file = TranscriptFile.goOn(attempt.path, after: transcript.wholeBytes)
      if file == nil { note = Self.open }
    } else {
      // This version words something differently: the same lines are written down as it plays them.
      start.engine = Engine.version
      start.setup = Classroom.setup(lesson, like: start.setup)
      (text, transcript) = try transcript.again(start, session)
    }
    if file == nil,
      let copy = progress.newFile(lesson.id, attempt: attempt.number, surroundings.language)
    {
      copy.write(text)
      file = copy
    }
    var files = file.map { [$0] } ?? []
    if let record { files.append(try TranscriptFile.named(record, holding: text)) }
    let recording = Recording(continuing: transcript, walkthrough, files)
    var today = surroundings
    if !isLanguageChosen { today.language = walkthrough.language }
    walkthrough.surroundings = today
    walkthrough.handover = nil
    walkthrough.welcomeBack()
    return Opened(walkthrough: walkthrough, recording: recording, isBack: true, note: note)
  }

  private static let changed = Text(
    "The lesson has changed since you were here: you go on at your place, in a cluster as the lesson would have left it. What you have done counts for you; a recording shows only what is done from here on.",
    "课程自上次以来有更新：从原来的位置继续，集群为课程应有的样子。已完成的部分对你仍然有效；录制文件只包含从这里开始的内容。")
  private static let stopped = Text(
    "Stopped. You go on at your place, in a cluster as the lesson would have left it.",
    "已停止。从原来的位置继续，集群为课程应有的样子。")
  private static let open = Text(
    "This lesson is open in another window too. Both are kept; next time you go on in the one that has got further.",
    "这一课也在另一个窗口中打开。两边都会保存；下次从进度更远的那个继续。")
}

extension [ScoredItem] {
  /// True when both lists have the same items with the same scores; untouched items do not count.
  fileprivate func isWorth(_ other: [ScoredItem]) -> Bool {
    let earned = { (items: [ScoredItem]) in
      items.filter { !$0.isUntouched }.map { "\($0.id) \($0.outcome) \($0.score) \($0.maximum)" }
        .sorted()
    }
    return earned(self) == earned(other)
  }
}
