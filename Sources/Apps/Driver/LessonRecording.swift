import AppSupport
import Console
import DiskReading
import LessonContent
import Lessons
import Messages
import Replay
import Scoring
import TranscriptFormat

/// A transcript of a lesson that nobody typed.
package struct LessonRecording {
  /// The text of the transcript.
  package let text: String

  /// - Parameter makesMistakes: true for a learner who answers every fifth question wrongly, and takes a hint in each task.
  package init(_ lesson: Lesson, _ factory: SessionFactory, makesMistakes: Bool) throws {
    let classroom = try factory.classroom()
    var around = SessionSettings()
    around.language = CLIMessages.language
    var start = SessionStart(
      kind: "lesson", setup: LoadedCourse.setup(lesson), surroundings: around)
    if makesMistakes { start.learner = "s01" }
    var session: any Session = classroom.begin(lesson, seed: 1, around)
    start.heading = session.heading
    var header = CastHeader()
    header.title = lesson.title[around.language]
    var (recorder, rows) = Recorder.begin(header, try factory.identified(start), at: 0)
    var now: Int64 = 0
    func play(_ line: String) {
      now += 1_000
      rows += recorder.play(line, &session, at: now)
    }
    for (place, step) in lesson.steps.enumerated() {
      for line in Self.lines(step, place, Self.answer(at: place, in: session), makesMistakes) {
        play(line)
      }
      // Each pause of a walk takes up to two lines: one to skip its question, and one to continue.
      for _ in 0..<2 * step.walkPauses.count + 4 where session.isAt(place) {
        play(session.lessonPosition?.lineToMoveOn ?? "")
      }
      guard !session.isAt(place) else {
        throw ExitError(
          Text(
            "\(lesson.id): cannot get past step \(step.id)", "\(lesson.id)：无法通过步骤 \(step.id)"),
          status: 1)
      }
    }
    rows += recorder.end(status: session.exit, at: now)
    text = rows.map { $0 + "\n" }.joined()
  }

  /// The right answer to the current step, as the lesson gives it away to those who skip.
  private static func answer(at place: Int, in session: any Session) -> String {
    guard let position = session.lessonPosition, position.lineToMoveOn == "skip",
      position.lesson.steps[place].kind != .task
    else { return "" }
    var copy: any Session = session
    copy.submit("skip")
    while case .running = copy.advance(events: 2_000) {}
    return copy.items[place].truth ?? ""
  }

  private static func lines(_ step: Step, _ place: Int, _ answer: String, _ makesMistakes: Bool)
    -> [String]
  {
    switch step.content {
    case .text, .walk: []
    case .predict where !makesMistakes, .question where !makesMistakes: ["answer " + answer]
    case .predict(let question), .question(let question):
      ["kubectl get pods", "answer " + (place % 5 == 4 ? question.wrong.first ?? answer : answer)]
    case .task(let task): (makesMistakes ? ["hint"] : []) + task.solution
    }
  }
}

extension Session {
  /// True when the lesson is open at the step with this index, counted from 0.
  fileprivate func isAt(_ place: Int) -> Bool {
    !isComplete && itemIndex == place
  }
}
