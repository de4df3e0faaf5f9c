import Cluster
import Console
import Judging
import LessonContent
import Lessons
import Markdown
import Messages
import Scoring
import Snapshots

/// The state that a quiz, an interview and an exam have in common: the console that commands run
/// in, and the output that is waiting to be shown.
///
/// Building a world is slow, so a question's world stays `pending` until it is needed. Use
/// `foreground` to read settings without building it.
package struct PracticeContext: Sendable {
  /// The console, or while a world is `pending`, a placeholder with the learner's display settings.
  package private(set) var foreground: Console
  /// The world of the current question or task, until it is first changed.
  package private(set) var pending: DeferredConsole?
  var isStyled = false
  package var isHeadless: Bool = false
  var isInteractive: Bool = false
  var withholdsSolutions: Bool = false
  /// The seconds from an exam's start until its assignment closes on a class server.
  var closingTime: Int?
  /// True if the session waits for Enter before it continues. With input from a file, it continues
  /// by itself.
  package var isPaced = true
  /// The line that the console is running.
  var running: String?
  /// The output that the driver has not taken yet.
  var output: [Span] = []

  package init(_ settings: SessionSettings, isPaced: Bool = true) {
    foreground = Self.emptyConsole
    self.isPaced = isPaced
    self.sessionSettings = settings
  }

  package init(language: Language) { self.init(SessionSettings(language: language)) }

  /// The world of a question that names none.
  package static let emptyConsole = Console(Worlds.named("single") ?? WorldSetup())

  /// The world that commands run in. Using it builds a pending world.
  package internal(set) var console: Console {
    get { pending.map { adopting($0.value) } ?? foreground }
    _modify {
      buildWorld()
      yield &foreground
    }
  }

  package var language: Language { foreground.language }

  /// The learner's display settings.
  package var sessionSettings: SessionSettings {
    get {
      var settings = foreground.sessionSettings
      settings.isStyled = isStyled
      settings.isHeadless = isHeadless
      settings.isInteractive = isInteractive
      settings.withholdsSolutions = withholdsSolutions
      settings.closingTime = closingTime
      return settings
    }
    set {
      foreground.sessionSettings = newValue
      isStyled = newValue.isStyled
      isHeadless = newValue.isHeadless
      isInteractive = newValue.isInteractive
      withholdsSolutions = newValue.withholdsSolutions
      closingTime = newValue.closingTime
    }
  }

  /// Keeps `why` and pictures from naming a cause, in this world and the next ones.
  mutating func hideCauses(_ isHidden: Bool) { foreground.settings.hidesCauses = isHidden }

  /// Replaces the world and keeps the learner's display settings.
  mutating func replaceWorld(_ other: Console) {
    foreground = adopting(other)
    pending = nil
  }

  /// Replaces the world with one that is built when it is first needed.
  mutating func replaceWorld(_ other: DeferredConsole) {
    replaceWorld(Self.emptyConsole)
    pending = other
  }

  mutating func buildWorld() {
    guard let pending else { return }
    replaceWorld(pending.value)
    if !foreground.findings.setupProblems.isEmpty { say(.hint, Text.incompleteSetup) }
    foreground.findings.setupProblems = []
  }

  /// Returns another console with this one's display settings.
  private func adopting(_ other: Console) -> Console {
    var other = other
    other.sessionSettings = foreground.sessionSettings
    other.debugger.traceWalk = nil
    other.settings.hidesCauses = foreground.settings.hidesCauses
    return other
  }

  /// Removes and returns the files that commands have exported since the last call.
  mutating func drainFiles() -> [(path: String, bytes: [UInt8])] { foreground.drainFiles() }

  // MARK: Printing

  mutating func page(_ write: (inout Page) -> Void) {
    guard !isHeadless else { return }
    var page = Page(
      columns: foreground.settings.columns, isAccessible: foreground.settings.isAccessible,
      isStyled: isStyled,
      language: language)
    page.withholdsFolds = withholdsSolutions
    write(&page)
    output += page.spans
  }

  mutating func say(_ style: Span.Style, _ text: Text) { say(style, Message(text)) }

  mutating func say(_ style: Span.Style, _ message: Message) { page { $0.say(style, message) } }

  mutating func blank() { page { $0.verbatim(.text, "\n") } }

  /// Shows text, with its live values and command output taken from the current world.
  mutating func show(_ prose: Prose) {
    let blocks = prose[language]
    let values = values(for: prose)
    page { $0.show(blocks, values) }
  }

  /// Shows a list item after its marker, with a hanging indent.
  mutating func item(_ mark: String, _ prose: Prose, _ style: Span.Style = .text) {
    if prose.imported != nil { return importedItem(mark, prose, style) }
    let parts = prose.inlines(in: language)
    let values = values(for: prose)
    page { $0.item(mark, parts, values, style) }
  }

  /// Returns the first paragraph of the text, with its live values filled in.
  func parts(of prose: Prose) -> [Inline] { values(for: prose).filled(prose.inlines(in: language)) }

  /// Names the steps to study and the commands that open them.
  mutating func recommend(_ links: [StudyLink], in course: Course?, indent: Int) {
    guard !isHeadless else { return }
    let margin = String(repeating: " ", count: indent)
    let values = values(for: .empty)
    for link in links.taught {
      let (title, command): (String, String) = link.advice(in: course, language)
      page { page in
        page.item(margin, [.text(Text("Study: ", "建议学习：")[page.language] + title)], values, .note)
        page.verbatim(.note, "\(margin)  \(command)\n")
      }
    }
    guard !links.allSatisfy(\.isTaught) else { return }
    page { $0.item(margin, [.text(Self.notTaught[$0.language])], values, .note) }
  }

  /// Returns the scorecard row with links to the steps to study.
  func linking(_ row: Scorecard, to links: [StudyLink], in course: Course?) -> Scorecard {
    var row: Scorecard = row
    let taught: [StudyLink] = links.taught
    row.lesson = taught.first?.lesson
    row.step = taught.first?.step
    if !links.allSatisfy(\.isTaught) {
      row.note += (row.note.isEmpty ? "" : " · ") + Self.notTaught[language]
    }
    guard taught.count > 1, !isHeadless else { return row }
    row.links = taught.map { link in
      Scorecard(
        title: [.text(link.advice(in: course, language).title)], score: 0, maximum: 0,
        lesson: link.lesson, step: link.step)
    }
    return row
  }

  private static let notTaught = Text(
    "You missed a point that no lesson teaches.", "有丢分的知识点是课程没有讲到的。")

  var values: LiveValues { LiveValues(judged: JudgedState(console), score: Score(), step: "") }

  /// Like `values`, but builds a pending world only if the text has live values or commands.
  func values(for prose: Prose) -> LiveValues {
    let quotesWorld = prose[language].contains { block in
      if case .commands = block.content { return true }
      return block.inlines.contains { if case .live = $0 { true } else { false } }
    }
    return quotesWorld && !isHeadless
      ? values : LiveValues(judged: JudgedState(foreground), score: Score(), step: "")
  }

  // MARK: Lines

  /// Submits a learner's line to the console. `advance` then runs it.
  mutating func begin(_ line: String) {
    running = line
    console.submit(line)
  }

  mutating func advance(events limit: Int) -> Advance {
    guard running != nil else { return .finished }
    let state: Advance = console.advance(events: limit)
    collect()
    if case .finished = state { running = nil }
    return state
  }

  /// True when the line moves along the current packet trace, as Enter does until the packet arrives.
  func advancesTrace(_ line: String) -> Bool {
    foreground.debugger.traceWalk != nil && ["", "next", "n", "back", "b"].contains(line)
  }

  /// Runs one of the tutor's lines, such as a solution, in the learner's world, and shows it with
  /// its output.
  mutating func run(_ line: String) {
    page { $0.commandLine(line) }
    console.perform(line)
    console.finish { Console.noDisk($0) }
    var output = (out: "", err: "")
    let printed: [PrintedText] = console.drainPieces()
    let form: PrintedText.Form? = printed.count == 1 ? printed[0].form : nil
    for piece in printed {
      if piece.isError { output.err += piece.text } else { output.out += piece.text }
    }
    page { page in
      page.show(printed: PrintedText(output.out, form: form))
      page.output(output.err, isError: true)
    }
  }

  /// Moves the console's new output to `output`.
  mutating func collect() {
    for piece in console.drainPieces() {
      output.append(Span(piece))
    }
  }
}
