import Synchronization

/// A value that is built once, when it is first needed.
package final class Deferred<Content: Sendable>: Sendable {
  private let build: @Sendable () -> Content
  private let built = Mutex<Content?>(nil)

  package init(_ build: @escaping @Sendable () -> Content) { self.build = build }

  /// Waits if another thread is building it.
  package var value: Content {
    built.withLock { built in
      let content: Content = built ?? build()
      built = content
      return content
    }
  }
}
