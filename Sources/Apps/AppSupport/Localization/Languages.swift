import CourseFormat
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
