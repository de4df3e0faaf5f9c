import AppSupport
import CourseFormat
import LessonContent
import Messages

extension Languages {
  /// Like `chosen(_:)`, but also accepts any language that one of the course's lessons is written
  /// in. The tutor's own messages are then in English.
  package static func chosen(_ flag: String?, lessons: String?) throws -> Language {
    guard let contentTag else { return try chosen(flag) }
    let files: LessonFiles = try CourseFiles.find(lessons)
    let folders: [String] = (try? Course(files))?.present.map(\.folder) ?? files.standaloneFolders
    let tags: [String] = Set(folders.flatMap(files.otherLanguages)).sorted()
    if contentTag.bestMatch(among: tags) != nil { return .english }
    throw ExitError(
      unknown: Text("language", "语言"), contentTag, choices: Language.allCases.map(\.rawValue) + tags
    )
  }
}
