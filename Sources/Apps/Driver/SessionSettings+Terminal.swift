import Console
import Messages
import Scoring
import Terminal

extension SessionSettings {
  /// Lines longer than this are hard to read.
  private static let maximumLessonWidth = 100

  package init(_ profile: TerminalProfile, _ language: Language) {
    self.init(language: language, columns: profile.columns)
    isTerminal = profile.isOutputTerminal
    isAccessible = profile.isAccessible
  }

  /// Returns the width at which a session wraps its output in a window of this width.
  static func columns(_ window: Int, in mode: SessionMode) -> Int {
    mode == .sandbox ? window : min(maximumLessonWidth, window)
  }

  /// Returns the settings for a lesson, a quiz, an interview or an exam on this terminal.
  package static func ofLesson(_ profile: TerminalProfile, _ language: Language) -> SessionSettings
  {
    var settings = SessionSettings(profile, language)
    settings.columns = min(maximumLessonWidth, profile.columns)
    settings.isStyled = profile.hasColor
    settings.isInteractive = profile.isInputTerminal
    return settings
  }
}
