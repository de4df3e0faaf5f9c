import Console
import Synchronization

/// A console that is built once, when it is first needed. A question or task can be on the screen
/// while its cluster is still starting.
package final class DeferredConsole: Sendable {
  private let build: @Sendable () -> Console
  private let built = Mutex<Console?>(nil)

  init(_ build: @escaping @Sendable () -> Console) { self.build = build }

  /// The console; waits if another thread is building it.
  package var value: Console {
    built.withLock { built in
      let console = built ?? build()
      built = console
      return console
    }
  }
}
