import Cluster
import Console
import Resources
import Typography

/// The shared part of a quiz, an interview and an exam: a world to type into, and pages to print.
package struct Stage: Sendable {
  package internal(set) var console: Console
  var isStyled = false
  var isHeadless: Bool = false
  /// True when a person presses Enter to read on; with input from a file the session goes on by itself.
  package var isPaced = true
  /// The console's line that is under way.
  var running: String?
  var pieces: [Span] = []

  package init(_ surroundings: Surroundings, isPaced: Bool = true) {
    console = Console(Worlds.named("single") ?? WorldSetup(), language: surroundings.language)
    self.isPaced = isPaced
    self.surroundings = surroundings
  }

  package init(language: Language) { self.init(Surroundings(language: language)) }

  package var language: Language { console.language }

  /// The learner's display settings.
  package var surroundings: Surroundings {
    get {
      var around = console.surroundings
      around.isStyled = isStyled
      around.isHeadless = isHeadless
      return around
    }
    set {
      console.surroundings = newValue
      isStyled = newValue.isStyled
      isHeadless = newValue.isHeadless
    }
  }

  /// Replaces the world and keeps the learner's display settings.
  mutating func put(_ other: Console) {
    var other = other
    other.surroundings = console.surroundings
    other.traceWalk = nil
    console = other
  }

  // MARK: Printing

  mutating func page(_ write: (inout Page) -> Void) {
    guard !isHeadless else { return }
    var page = Page(
      columns: console.columns, isAccessible: console.isAccessible, isStyled: isStyled,
      language: language)
    write(&page)
    pieces += page.spans
  }

  mutating func say(_ style: Span.Style, _ text: Text) {
    let sentence = text[language]
    page { $0.say(style, sentence) }
  }

  mutating func blank() { page { $0.verbatim(.text, "\n") } }

  /// Shows a text; what it quotes and runs is the model's as it is now.
  mutating func show(_ prose: Prose) {
    let (blocks, values) = (prose[language], values)
    page { $0.show(blocks, values) }
  }

  /// A line of a list behind its mark; wrapped lines stand under its text.
  mutating func item(_ mark: String, _ prose: Prose, _ style: Span.Style = .text) {
    let (parts, values) = (prose.inlines(in: language), values)
    page { $0.item(mark, parts, values, style) }
  }

  /// The words of a session, each with what it does.
  mutating func list(_ words: [(name: String, summary: Text)]) {
    for word in words {
      let line = "  " + word.name.padded(to: 10) + "  " + word.summary[language] + "\n"
      page { $0.verbatim(.text, line) }
    }
  }

  var values: LiveValues { LiveValues(scene: Check.Scene(console), score: Score(), step: "") }

  // MARK: Lines

  /// Gives a learner's line to the console; `advance` carries it on.
  mutating func begin(_ line: String) {
    running = line
    console.submit(line)
  }

  /// True when the line moves along the current packet trace, as Enter does until the packet arrives.
  func follows(_ line: String) -> Bool {
    console.traceWalk != nil && ["", "next", "n", "back", "b"].contains(line)
  }

  /// Runs a line of the program's own on the learner's world, and shows it.
  mutating func run(_ line: String) {
    page { $0.commandLine(line) }
    console.perform(line)
    console.finish { Console.noDisk($0) }
    var whole = (out: "", err: "")
    for piece in console.drain() {
      if piece.isError { whole.err += piece.text } else { whole.out += piece.text }
    }
    page { page in
      page.output(whole.out)
      page.output(whole.err, isError: true)
    }
  }

  mutating func collect() {
    for piece in console.drain() {
      pieces.append(Span(piece.isError ? .error : .output, piece.text))
    }
  }
}
