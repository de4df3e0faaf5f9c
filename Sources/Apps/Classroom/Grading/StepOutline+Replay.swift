import CourseFormat
import DiskReading
import Driver
import Grades
import LessonContent
import Lessons
import Messages
import Replay
import Scoring
import TranscriptFormat

extension StepOutline {
  /// Adds what one part of a transcript shows. Later parts replace the titles and the last step.
  mutating func add(_ result: Reproduction, _ start: SessionStart, _ factory: SessionFactory) {
    let session = result.replay.session
    solutions += result.replay.viewedSolutions.map(\.step)
    stoppedAt = nil
    if let played = session.asLesson?.lessonPosition?.lesson {
      // An archived revision has no prose, so the installed lesson supplies the titles.
      addTitles(of: (try? factory.loadedCourse().lesson(start.lesson)) ?? played)
      // `viewedSolutions` leaves out the tasks that are worth no points.
      let shown: [StepResult] =
        start.settings.withholdsSolutions ? [] : session.asLesson?.stepResults ?? []
      solutions += shown.filter { $0.kind == .task && $0.sawSolution && $0.possible == 0 }.map(\.id)
      wrongPredictions += (session.asLesson?.stepResults ?? []).filter(\.isWrongPrediction).map(
        \.id)
      if !session.isFinished { stoppedAt = session.asLesson?.stepID }
    } else if !(session.asExam?.tasks ?? []).isEmpty {
      for task in session.asExam?.tasks ?? [] { titles[task.id] = task.title }
    } else {
      if !session.isFinished { stoppedAt = result.items.first { $0.outcome == .open }?.id }
      guard result.edition.revision == nil, let practice = result.edition.practice else { return }
      for item in result.items {
        guard let template = practice.question(item.id),
          let question = try? QuizQuestion(template, seed: start.seed)
        else { continue }
        titles[item.id] = question.ask.firstParagraph
      }
    }
  }

  package mutating func addTitles(of lesson: Lesson) {
    title = lesson.title
    let chinese = lesson.text(in: .chinese)
    for step in lesson.text(in: .english).steps where !step.title.isEmpty {
      titles[step.id] = Text(step.title, chinese.step(step.id)?.title ?? step.title)
    }
  }
}
