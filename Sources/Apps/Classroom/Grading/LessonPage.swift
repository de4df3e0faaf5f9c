import AppSupport
import CourseFormat
import DiskReading
import Driver
import LessonContent
import Messages
import Platform
import Scoring
import TranscriptFormat

/// The replay page of a lesson with the right answers, for a teacher to show in class.
package enum LessonPage {
  /// Records the lesson and renders its page. It runs in the worker process.
  package static func html(of id: String, lessons: String?, _ limits: Limits) throws -> String {
    Limits.limitMemory()
    limits.limitCPUTime()
    let factory = SessionFactory(lessons: lessons)
    let recording = try LessonRecording(
      factory.loadedCourse().lesson(id), factory, makesMistakes: false)
    limits.limitCPUTime()
    return TranscriptPages.replayed(try Transcript(parsing: recording.text), factory)
  }

  /// Builds the page in a worker; nil if that fails.
  package static func build(_ id: String, lessons: String?, language: Language) throws -> String? {
    let folder: String = try FileSystem.makeTemporaryDirectory()
    defer { FileSystem.removeTree(folder) }
    let options: [String] =
      ["--to=html", "--lesson-page", "--output=\(folder)/page", "--lang=" + language.rawValue]
      + (lessons.map { ["--lessons=" + $0] } ?? [])
    try ChildProcess.run(["transcript", "convert"] + options + ["--", id])
    return (try? Disk.bytes(folder + "/page", limit: 64 << 20)).map {
      String(decoding: $0, as: UTF8.self)
    }
  }
}

extension StudyLink {
  /// The titles of the lesson and the step, and whether the course has that lesson.
  package func describe(in factory: SessionFactory?) -> (title: Text, isPresent: Bool) {
    let course: Course? = try? factory?.loadedCourse().course
    return (
      Text(advice(in: course, .english).title, advice(in: course, .chinese).title),
      course?.present.contains { $0.id == lesson } == true
    )
  }
}
