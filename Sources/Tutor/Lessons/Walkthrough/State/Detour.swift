import Console
import Messages

/// A time away from the lesson's world, which changes neither the score nor the position.
enum Detour: Sendable {
  case freePlay(from: Console)
  /// `previous` shows an element of `pastPauses`.
  case pastPause(Int, from: Console)

  /// The world that `return` puts back.
  var origin: Console {
    switch self {
    case .freePlay(let origin), .pastPause(_, let origin): origin
    }
  }

  var shownPause: Int? {
    guard case .pastPause(let index, _) = self else { return nil }
    return index
  }

  /// The learner's choice of language outlasts the detour.
  mutating func use(_ language: Language) {
    var console: Console = origin
    console.language = language
    switch self {
    case .freePlay: self = .freePlay(from: console)
    case .pastPause(let index, _): self = .pastPause(index, from: console)
    }
  }
}
