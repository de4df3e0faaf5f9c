import CourseFormat
import Messages
import Platform

/// Chooses a session's language from `--lang`, or else the locale, or else English.
package enum Languages {
  package static func chosen(_ flag: String?) throws -> Language {
    guard let flag else { return ofLocale }
    guard let language = Language(typed: flag) else {
      throw ExitError(
        unknown: Text("language", "语言"), flag, choices: Language.allCases.map(\.rawValue))
    }
    return language
  }

  /// The value of `--lang` if it names a language other than English or Chinese. Such a tag selects
  /// only the translation of a course's content.
  package static let contentTag: String? = CLIMessages.flag.flatMap {
    $0.isLanguageTag && Language(typed: $0) == nil ? $0 : nil
  }

  static var ofLocale: Language {
    let environment = CurrentProcess.environment
    let locale = ["LC_ALL", "LC_MESSAGES", "LANG"].lazy.compactMap { environment[$0] }.first {
      !$0.isEmpty
    }
    return locale?.hasPrefix("zh") == true ? .chinese : .english
  }
}
