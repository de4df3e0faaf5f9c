import AppSupport
import Console
import LessonContent
import Lessons

/// Shows the lesson list, the learner's progress and an exam's result. A terminal gets one-screen
/// summaries, and other front ends get the full text.
extension SessionDriver {
  private var screen: Screen? { frontEnd.screen(session.language) }

  private func asksForAll(_ words: [String]) -> Bool {
    words == ["--all"] || screen != nil && [["all"], ["全部"]].contains(words)
  }

  /// Lists the lessons with the saved progress; false if the line is for another handler.
  func showLessons(_ words: [String]) -> Bool {
    guard words.isEmpty || asksForAll(words), frontEnd.isInteractive,
      session.mode == .lesson || screen != nil && !session.isElsewhere,
      let report = try? progressReport?(session.language, nil)
    else { return false }
    if let screen, words.isEmpty, session.promptConsole.shellPrompt == nil {
      LessonsScreen(report: report, session: session).spans(on: screen).forEach(frontEnd.show)
      return true
    }
    let list: String? =
      session.mode == .lesson
      ? session.asLesson?.lessonList(report.overview.progress)
      : report.lessonList(columns: frontEnd.columns)
    if let list { frontEnd.show(Span(.text, list)) }
    return list != nil
  }

  /// Runs `progress` or `track`, and returns its exit code; nil if the line is for the session.
  func showProgress(_ line: String, _ words: [String]) -> Int32? {
    let isFull: Bool = asksForAll(words)
    let names: [String] = isFull ? [] : words.filter { $0 != "--track" }
    guard isFull || session.answer(in: line) == nil, names.count < 2, let progressReport else {
      return nil
    }
    let summary: Screen? = isFull ? nil : screen
    // In a lesson or a quiz, `progress` also shows the session's own score.
    let hasScore: Bool =
      (isFull || ControlWord.find(line) != nil) && [.lesson, .quiz].contains(session.mode)
    let lesson: Lesson? =
      hasScore && summary != nil && session.asLesson?.isStudying != true
      ? session.asLesson?.lessonPosition?.lesson : nil
    // Without a lesson summary to show the score, the session prints it, which is recorded.
    if hasScore, lesson == nil { take(isFull ? "progress" : line) }
    do {
      var report: ProgressReport = try progressReport(session.language, names.first)
      // The browser shows no kubestep command-line options.
      if frontEnd.isStateless { report.options = [] }
      if !names.isEmpty { follow(report) }
      if let summary, let lesson {
        ProgressScreen(report, on: summary, lesson: lesson, steps: session.outline).spans
          .forEach(frontEnd.show)
      } else if var summary {
        if hasScore { summary.height -= 1 }
        ProgressScreen(report, on: summary, isAtPrompt: true).spans.forEach(frontEnd.show)
      } else {
        say(.none)
        frontEnd.show(Span(.text, report.text(columns: frontEnd.columns)))
      }
      return 0
    } catch {
      say((error as? ExitError)?.text ?? .none, .error)
      return 1
    }
  }

  /// Holds an exam's report back for `showExamResult`, and returns the other spans.
  func holdingExamResult(in spans: [Span]) -> [Span] {
    guard let result = ExamScreen(session, spans, options: courseOptions), screen != nil else {
      return spans
    }
    examResult = result
    // Also remove the blank line before the report.
    return spans.indices.filter { !result.range.contains($0) && $0 != result.range.lowerBound - 1 }
      .map { spans[$0] }
  }

  /// Shows the summary of the report that `holdingExamResult` held back. Call this after the input
  /// is recorded, so that the exam is found in the saved progress. An unsaved exam cannot be
  /// reopened with `--result`, so its details are shown now.
  func showExamResult() {
    guard let result = examResult.take(), var screen else { return }
    let exams: [ExamResult] = (try? progressReport?(session.language, nil))?.exams ?? []
    let index: Int? = exams.firstIndex { recording.paths.contains($0.path) }
    // Leave room for `kubestep start` to print the assignment's result and the transcript's path.
    if isAssignment { screen.height -= 5 }
    result.summary(number: index.map { $0 + 1 }, on: screen).forEach(frontEnd.show)
  }
}
