import AppSupport
import Console
import DiskReading
import LessonContent
import Lessons
import Messages
import Replay
import Scoring
import TranscriptFormat

/// A generated transcript, in which a simulated learner completes a lesson.
package struct LessonRecording {
  /// The text of the transcript.
  package let text: String

  /// - Parameter makesMistakes: true to answer the question of every fifth step incorrectly, and to
  ///   take a hint in each task.
  package init(_ lesson: Lesson, _ factory: SessionFactory, makesMistakes: Bool) throws {
    let loaded = try factory.loadedCourse()
    var settings = SessionSettings()
    settings.language = CLIMessages.language
    var start = SessionStart(
      kind: .lesson, setup: LoadedCourse.setup(lesson), settings: settings)
    if makesMistakes { start.learner = "s01" }
    var session: any Session = loaded.begin(lesson, seed: 1, settings)
    start.heading = session.heading
    var header = CastHeader()
    header.title = lesson.title[settings.language]
    var (recorder, rows) = Recorder.begin(header, try factory.identified(start), at: 0)
    var now: Int64 = 0
    func play(_ line: String) {
      now += 1_000
      rows += recorder.play(line, &session, at: now)
    }
    for (index, step) in lesson.steps.enumerated() {
      if step.incident != nil { session.asLesson?.currentTask?.solution.forEach(play) }
      for line in Self.lines(step, index, Self.answer(at: index, in: session), makesMistakes) {
        play(line)
      }
      // Each pause of a walk takes up to two lines: one to skip its question, and one to continue.
      for _ in 0..<2 * step.walkPauses.count + 4 where session.isAt(index) {
        play(session.asLesson?.lessonPosition?.lineToMoveOn ?? "")
      }
      guard !session.isAt(index) else {
        throw ExitError(
          Text(
            "\(lesson.id): cannot get past step \(step.id)", "\(lesson.id)：无法通过步骤 \(step.id)"),
          status: 1)
      }
    }
    rows += recorder.end(status: session.exit, at: now)
    text = rows.map { $0 + "\n" }.joined()
  }

  /// Returns the correct answer to the current step, which skipping it in a copy of the session
  /// reveals. Returns an empty string if the step has no answer.
  private static func answer(at index: Int, in session: any Session) -> String {
    guard let position = session.asLesson?.lessonPosition, position.lineToMoveOn == "skip",
      position.lesson.steps[index].kind != .task
    else { return "" }
    var copy: any Session = session
    copy.submit("skip")
    while case .running = copy.advance(events: 2_000) {}
    return copy.items[index].truth ?? ""
  }

  private static func lines(_ step: Step, _ index: Int, _ answer: String, _ makesMistakes: Bool)
    -> [String]
  {
    switch step.content {
    case .text, .walk: []
    case .predict where !makesMistakes, .question where !makesMistakes: ["answer " + answer]
    case .predict(let question), .question(let question):
      ["kubectl get pods", "answer " + (index % 5 == 4 ? question.wrong.first ?? answer : answer)]
    case .task(let task): (makesMistakes && step.incident == nil ? ["hint"] : []) + task.solution
    }
  }
}

extension Session {
  /// True when the lesson is open at the step with this index, counted from 0.
  fileprivate func isAt(_ index: Int) -> Bool {
    !isComplete && itemIndex == index
  }
}
