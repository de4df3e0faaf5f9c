import Answers
import DiskReading
import Lessons
import Messages
import Tree

/// A yes-or-no question that holds up the running line. It is not recorded.
package enum Pause: Equatable {
  /// Whether to keep waiting for a loop.
  case longWait
  /// Whether a likely secret may enter the transcript. The line waits to read it.
  case secret(SecretConsent.Secret, request: String)
  /// The same for a copy that a program has read already.
  case copiedSecret(SecretConsent.Secret)

  package enum Reply: Equatable {
    case yes
    /// `then` is a command that was typed instead of a reply, and runs as the next line.
    case no(then: String? = nil)
  }

  package var secret: SecretConsent.Secret? {
    switch self {
    case .longWait: nil
    case .secret(let secret, _), .copiedSecret(let secret): secret
    }
  }

  package var question: Text {
    secret == nil ? Text("Keep waiting?", "继续等待吗？") : Text("Record this file?", "将此文件写入会话记录吗？")
  }

  package var controls: Controls { secret == nil ? .longWait : .secret }

  /// Enter means no. Returns nil if the question must be asked again.
  package func reply(in line: String) -> Reply? {
    let word: String = line.trimmed.lowercased()
    if word.isEmpty { return .no() }
    if self == .longWait, ["wait", "keep waiting", "continue", "等待", "继续", "继续等待"].contains(word) {
      return .yes
    }
    if ["stop", "停止"].contains(word) { return .no() }
    if let isYes = AnswerReader.confirmation(line) { return isYes ? .yes : .no() }
    return self == .longWait ? .no(then: line) : nil
  }
}
