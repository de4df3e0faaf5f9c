import Console
import Messages
import Scoring
import Terminal

extension SessionSettings {
  /// Lines longer than this are hard to read.
  private static let widestLesson = 100

  package init(_ profile: TerminalProfile, _ language: Language) {
    self.init(language: language, columns: profile.columns)
    isTerminal = profile.isOutputTerminal
    isAccessible = profile.isAccessible
  }

  /// The width in which a session prints.
  static func columns(_ window: Int, in mode: SessionMode) -> Int {
    mode == .sandbox ? window : min(widestLesson, window)
  }

  /// The same for a lesson.
  package static func ofLesson(_ profile: TerminalProfile, _ language: Language) -> SessionSettings
  {
    var around = SessionSettings(profile, language)
    around.columns = min(widestLesson, profile.columns)
    around.isStyled = profile.hasColor
    around.isInteractive = profile.isInputTerminal
    return around
  }
}
