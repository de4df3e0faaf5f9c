import Cluster
import Console
import LessonContent
import Lessons
import Platform
import PracticeSessions
import Simulation

/// The engine builds its tables (schemas, images, verbs) on first use, which is a third of a start. Another core begins with
/// them while the arguments and the lesson's files are read.
package enum WarmUp {
  /// Builds the cluster of a question or task while the learner reads it.
  package static func start(for session: any Session) {
    guard let world = session.pendingWorld else { return }
    try? DetachedThread.start { _ = world.value }
  }

  /// Builds the search index while the learner types. On one core, the prompt goes first.
  package static func start(_ search: Deferred<CourseSearch>) {
    try? DetachedThread.start(blockingSignals: true) {
      DetachedThread.lowerPriority()
      _ = search.value
    }
  }

  package static func start(for subcommand: String) {
    if ["quiz", "review", "exam", "interview"].contains(subcommand) {
      try? DetachedThread.start { _ = PracticeContext.emptyConsole }
    }
    guard ["learn", "sandbox", "web"].contains(subcommand) else { return }
    // Only a person reads the first step before the first command.
    let hasReader: Bool =
      subcommand == "web" || subcommand == "learn" && FileDescriptor.standardInput.isTerminal
    try? DetachedThread.start {
      World.prepareTables()
      guard hasReader else { return }
      // The rest is built by a world that is thrown away.
      var console = Console(.standard)
      for line in ["kubectl run web --image=nginx:1.27", "kubectl get pod/web node/node-1 -o json"]
      {
        _ = console.run(line) { _ in (nil, "") }
      }
    }
  }
}
