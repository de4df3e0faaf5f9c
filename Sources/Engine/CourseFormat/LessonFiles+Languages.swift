import Messages
import Tree

extension LessonFiles {
  /// The language tags of a lesson's translations other than `en.md` and `zh-Hans.md`. A file such
  /// as `faq.md` is named like a translation, but is excluded because it has no step heading.
  package func otherLanguages(in folder: String) -> [String] {
    guard !isBuiltIn else { return [] }
    return (list(folder) ?? []).filter { $0.hasSuffix(".md") }.map { String($0.dropLast(3)) }.filter
    { tag in
      guard tag.isLanguageTag, Language(rawValue: tag) == nil,
        let steps = try? DataFile("", text: text(folder + "/lesson.yaml")).root["steps"]?.items,
        let text = try? text("\(folder)/\(tag).md")
      else { return false }
      return steps.contains { text.contains("\n## \($0.value["id"]?.brief ?? ""):") }
    }
  }

  /// Chooses the content language among the available tags.
  ///
  /// - Parameters:
  ///   - language: the language of the tutor's own messages.
  ///   - preferred: a third language, such as `es`. It applies only if `language` is English.
  package static func tag(
    for language: Language, preferring preferred: String?, among tags: [String]
  )
    -> String?
  {
    if language == .english, let found = preferred?.bestMatch(among: tags) { return found }
    return tags.first { $0 == language.rawValue } ?? tags.first { Language(typed: $0) == language }
  }
}

extension String {
  /// True for the shape of a BCP 47 tag, such as `es` or `pt-BR`.
  package var isLanguageTag: Bool {
    let parts: [Substring] = split(separator: "-", omittingEmptySubsequences: false)
    return allSatisfy(\.isASCII) && (2...3).contains(parts[0].count)
      && parts[0].allSatisfy(\.isLowercase)
      && parts.allSatisfy {
        (1...8).contains($0.count) && $0.allSatisfy { $0.isLetter || $0.isNumber }
      }
  }

  /// The tag that equals this one, ignoring case, or else the first with the same primary language.
  package func bestMatch(among tags: [String]) -> String? {
    tags.first { $0.lowercased() == lowercased() }
      ?? tags.first { $0.prefix { $0 != "-" } == prefix { $0 != "-" } }
  }
}

extension Language {
  /// Parses a language tag, a locale such as `zh_CN.UTF-8`, or a name such as `English` or `中文`.
  package init?(typed word: String) {
    // `narrowed` converts full-width characters to ASCII.
    let tag = word.narrowed.lowercased().prefix { $0 != "." }.replacing("_", with: "-")
    switch String(tag) {
    case "en", "en-us", "en-gb", "english", "英文", "英语": self = .english
    case "zh-hans", "zh", "zh-cn", "zh-sg", "zh-hans-cn", "中文", "简体中文", "chinese": self = .chinese
    default: return nil
    }
  }
}
