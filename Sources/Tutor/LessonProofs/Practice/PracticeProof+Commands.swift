import Console
import CourseFormat
import Judging
import LessonContent
import Lessons
import Markdown
import Messages
import Shell

/// Audits the commands of questions, tasks and demonstrations.
///
/// `CommandAudit` finds the commands that fail although the item's `expectations` do not say so.
/// These methods turn its problems into findings of `kubestep check`, at the item's YAML line.
extension PracticeProof {
  mutating func audit(_ template: Template, _ body: (inout CommandAudit) -> Void) {
    audit(template.name, template.ownEntry, body)
  }

  mutating func audit(_ id: String, _ entry: Entry, _ body: (inout CommandAudit) -> Void) {
    var audit = CommandAudit(expectations)
    body(&audit)
    for (severity, message) in audit.problems {
      fail(as: severity, entry.file.location, entry.line, "\(id): \(message[options.language])")
    }
  }

  mutating func checkSetup(of world: LessonStart, seed: UInt64, _ id: String, _ entry: Entry) {
    var problems: [String] = []
    let log: [CommandLog.Line] = CommandLog.record { problems = world.setUpProblems(seed: seed) }
    for problem in problems { fail(entry.file.location, entry.line, "\(id): \(problem)") }
    if problems.isEmpty { audit(id, entry) { $0.check(world.lines, in: log) } }
  }
}

extension CommandAudit {
  mutating func check(_ texts: [Prose], in console: Console) {
    let values = LiveValues(judged: JudgedState(console), score: Score(), step: "")
    for text in texts {
      for block in Language.allCases.flatMap({ text[$0] }) { check(block, values) }
    }
  }
}
