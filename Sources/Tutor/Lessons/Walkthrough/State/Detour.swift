import Console
import Messages

/// A temporary departure from the lesson's state. It changes neither the score nor the current
/// step, and saves the console to restore afterward.
enum Detour: Sendable {
  case freePlay(from: Console)
  /// The learner typed `previous`, and is viewing this index of `pastPauses`.
  case pastPause(Int, from: Console)

  /// The saved console, which `return` restores.
  var savedConsole: Console {
    switch self {
    case .freePlay(let origin), .pastPause(_, let origin): origin
    }
  }

  var shownPause: Int? {
    guard case .pastPause(let index, _) = self else { return nil }
    return index
  }

  /// Sets the saved console's language, so that a change of language outlasts the detour.
  mutating func setLanguage(_ language: Language) {
    var console: Console = savedConsole
    console.language = language
    switch self {
    case .freePlay: self = .freePlay(from: console)
    case .pastPause(let index, _): self = .pastPause(index, from: console)
    }
  }
}
