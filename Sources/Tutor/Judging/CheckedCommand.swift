/// A command whose output a check or an answer reads.
package struct CheckedCommand {
  package let text: String
  package var isCounted: Bool = false
  /// The texts that the output is compared with.
  package var sought: [String] = []

  package init(text: String, isCounted: Bool = false, sought: [String] = []) {
    (self.text, self.isCounted, self.sought) = (text, isCounted, sought)
  }
}
