import CEditShim

/// Lines that were typed or pasted for kubestep and that it has not read yet.
package enum TypeAhead {
  /// Discards them when the process exits or a signal ends it, so that the user's shell does not run
  /// them. Does nothing unless standard input is a terminal.
  package static func discardAtExit() { ce_type_ahead_discard_at_exit() }
}
