import Console
import LessonContent
import Lessons
import Tree

/// A lesson that is played in advance for a static page, with the reply to each likely guess.
///
/// `js/types/reader.d.ts` describes the data.
package struct ReaderScript {
  private var pictures = PagePictures(budget: 2 * TranscriptPage.byteLimit)
  private var lastFrame: ViewFrame?
  private var screens: [Value] = []
  private let title: String

  /// - Parameter opening: a lesson that has had no input.
  package init(_ opening: some LessonSession) {
    var lesson: any LessonSession = opening
    title = lesson.lessonPosition?.lesson.text(in: lesson.language).title ?? ""
    var spans: [Span] = lesson.takeSpans()
    var line: String = ""
    // The result card is left out, because a reader earns no points.
    while !lesson.isComplete {
      let canSkip: Bool = lesson.controls.actions.contains { $0.line == "skip" }
      add(spans, of: lesson, after: line, canSkip: canSkip)
      line = canSkip ? "skip" : ""
      spans = lesson.run(line, readFile: Console.noDisk)
    }
  }

  private mutating func add(
    _ spans: [Span], of lesson: any LessonSession, after line: String, canSkip: Bool
  ) {
    let frame = ViewFrame(lesson, input: line, previous: lastFrame)
    pictures.add(frame)
    lastFrame = frame
    let guesses: [Value] = lesson.likelyAnswers.map { Self.reply(to: $0, in: lesson) }
    let awaited: String =
      if !guesses.isEmpty {
        "guess"
      } else if canSkip {
        lesson.lessonPosition?.step.kind == .task ? "solution" : "result"
      } else {
        "continue"
      }
    screens.append([
      "blocks": SessionLog.blocks(of: spans), "awaits": .string(awaited),
      "hasChoices": .bool(lesson.controls.choices?.form == .choice), "guesses": .array(guesses),
    ])
  }

  private static func reply(to answer: String, in asking: any LessonSession) -> Value {
    var copy: any LessonSession = asking
    let spans: [Span] = copy.run("answer " + answer, readFile: Console.noDisk)
    let staysOpen: Bool = copy.openQuestion != nil && copy.openQuestion == asking.openQuestion
    return [
      "answer": .string(answer), "blocks": SessionLog.blocks(of: spans),
      "staysOpen": .bool(staysOpen),
    ]
  }

  package var tree: Value {
    ["title": .string(title), "screens": .array(screens), "pictures": pictures.tree]
  }
}
