/// A command whose output a check or an answer reads.
package struct CheckedCommand {
  package let text: String
  package var isCounted: Bool = false
  /// The texts that the output is compared with.
  package var sought: [String] = []

  package init(text: String, isCounted: Bool = false, sought: [String] = []) {
    self.text = text
    self.isCounted = isCounted
    self.sought = sought
  }
}
