import DiskReading
import Driver
import Grades
import LessonContent
import Scoring
import TranscriptFormat

extension Grade {
  /// A provisional grade from the transcript's own records, for use until it has been replayed.
  package init(recorded file: AttemptFile, _ factory: SessionFactory) {
    guard let transcript = try? Transcript(parsing: file.text, isBrief: true),
      let start = transcript.start
    else {
      self.init(file.path, status: .unreadable)
      isPending = true
      return
    }
    self.init(file.path)
    isPending = true
    kind = start.kind
    lesson = start.lesson
    learner = start.learner
    assignment = start.assignment
    lines = transcript.lines.count
    history = AttemptHistory(transcript)
    isCompleted = transcript.isFinished
    // An exam records no score before it is submitted.
    guard isCompleted || !history.isExam else { return }
    items = transcript.items
    guard !isCompleted else { return }
    // A transcript lists only the items that the learner has reached, so add a placeholder for the
    // remaining points. Scores are in thousandths of a point.
    let possible: Int? =
      kind == "lesson" ? try? factory.classroom().lesson(lesson).possible : start.chosen.count
    items.append(
      ScoredItem(id: "", kind: "task", maximum: max(0, (possible ?? 0) * 1_000 - points.maximum)))
  }
}
