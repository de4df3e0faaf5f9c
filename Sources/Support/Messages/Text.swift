/// A language in which every user-facing message is written.
public enum Language: String, Sendable, CaseIterable {
  case english = "en"
  case chinese = "zh-Hans"
}

/// A message in English and Chinese. Each version is written separately, not translated literally.
public struct Text: Hashable, Codable, Sendable {
  public let english: String
  public let chinese: String

  public init(_ english: String, _ chinese: String) {
    self.english = english
    self.chinese = chinese
  }

  public subscript(language: Language) -> String {
    switch language {
    case .english: english
    case .chinese: chinese
    }
  }

  public static let none = Text("", "")
}
