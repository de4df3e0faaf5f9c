import Driver
import Grades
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
    // An exam's provisional points would tell the student which tasks are solved.
    guard isCompleted || !history.isExam else { return }
    let untouched: [ScoredItem] = isCompleted ? [] : factory.untouchedItems(of: start)
    items = RecordedResult(transcript, untouched: untouched)?.items ?? transcript.items
  }
}
