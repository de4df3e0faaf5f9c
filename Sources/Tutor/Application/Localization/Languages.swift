import FoundationEssentials
import Resources

/// Which language a session is in: the flag, else the environment's locale, else English.
enum Languages {
  static func chosen(_ flag: String?) throws -> Language {
    guard let flag else { return ofLocale }
    guard let language = Language(rawValue: flag) else {
      throw Leave(
        status: 2,
        message: "kubestep: --lang takes en or zh-Hans, not \(flag)")
    }
    return language
  }

  static var ofLocale: Language {
    let environment = ProcessInfo.processInfo.environment
    let locale = ["LC_ALL", "LC_MESSAGES", "LANG"].lazy.compactMap { environment[$0] }.first {
      !$0.isEmpty
    }
    return locale?.hasPrefix("zh") == true ? .chinese : .english
  }
}
