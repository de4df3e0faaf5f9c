import CourseFormat
import Hashing
import Scoring
import Tree

/// The files that define one lesson, or the question bank of the quiz, the exam or the interview.
///
/// A transcript records their `digest`, so that it can be graded against the same version.
package struct Content: Sendable {
  /// `lesson-ID`, `quiz`, `exam` or `interview`.
  package let subject: String
  /// The lesson's folder; empty for a question bank.
  let folder: String
  /// The parsed YAML files that define steps, questions and tasks.
  let definitions: [(path: String, value: Value)]
  let texts: [LessonText]
  let files: LessonFiles

  package static func subject(ofLesson id: String) -> String { "lesson-" + id }

  package init(_ lesson: Lesson, in files: LessonFiles) {
    subject = Self.subject(ofLesson: lesson.id)
    folder = lesson.folder
    // Scenes, stages, result pictures and the summary change neither the terminal's output nor a grade.
    let definition: Value = files.withCourseDefaults(
      ["summary", "primer", "scene", "stage", "result"].reduce(lesson.definition.value) {
        Lesson.removing($1, from: $0)
      })
    definitions = [(lesson.folder + "/lesson.yaml", definition)]
    // The digest must be the same whichever translation the learner has selected.
    var usual: LessonFiles = files
    usual.languageTag = nil
    texts =
      files.languageTag == nil
      ? lesson.texts : (try? Lesson.texts(in: lesson.folder, usual).1) ?? lesson.texts
    self.files = files
  }

  /// - Parameter mode: `quiz`, `exam` or `interview`.
  package init(_ practice: Practice, mode: SessionMode) throws(LessonProblem) {
    subject = mode.rawValue
    folder = ""
    texts = []
    files = practice.files
    let member = [.quiz: "questions", .exam: "tasks"][mode] ?? "interview"
    let root = try Practice.index(of: files)
    var index = files.withCourseDefaults(root.value)
    for other in ["questions", "tasks", "interview"] where other != member { index[other] = nil }
    let templates = practice.questions + practice.tasks
    var definitions = [(path: "practice.yaml", value: index)]
    for path in try root[member]?.lines() ?? [] {
      if let parsed = templates.first(where: { $0.file == path }) {
        definitions.append((path, parsed.fileValue))
      } else {
        definitions.append((path, try DataFile(path, in: files).root.value))
      }
    }
    self.definitions = definitions
  }

  /// A SHA-256 prefix of everything that a learner can see or be graded by. Line endings, byte
  /// order marks and the comments and layout of definitions do not affect it.
  package var digest: String {
    let parts =
      definitions.map { $0.value.json(escapingHTML: false) }
      + (texts.flatMap { [$0.path] + $0.includedPaths } + attachments.paths).map {
        files.contents($0) ?? ""
      }
    return String(SHA256.hex(of: parts.joined(separator: "\0")).prefix(32))
  }

  /// The files whose text a session can show.
  package var paths: [String] {
    definitions.map(\.path) + texts.flatMap { [$0.path] + $0.includedPaths } + attachments.paths
  }

  package var attachments: Attachments { Attachments(of: definitions, in: files) }
}
