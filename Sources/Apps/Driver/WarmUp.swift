import Cluster
import Console
import LessonContent
import Lessons
import Platform
import PracticeSessions
import Simulation

/// Does work on a background thread before it is needed. For example, the simulator builds its
/// tables of schemas, images and verbs on first use, which is a third of the startup time. Another
/// core starts on them while the arguments and the lesson's files are read.
package enum WarmUp {
  /// Builds the cluster of a question or task while the learner reads it.
  package static func start(for session: any Session) {
    guard let world = session.pendingWorld else { return }
    try? DetachedThread.start { _ = world.value }
  }

  /// Builds the search index while the learner types. The thread has low priority, so that the
  /// prompt stays responsive on a single core.
  package static func start(_ search: Deferred<CourseSearch>) {
    try? DetachedThread.start(blockingSignals: true) {
      DetachedThread.lowerPriority()
      _ = search.value
    }
  }

  /// Builds the tables that a subcommand will need.
  package static func start(for subcommand: String) {
    if ["quiz", "review", "exam", "interview"].contains(subcommand) {
      try? DetachedThread.start { _ = PracticeContext.emptyConsole }
    }
    guard ["learn", "sandbox", "web"].contains(subcommand) else { return }
    // There is idle time for more only if a person reads the first step before typing.
    let hasReader: Bool =
      subcommand == "web" || subcommand == "learn" && FileDescriptor.standardInput.isTerminal
    try? DetachedThread.start {
      World.prepareTables()
      guard hasReader else { return }
      // Running commands in a throwaway world builds the remaining tables.
      var console = Console(.standard)
      for line in ["kubectl run web --image=nginx:1.27", "kubectl get pod/web node/node-1 -o json"]
      {
        _ = console.run(line) { _ in (nil, "") }
      }
    }
  }
}
