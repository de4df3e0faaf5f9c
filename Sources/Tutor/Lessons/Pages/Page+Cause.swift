import Cluster
import Why

extension Page {
  /// The cause of a failed command and its fix, in the words of `why`.
  package mutating func show(cause: Answer) {
    verbatim(.text, "\n")
    for line in cause.summary(language).split(separator: "\n") {
      say(
        .text,
        words: Message.Words(plain: String(line), commands: cause.chain.compactMap(\.fixCommand)))
    }
  }
}
