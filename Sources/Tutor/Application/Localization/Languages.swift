import CourseFormat
import LessonContent
import Messages
import Platform

/// Which language a session is in: the flag, else the environment's locale, else English.
package enum Languages {
  package static func chosen(_ flag: String?) throws -> Language {
    guard let flag else { return ofLocale }
    guard let language = Language(typed: flag) else {
      throw ExitError(
        unknown: Text("language", "语言"), flag, choices: Language.allCases.map(\.rawValue))
    }
    return language
  }

  /// The tag of `--lang`, if the tutor does not speak that language.
  static let contentTag: String? = CLIMessages.flag.flatMap {
    $0.isLanguageTag && Language(typed: $0) == nil ? $0 : nil
  }

  /// Also accepts a language that one of the course's lessons has, around which the tutor speaks English.
  static func chosen(_ flag: String?, lessons: String?) throws -> Language {
    guard let contentTag else { return try chosen(flag) }
    let files: LessonFiles = try CourseFiles.find(lessons)
    let folders: [String] = (try? Course(files))?.present.map(\.folder) ?? files.standaloneFolders
    let tags: [String] = Set(folders.flatMap(files.otherLanguages)).sorted()
    if contentTag.bestMatch(among: tags) != nil { return .english }
    throw ExitError(
      unknown: Text("language", "语言"), contentTag, choices: Language.allCases.map(\.rawValue) + tags
    )
  }

  static var ofLocale: Language {
    let environment = CurrentProcess.environment
    let locale = ["LC_ALL", "LC_MESSAGES", "LANG"].lazy.compactMap { environment[$0] }.first {
      !$0.isEmpty
    }
    return locale?.hasPrefix("zh") == true ? .chinese : .english
  }
}
