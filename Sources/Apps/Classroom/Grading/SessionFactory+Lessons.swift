import DiskReading
import Driver
import LessonContent
import TranscriptFormat

extension SessionFactory {
  /// The revision of the lesson that a transcript was recorded on, and then the installed one,
  /// because an archived revision has no prose. Empty for other sessions.
  package func lessons(of transcript: Transcript) -> [Lesson] {
    guard let start = transcript.start, start.kind == "lesson",
      let recorded = try? candidates(for: start).first
    else { return [] }
    let current: Edition? = recorded.revision == nil ? nil : try? installed(for: start)
    return [recorded.lesson, current?.lesson].compactMap(\.self)
  }
}
