import CEditShim

/// SIGHUP and SIGTERM, which a closed terminal and a shutdown send.
package enum Termination {
  /// Runs `work` before either signal can end the process. Meanwhile, a signal makes the line editor
  /// report the end of its input.
  package static func deferred<Result>(during work: () -> Result) -> Result {
    ce_termination_defer(true)
    defer { ce_termination_defer(false) }
    return work()
  }

  /// True if a signal is waiting for `deferred(during:)` to return.
  package static var isPending: Bool { ce_termination_pending() }
}
