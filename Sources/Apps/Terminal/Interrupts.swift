import CEditShim

/// Ctrl-C as a flag. While installed, SIGINT never ends the process.
package enum Interrupts {
  /// Makes SIGINT set the flag. A second call changes nothing.
  package static func install() { ce_interrupts_install() }

  /// True when Ctrl-C came since the last call. Input typed or pasted ahead is then dropped.
  package static func take() -> Bool { ce_interrupt_take() }

  /// True when Ctrl-C came; does not clear the flag.
  package static var isPending: Bool { ce_interrupt_pending() }
}
