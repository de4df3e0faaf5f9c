import Console
import CourseFormat
import Judging
import LessonContent
import Messages
import Scoring

/// Prints the lesson's text.
extension Walkthrough {
  /// The context in which checks run: the current world, on the learner's own machine.
  package var judged: JudgedState {
    var home = console
    home.returnHome()
    var judged = JudgedState(home, lastLine: lastLine, lastExit: console.exit)
    judged.isGuarded = currentTask?.policy.isGuarded == true
    return judged
  }
  var text: LessonText.StepText? { lesson.text(in: language).step(step.id) }
  package var values: LiveValues { LiveValues(judged: judged, score: score, step: step.id) }

  /// Lays out text on a new page and appends it to the output. Does nothing in a headless session.
  ///
  /// - Parameter pause: the pause whose question the text is about; by default the current one.
  mutating func page(about pause: Walk.Pause? = nil, _ write: (inout Page) -> Void) {
    guard !isHeadless else { return }
    var page = Page(
      columns: console.settings.columns, isAccessible: console.settings.isAccessible,
      isStyled: settings.isStyled,
      language: language)
    page.isLesson = true
    page.keyLines = step.marks
    page.question = step.id + "/" + ((pause ?? currentPause)?.id ?? "")
    page.folds = text?.folds ?? []
    page.withholdsFolds = hidesSolution
    write(&page)
    shownFolds.formUnion(page.shownFolds)
    pendingSpans += page.spans
  }

  mutating func say(_ style: Span.Style, _ text: Text) { say(style, Message(text)) }

  mutating func say(_ style: Span.Style, _ message: Message) { page { $0.say(style, message) } }

  /// Shows a named section of the step's text. Returns false if the step has no such section.
  @discardableResult
  mutating func show(part name: String) -> Bool {
    guard let blocks = text?.part(name) else { return false }
    let values = values
    page { $0.show(blocks, values) }
    return true
  }

  /// Prints an error for a command that was not carried out.
  mutating func refuse(_ text: Text) { say(.error, text) }
  mutating func refuse(_ message: Message) { say(.error, message) }
}
