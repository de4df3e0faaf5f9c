/// A word that Tab offers. It replaces the text between the last blank and the cursor.
package typealias Suggestion = (text: String, summary: String)

extension Console {
  /// The completions of the word in which a line ends, in byte order.
  ///
  /// - Parameters:
  ///   - following: the character after the cursor.
  ///   - arguments: what the line's first word takes, if it is a tutor command.
  package func completions(
    of text: String, following: Character?, _ arguments: TutorCommand.Arguments?
  ) -> [Suggestion] {
    guard text.utf8.count <= PartialLine.maximumLength,
      let line = PartialLine(text)
    else { return [] }
    var completer = Completer(self, line)
    let isFirst: Bool = line.words.first.map { text.drop { $0 == " " }.hasPrefix($0) } ?? false
    let found: [Suggestion] = completer.suggestions(isFirst ? arguments : nil)
    let current: String = completer.line.current
    let typed: String = text.after(last: " \t\n")
    var seen: Set<String> = []
    return found.filter { $0.text.hasPrefix(current) && seen.insert($0.text).inserted }
      .sorted { $0.text.precedes($1.text) }.map { word, summary in
        let rest: Substring = word.dropFirst(current.count)
        // Outside quotes, special characters are escaped. Inside, a finished word closes the quote.
        guard let quote = completer.line.quote else {
          let special: String = " \t'\"\\$`&|;<>()*?"
          return (typed + rest.map { special.contains($0) ? "\\\($0)" : "\($0)" }.joined(), summary)
        }
        let staysOpen: Bool =
          following == quote || word.through(last: "()").hasSuffix("(")
          || word.after(last: "/=.").isEmpty
        return (typed + rest + (staysOpen ? "" : String(quote)), summary)
      }
  }
}

extension Sequence<String> {
  func suggested(after prefix: String = "") -> [Suggestion] { map { (prefix + $0, "") } }
}
