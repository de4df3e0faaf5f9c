import CEditShim

/// Ctrl-C as a flag. While installed, SIGINT never ends the process.
package enum Interrupts {
  /// Makes SIGINT set the flag. A second call changes nothing.
  package static func install() { ce_interrupts_install() }

  /// Returns whether Ctrl-C was pressed, and clears the flag. If it was, pending typed or pasted
  /// input is discarded.
  package static func take() -> Bool { ce_interrupt_take() }

  /// True if Ctrl-C was pressed. Reading this does not clear the flag.
  package static var isPending: Bool { ce_interrupt_pending() }
}
