import AppSupport
import CourseFormat
import DiskReading
import LessonContent
import Messages
import PracticeSessions
import Scoring
import TranscriptFormat
import Tree

extension ReachedSteps {
  /// Reads the steps that a learner has done or skipped: in lessons, study mode and assignments.
  init(of learner: String?, in loaded: LoadedCourse, _ language: Language) {
    self.init()
    let course: Course = loaded.course
    let files = ProgressFiles(learner: learner, course: course)
    let lessons: [String] = course.present.map(\.id)
    let names: Set<String> = Set(
      (Disk.list(files.folder) ?? []).map { name in String(name.prefix { $0 != "." }) })
    var attempts: [ProgressFiles.Attempt] = ProgressFiles(learner: learner).assignments
      .flatMap { $0.attempts("lesson", language, isBrief: true) }
      .filter { ($0.transcript.start?.setup["standalone"] == true) == course.isStandalone }
    for name in names.sorted() {
      let lesson = String(name.prefix { $0 != "@" })
      guard lessons.contains(lesson) else { continue }
      opened.insert(lesson)
      attempts += files.attempts(name, language, isBrief: true)
      guard let earlier = files.legacyProgress(name) else { continue }
      add(earlier.items, of: lesson, isComplete: earlier.isComplete)
    }
    for attempt in attempts {
      guard let start = attempt.transcript.start else { continue }
      add(
        attempt.transcript.lines.flatMap(\.record.items), of: start.lesson,
        isComplete: attempt.isComplete && start.firstStep == nil)
    }
    for id in lessons where opened.contains(id) && !finished.contains(id) {
      // The last page invites the learner to practice, so it need not be done.
      guard let needed = (try? loaded.lesson(id))?.steps.dropLast() else { continue }
      if steps.isSuperset(of: needed.map { StudyLink(lesson: id, step: $0.id) }) {
        finished.insert(id)
      }
    }
  }

  private mutating func add(_ items: [ScoredItem], of lesson: String, isComplete: Bool) {
    opened.insert(lesson)
    if isComplete { finished.insert(lesson) }
    for item in items where item.outcome != .open {
      steps.insert(StudyLink(lesson: lesson, step: item.id))
    }
  }
}
