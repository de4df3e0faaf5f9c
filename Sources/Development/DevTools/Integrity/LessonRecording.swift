import Application
import Console
import Lessons
import Transcripts

/// A lesson as a learner goes through it who knows most of it: a recording to try things on.
struct LessonRecording {
  /// The text of the transcript.
  let text: String

  init(_ lesson: Lesson, _ factory: SessionFactory) throws {
    let classroom = try factory.classroom()
    let around = SessionSettings()
    let answers = LessonRecording.answers(
      to: lesson, classroom.begin(lesson, seed: 1, around))
    var start = SessionStart(
      kind: "lesson", setup: LoadedCourse.setup(lesson), surroundings: around)
    start.learner = "anna"
    var session: any Session = classroom.begin(lesson, seed: 1, around)
    var (recorder, rows) = Recorder.begin(CastHeader(), try factory.identified(start), at: 0)
    var now: Int64 = 0
    for (place, step) in lesson.steps.enumerated() {
      for line in LessonRecording.lines(step, place, answers[place]) {
        now += 1_000
        rows += recorder.play(line, &session, at: now)
      }
      // On to the next step, past every pause of a walk.
      while !session.isComplete,
        session.items[place].outcome == .open || session.isAt(place, lesson)
      {
        now += 1_000
        rows += recorder.play("", &session, at: now)
      }
    }
    rows += recorder.end(status: session.exit, at: now)
    text = rows.map { $0 + "\n" }.joined()
  }

  /// The right answers, as the lesson gives them away to those who skip.
  private static func answers(to lesson: Lesson, _ walkthrough: Walkthrough) -> [String] {
    var session: any Session = walkthrough
    for place in lesson.steps.indices {
      while !session.isComplete, session.isAt(place, lesson) {
        session.submit(session.items[place].outcome == .open ? "skip" : "")
        while case .running = session.advance(events: 2_000) {}
      }
    }
    return session.items.map { $0.truth ?? "" }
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
  /// True when the prompt names the step with this index, counted from 0.
  fileprivate func isAt(_ place: Int, _ lesson: Lesson) -> Bool {
    prompt.hasPrefix("\(lesson.id) \(place + 1)/")
  }
}
