import Messages

/// Why a roster cannot be used.
package struct RosterError: Error {
  /// The line number, counted from 1. The message does not repeat it.
  package let line: Int?
  package let message: Text
  /// The headers to choose from, if the problem is which column to fill in.
  package var columns: [String] = []
}
