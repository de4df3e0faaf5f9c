import Resources

extension Framing {
  /// The picture for a line whose idea the overview scenes do not show; nil for any other line.
  ///
  /// - Parameter console: the console after the line.
  package init?(suggestedBy line: String, in console: Console) {
    let words: [String] = line.split(separator: " ").map(String.init)
    switch words.first {
    case "picture" where console.exit == 0: self.init(words: Array(words.dropFirst()))
    default: return nil
    }
  }
}
