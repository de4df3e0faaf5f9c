import Lessons
import Messages

extension Session {
  /// The prompt of a page, which shows the step and the clock elsewhere: only where and when a line runs.
  package var shortPrompt: String {
    let lesson: Walkthrough? = self as? Walkthrough
    var marker: String = ""
    if isInPast || lesson?.hasRewoundAsAsked == true || lesson?.shownPause != nil
      || mode == .sandbox && console.timeline.isInPast
    {
      marker = promptConsole.pastMarker
    } else if lesson?.isFree == true {
      marker = Text("(free) ", "（自由操作）")[language]
    }
    let isTalking: Bool = (self as? Interview).map { $0.phase != .over } ?? false
    return marker + (promptConsole.promptElsewhere ?? (isTalking ? "> " : "$ "))
  }
}
