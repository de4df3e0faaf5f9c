import AppSupport
import DiskReading
import Driver
import Lessons
import Messages
import Replay
import Scoring
import Terminal
import TranscriptFormat

/// `kubestep exam --result`: a submitted exam, replayed from its saved transcript.
extension ExamCommand {
  @MainActor func showResult(_ name: String, _ factory: SessionFactory, _ language: Language) throws
  {
    let exams: [ExamResult] = ProgressFiles(learner: learner)
      .exams(of: try factory.loadedCourse().course, language)
    guard !exams.isEmpty else {
      throw ExitError(
        Text(
          "no submitted exam is saved; if you took one with --learner, pass the same ID",
          "没有已交卷的考试记录；如果考试时用了 --learner，请指定同一个 ID"))
    }
    let number: Int =
      try Self.number(name, "--result", upTo: exams.count, or: "last") ?? exams.count
    let saved: ExamResult = exams[number - 1]
    let chosen: Int? = try Self.number(
      task ?? "all", "--task", upTo: saved.start.chosen.count, or: "all")
    let attempt = try ProgressFiles.Attempt(
      path: saved.path, number: number, text: TranscriptFiles.text(saved.path))
    let content: String? = try? factory.identified(saved.start).provenance.content
    guard content == saved.start.provenance.content,
      var session = try chosen.flatMap({
        replay(task: $0 - 1, of: saved, attempt.transcript, factory)
      })
        ?? replay(attempt, factory, language)
    else { return showRecordedReport(attempt.transcript) }
    let profile = TerminalProfile.current()
    var settings: SessionSettings = .ofLesson(profile, language)
    settings.withholdsSolutions = session.sessionSettings.withholdsSolutions
    session.sessionSettings = settings
    let spans: [Span] = session.solutions
    guard let report = ExamScreen(session, spans, options: factory.options(for: learner ?? ""))
    else { return showRecordedReport(attempt.transcript) }
    var screen = Screen(profile, language)
    if let chosen { return profile.show(report.details(of: chosen - 1, on: screen)) }
    if task != nil { screen.height = .max }
    guard profile.showsSummaries else { return profile.show(spans) }
    profile.show(report.summary(number: task == nil ? number : nil, on: screen))
  }

  /// Replays the whole exam. Returns nil unless the replay earns the recorded points.
  @MainActor private func replay(
    _ attempt: ProgressFiles.Attempt, _ factory: SessionFactory, _ language: Language
  ) throws -> (any Session)? {
    let session: any Session
    do { session = try Resumption(attempt, factory, language).session } catch is Resumption.Failure
    { return nil }
    return session.items.hasSamePoints(as: attempt.transcript.items) ? session : nil
  }

  /// Replays only one task's commands, which is faster. Returns nil unless the replay misses
  /// exactly the marks that the transcript records as missed.
  private func replay(
    task: Int, of saved: ExamResult, _ transcript: Transcript, _ factory: SessionFactory
  ) -> (any Session)? {
    guard task < saved.missedMarks.count,
      var exam = try? factory.session(saved.start, saved.path)
    else { return nil }
    exam.asExam?.skipTasks(except: task)
    var replay = Replay(transcript, session: exam)
    replay.finish()
    let missed: [Int]? = (replay.session.asExam?.reportedMisses ?? []).dropFirst(task).first
    return missed == saved.missedMarks[task] ? replay.session : nil
  }

  private func showRecordedReport(_ transcript: Transcript) {
    Output.replay(transcript.lines.last?.splitScreen.output ?? "")
    CLIMessages.warn(
      Text(
        "this is the whole report as it was recorded, because kubestep or its tasks have changed since",
        "kubestep 或题目此后有更新，因此显示的是当时记录的完整报告"))
  }

  /// Reads an option that takes a number or one word; nil for the word.
  private static func number(_ text: String, _ option: String, upTo count: Int, or word: String)
    throws -> Int?
  {
    if text == word { return nil }
    if let number = Int(text), number >= 1, number <= count { return number }
    throw ExitError(
      Text(
        "\(option) takes a number from 1 to \(count), or \(word)",
        "\(option) 应为 1 到 \(count) 的整数，或 \(word)"))
  }
}
