import Judging
import LessonContent

/// Supports copy detection during grading. A line that the lesson itself leads learners to type is
/// no evidence that two learners copied from each other, so the grader ignores it.
extension Walkthrough {
  /// True if the line finished a task or an inspection (a command that a pause asks for), or made
  /// the mistake that a hint describes. `self` is the session after the line.
  package func anticipates(_ line: String, after earlier: any Session) -> Bool {
    guard let old = earlier as? Self else { return false }
    if old.waitingPause?.inspection != nil { return waitingPause?.id != old.waitingPause?.id }
    guard old.phase == .working, let task = old.currentTask, exit != Self.notFound else {
      return false
    }
    // The line ended the task or triggered a hint.
    if phase != .working || hints.last != old.hints.last { return true }
    // Otherwise, look for a hint whose `when` condition holds now but did not hold before.
    let judged = JudgedState(console, lastLine: line, lastExit: exit)
    var cache: OutputCache = [:]
    return task.hints.contains {
      !$0.when.isEmpty && $0.when.allHold(in: judged, &cache)
        && !$0.when.allHold(in: JudgedState(old.console))
    }
  }
}
