import Grades
import LessonContent
import Lessons
import Scoring
import TranscriptFormat

// Finds the help that costs no points, so that reports can list it. Each use becomes a `Moment`, an
// event at an input that is counted from 1. A *diagnosis* is a task in which the learner must find
// a fault.
extension Transcript {
  /// The tutor commands that can reveal a fault that no real command would point out.
  private static let revealingVerbs: Set<String> = [
    "map", "picture", "inspect", "changes", "diff", "trace", "rewind", "forward",
  ]

  /// The uses of free help, other than hints and questions, while a task or a question was open.
  package func freeHelp(lessons: [Lesson]) -> [Moment] {
    guard [.lesson, .quiz].contains(start?.kind) else { return [] }
    // Help is not reported at steps that have nothing to solve or are already finished.
    var closed = Set<String>(
      lessons.first?.steps.filter { [.text, .walk].contains($0.kind) }.map(\.id) ?? [])
    let diagnoses = Set<String>(lessons.first?.steps.filter(\.isDiagnosis).map(\.id) ?? [])
    return lines.enumerated().compactMap { index, line in
      let record: LineRecord = line.record
      let text: String = line.record.line.trimmed
      defer { closed.formUnion(record.items.filter { $0.outcome != .open }.map(\.id)) }
      let verb: (name: String, argument: String)? = LessonCommand.find(text)
      // A later step can be studied in advance.
      if let verb, verb.name == "open", verb.argument.contains("@"), !record.isFinished {
        return Moment(.study, at: index + 1, verb.argument, id: record.step)
      }
      let name: String = verb?.name ?? String(text.prefix { $0 != " " })
      let isDiagnosis: Bool = diagnoses.contains(record.step ?? "")
      let isHelp: Bool =
        ["why", "glossary", "details"].contains(name)
        || isDiagnosis && Self.revealingVerbs.contains(name)
      return isHelp && !closed.contains(record.step ?? "")
        ? Moment(.help, at: index + 1, text, id: record.step) : nil
    }
  }
}
