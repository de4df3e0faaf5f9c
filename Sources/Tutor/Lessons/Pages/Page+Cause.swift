import Cluster
import Why

extension Page {
  /// Shows the cause of a failed command and its fix, as `why` words them.
  package mutating func show(cause: Answer) {
    verbatim(.text, "\n")
    for line in cause.summary(language).split(separator: "\n") {
      say(
        .text,
        words: Message.Words(plain: String(line), commands: cause.chain.compactMap(\.fixCommand)))
    }
  }
}
