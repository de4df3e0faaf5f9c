/// A command whose output a check or an answer reads.
package struct CheckedCommand {
  package let text: String
  /// True if the exact number of output lines matters.
  package var isCounted: Bool = false
  /// The literal strings that the check looks for in the output.
  package var expectedStrings: [String] = []

  package init(text: String, isCounted: Bool = false, sought: [String] = []) {
    self.text = text
    self.isCounted = isCounted
    self.expectedStrings = sought
  }
}
