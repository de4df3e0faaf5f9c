import Answers
import Tree

/// The learner's reply to the question whether to keep waiting for a loop.
package enum WaitReply: Equatable {
  case keepWaiting
  /// Stops the loop. A reply that is neither yes nor no also runs as the next line, `then`.
  case stop(then: String? = nil)

  package init(_ line: String) {
    let isYes: Bool? =
      switch line.trimmed.lowercased() {
      case "wait", "keep waiting", "continue", "等待", "继续", "继续等待": true
      case "", "stop", "停止": false
      default: AnswerReader.confirmation(line)
      }
    self =
      switch isYes {
      case true?: .keepWaiting
      case false?: .stop(then: nil)
      case nil: .stop(then: line)
      }
  }
}
