import Judging
import LessonContent

extension Walkthrough {
  /// True if the line finished an inspection or a task, or made the mistake that a hint describes.
  package func anticipates(_ line: String, after earlier: any Session) -> Bool {
    guard let old = earlier as? Self else { return false }
    if old.waitingPause?.inspection != nil { return waitingPause?.id != old.waitingPause?.id }
    guard old.phase == .working, let task = old.currentTask, exit != Self.notFound else {
      return false
    }
    if phase != .working || hints.last != old.hints.last { return true }
    let scene = Check.Scene(console, lastLine: line, lastExit: exit)
    var cache: Check.OutputCache = [:]
    return task.hints.contains {
      !$0.when.isEmpty && $0.when.allHold(in: scene, &cache)
        && !$0.when.allHold(in: Check.Scene(old.console))
    }
  }
}
