import AppSupport
import Console
import DiskReading
import Grades
import Lessons
import Messages
import Platform
import Replay
import Scoring
import Terminal
import TranscriptFormat

/// A saved session, replayed on the installed engine and course so that the learner can continue.
///
/// The transcript is only ever appended to. An `upgrade` record marks where another engine or other
/// content took over, and whether a lesson or a quiz had to restart with its results carried over.
@MainActor
package struct Resumption {
  package typealias Turn = (prompt: String, input: String?, spans: [Span])

  let attempt: ProgressFiles.Attempt
  package private(set) var session: any Session
  /// True if the session continues from its recorded results, because its inputs no longer earn them.
  private(set) var isRestart: Bool = false
  /// The first input whose exit code has changed since the session was last open.
  private let changedExit: (divergence: Divergence, item: Int)?
  /// The last 50 inputs with their output, for a front end that shows the session's history.
  private(set) var recentTurns: [Turn] = []
  let start: SessionStart
  let deferredFiles: DeferredFiles
  /// The session's opening output, if the transcript does not contain it yet.
  private let unrecordedScreen: String

  /// The session cannot be continued.
  package struct Failure: Error {
    package let reason: Text

    static let changedContent = Failure(
      reason: Text("the course no longer has its content", "课程中已没有它所用的内容"))

    /// Turns the error of a step into its reason.
    static func catching<Result>(_ step: () throws -> Result) throws(Failure) -> Result {
      do { return try step() } catch {
        let detail: String = ExitError(error).reason
        throw Failure(
          reason: Text(
            "\(changedContent.reason.english) (\(detail))",
            "\(changedContent.reason.chinese)（\(detail)）"))
      }
    }
  }

  /// Throws a `Failure`, or an `ExitError` if Ctrl-C stops the replay.
  package init(_ attempt: ProgressFiles.Attempt, _ factory: SessionFactory, _ language: Language)
    throws
  {
    let transcript = attempt.transcript
    // Only the last part is replayed, on the edition (version of the course) that it continues on.
    guard let part = transcript.parts.last else { throw Failure.changedContent }
    let current: Edition = try Failure.catching {
      try factory.candidates(for: part.start, to: .resume(isUntouched: attempt.isUntouched))[0]
    }
    var start: SessionStart = try Failure.catching {
      try factory.identified(part.start, on: current)
    }
    let fresh: any Session = try Failure.catching {
      try factory.session(start, attempt.path, on: current)
    }
    var replay = Replay(
      transcript, session: fresh,
      isSameContent: start.provenance.content == part.start.provenance.content)
    var progress = Progress(profile: .current())
    let count = part.range.count
    let isStopped: () -> Bool = {
      progress.report(Text("Restoring progress: \(count) lines", "正在恢复进度：\(count) 行")[language])
      return Interrupts.take()
    }
    if count > 0 { recentTurns = [("", nil, replay.spans)] }
    while case let prompt = replay.session.shortPrompt, replay.next(unless: isStopped) != nil {
      let input: String = transcript.lines[replay.played - 1].record.line
      recentTurns = recentTurns.suffix(49) + [(prompt, input, replay.spans)]
      // A reopened exam does not show its earlier results.
      if replay.session.mode == .exam, replay.session.isOver, !replay.isAtEnd { recentTurns = [] }
    }
    progress.finish()
    guard replay.isAtEnd else {
      throw ExitError(
        Text(
          "stopped restoring; your progress is unchanged. To start over instead, add --fresh",
          "已停止恢复，进度保持不变。如需从头开始，请加上 --fresh"), status: 130)
    }
    session = replay.session
    deferredFiles = replay.deferredFiles
    let wasReported: Bool = transcript.hasUpgrade && start.provenance == part.start.provenance
    changedExit = wasReported ? nil : replay.exitDivergence
    let hasOtherPoints: Bool = !session.items.hasSamePoints(as: transcript.items)
    if hasOtherPoints, start.canRestart {
      start.carried = transcript.items
      session = try Failure.catching { try factory.session(start, attempt.path, on: current) }
      isRestart = true
      // The replayed turns would show other results than the ones that count.
      if start.kind == .quiz { recentTurns = [] }
    } else if hasOtherPoints, start.kind == .interview {
      throw Failure.changedContent
    }
    self.attempt = attempt
    self.start = start
    if isRestart {
      unrecordedScreen = session.takeText()
    } else {
      unrecordedScreen = count == 0 ? replay.screen : ""
    }
  }

  /// Opens the attempt's file in the state folder for appending; nil if another window has it.
  func reopen(in progress: ProgressFiles) -> TranscriptFile? {
    guard attempt.isSaved || attempt.savedPart != nil else {
      return copy(to: progress, number: nil)
    }
    let saved: (path: String, length: Int) =
      attempt.savedPart ?? (attempt.path, attempt.transcript.resumeOffset)
    do {
      let file: TranscriptFile? = try TranscriptFile.reopen(
        saved.path, after: saved.length, isNamed: false)
      file?.write(String(decoding: attempt.wholeText.utf8.dropFirst(saved.length), as: UTF8.self))
      return file
    } catch {
      let file: TranscriptFile = progress.unavailableFile(error.text, session.language)
      file.write(attempt.wholeText)
      return file
    }
  }

  /// Copies the attempt to a new file in the state folder.
  func copy(to progress: ProgressFiles, number: Int?) -> TranscriptFile {
    let file: TranscriptFile = progress.newFile(
      start.progressName, attempt: number, session.language)
    file.write(attempt.wholeText)
    return file
  }

  /// Continues the recording, and returns the session with the learner's position ready to print.
  ///
  /// - Parameter record: the file that `--record` names.
  func open(
    _ file: TranscriptFile, record: String?, restart: RecordFile.Restart,
    _ settings: SessionSettings
  ) throws -> (session: any Session, recording: Recording) {
    var files = [file]
    if let record, Disk.realPath(record) ?? record != Disk.realPath(file.path) {
      do { files.append(try RecordFile.resume(record, attempt, restart: restart)) } catch {
        // Restore the end record, which `reopen` removed.
        file.write(
          String(
            decoding: attempt.text.utf8.dropFirst(attempt.transcript.resumeOffset), as: UTF8.self))
        throw error
      }
    }
    let recording = Recording(continuing: attempt.transcript, session, files)
    recording.adopt(deferredFiles)
    if isRestart || start.provenance != attempt.transcript.parts.last?.start.provenance {
      recording.upgraded(to: start.provenance, isRestart: isRestart)
      recording.output(unrecordedScreen)
    } else if attempt.transcript.pendingScreen.isEmpty {
      recording.output(unrecordedScreen)
    }
    var session = session
    session.sessionSettings = settings
    if session.asLesson?.handover != nil || !session.isOver { session.welcomeBack() }
    return (session, recording)
  }

  /// The notice for the learner if the session is not as they left it.
  var note: Text? {
    switch session.mode {
    case .lesson: isRestart ? Self.restartNote : nil
    case .quiz: isRestart ? Self.keptQuizNote : nil
    case .exam where session.isOver: rescoredExamNote
    case .exam, .sandbox: changedExitNote
    case .interview: nil
    }
  }

  private static let restartNote = Text(
    "This lesson has changed since you started it. You keep your points and continue in a fresh cluster.",
    "这一课在你开始之后有更新。已得的分数会保留，接下来在新的集群中继续。")

  private static let keptQuizNote = Text(
    "This quiz has changed since you started it. You keep the results of the questions that you answered.",
    "这份测验在你开始之后有更新。已作答题目的成绩会保留。")

  private var rescoredExamNote: Text? {
    guard !session.items.hasSamePoints(as: attempt.transcript.items) else { return nil }
    let recorded: String = Points(attempt.transcript.items).text
    return Text(
      "kubestep has changed since you submitted this exam, and now scores it differently. Your transcript keeps the \(recorded) that you earned then.",
      "你交卷之后 kubestep 有更新，现在的评分与当时不同。记录中保留的仍是你当时的得分 \(recorded)。")
  }

  private var changedExitNote: Text? {
    guard let (divergence, item) = changedExit else { return nil }
    let line: String = String(divergence.line.prefix(200)).inOneLine
    let advice: Text =
      session.mode == .exam
      ? Text("Check task \(item + 1) before you submit.", "交卷前请检查第 \(item + 1) 题。")
      : Text("The sandbox may not be as you left it.", "沙箱可能与你离开时不同。")
    return Text(
      "Your input \(divergence.number) now ends with another exit code, because kubestep or the course has changed: \(line)\n\(advice.english)",
      "由于 kubestep 或课程有更新，你的第 \(divergence.number) 条输入现在的退出码与之前不同：\(line)\n\(advice.chinese)")
  }
}
