import DiskReading
import Driver
import LessonContent
import Scoring
import TranscriptFormat

extension SessionFactory {
  /// The revision of the lesson that a transcript was recorded on, and then the installed one,
  /// because an archived revision has no prose. Empty for other sessions.
  package func lessons(of transcript: Transcript) -> [Lesson] {
    guard let start = transcript.start, start.kind == .lesson,
      let recorded = try? candidates(for: start).first
    else { return [] }
    let current: Edition? = recorded.revision == nil ? nil : try? installed(for: start)
    return [recorded.lesson, current?.lesson].compactMap(\.self)
  }

  /// The items of a lesson or a quiz before any input, without building its world. Empty for other
  /// sessions, and if the course lacks the lesson.
  func untouchedItems(of start: SessionStart) -> [ScoredItem] {
    if start.kind == .quiz {
      return start.chosen.map { ScoredItem(id: $0, kind: "question", maximum: 1_000) }
    }
    guard start.kind == .lesson, let lesson = try? candidates(for: start).first?.lesson else {
      return []
    }
    let recorded: [String] = start.provenance.steps
    return lesson.steps.filter { recorded.isEmpty || recorded.contains($0.id) }.map {
      ScoredItem(id: $0.id, kind: $0.kind.rawValue, maximum: $0.points * 1_000)
    }
  }
}
