import AppSupport
import Messages
import Scoring

/// Identifies a session in the page's URL. A key always refers to the latest attempt.
enum SessionKey: Hashable {
  /// The kinds of session that have one page each.
  enum Practice: String, CaseIterable {
    case quiz, interview, exam, sandbox

    var mode: SessionMode {
      switch self {
      case .quiz: .quiz
      case .interview: .interview
      case .exam: .exam
      case .sandbox: .sandbox
      }
    }
  }

  /// A lesson's ID, or `ID@STEP` to study it from a step.
  case lesson(String)
  case assignment(String)
  case practice(Practice)

  init?(_ text: String) {
    let parts: [Substring] = text.split(separator: "/", maxSplits: 1)
    switch (parts.first, parts.count) {
    case ("lesson"?, 2): self = .lesson(String(parts[1]))
    case ("assignment"?, 2): self = .assignment(String(parts[1]))
    default:
      guard let practice = Practice(rawValue: text) else { return nil }
      self = .practice(practice)
    }
  }

  var text: String {
    switch self {
    case .lesson(let id): "lesson/" + id
    case .assignment(let id): "assignment/" + id
    case .practice(let practice): practice.rawValue
    }
  }
}

extension SessionKey.Practice {
  var title: Text {
    switch self {
    case .quiz: Text("Quiz", "测验")
    case .interview: Text("Interview", "模拟面试")
    case .exam: Text("Practice exam", "模拟考试")
    case .sandbox: Text("Sandbox", "沙箱")
    }
  }
}

extension WebRequest {
  func key() throws(WebError) -> SessionKey {
    guard let key = SessionKey(try string("session")) else { throw .notFound }
    return key
  }
}
