import Application
import Console
import LessonContent
import Lessons
import Resources
import Transcripts

/// A lesson as a learner goes through it who knows most of it: a recording to try things on.
struct LessonRecording {
  /// The text of the transcript.
  let text: String

  init(_ lesson: Lesson, _ factory: SessionFactory) throws {
    let classroom = try factory.classroom()
    let around = SessionSettings()
    var start = SessionStart(
      kind: "lesson", setup: LoadedCourse.setup(lesson), surroundings: around)
    start.learner = "s01"
    var session: any Session = classroom.begin(lesson, seed: 1, around)
    var (recorder, rows) = Recorder.begin(CastHeader(), try factory.identified(start), at: 0)
    var now: Int64 = 0
    func play(_ line: String) {
      now += 1_000
      rows += recorder.play(line, &session, at: now)
    }
    for (place, step) in lesson.steps.enumerated() {
      Self.lines(step, place, Self.answer(at: place, in: session)).forEach(play)
      // Each pause of a walk takes up to two lines: one to skip its question, and one to continue.
      for _ in 0..<2 * step.walkPauses.count + 4 where session.isAt(place, lesson) {
        play((session as? Walkthrough)?.lineToMoveOn ?? "")
      }
      guard !session.isAt(place, lesson) else {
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
    guard var walkthrough = session as? Walkthrough, walkthrough.lineToMoveOn == "skip",
      walkthrough.lesson.steps[place].kind != .task
    else { return "" }
    walkthrough.submit("skip")
    while case .running = walkthrough.advance(events: 2_000) {}
    return walkthrough.items[place].truth ?? ""
  }

  /// The lines typed in a step: every fifth answer is wrong, and every task takes a hint.
  private static func lines(_ step: Step, _ place: Int, _ answer: String) -> [String] {
    switch step.content {
    case .text, .walk: []
    case .predict(let question), .question(let question):
      ["kubectl get pods", "answer " + (place % 5 == 4 ? question.wrong.first ?? answer : answer)]
    case .task(let task): ["hint"] + task.solution
    }
  }
}

extension Session {
  /// True when the lesson is open at the step with this index, counted from 0.
  fileprivate func isAt(_ place: Int, _ lesson: Lesson) -> Bool {
    !isComplete && prompt.hasPrefix("\(lesson.id) \(place + 1)/")
  }
}
