import Cluster
import ClusterAPI
import Console
import CourseFormat
import Judging
import LessonContent
import Lessons
import Messages
import Shell
import Typography
import Why

/// The checks of a troubleshooting task in `kubestep check`. A fault is a defect that is injected
/// into the task's setup. Its symptom is a command that shows the trouble, and its clues are
/// commands whose output reveals the cause. Each clue must work, and `why` must name the cause.
extension PracticeProof {
  /// The rows that a terminal of 80×24 has between a typed line and the next prompt.
  private static let answerRows: Int = 22

  mutating func prove(_ fault: Fault, of task: ExamTask, _ template: Template, _ start: Console) {
    count("faults")
    check([fault.cause], template)
    let share: Int = task.assignment.share(of: task.assignment.judged(in: start, atRest: true))
    // A share is in thousandths of the task's points.
    if share > 0 { fail(template, "waiting without a repair earns \(share / 10)%") }
    var console: Console = start
    let log: [CommandLog.Line] = CommandLog.record { console.type([fault.symptom]) }
    // A symptom is meant to fail, but its program must exist.
    audit(template) {
      $0.check([fault.symptom], in: log.filter { $0.exit == Walkthrough.notFound })
    }
    let judged = JudgedState(console)
    var cache: OutputCache = [:]
    let clues: [ClusterAPI.Evidence] = fault.clues.map { .init($0.command, shows: $0.shows) }
    var evidence: [ClusterAPI.Evidence] = clues
    for line in Self.questions(about: fault.object) {
      evidence += prove(line, names: fault, template, judged)
    }
    for item in evidence where !item.excerpt.isEmpty {
      let isShown: Bool = judged.output(of: item.command, &cache).text.contains(item.excerpt)
      // It is wrong if the excerpt is missing, or is shown although its absence is the evidence.
      guard isShown == item.isAbsence else { continue }
      let source: String = clues.contains(item) ? "find" : "the evidence of why"
      let verb: String = isShown ? "shows" : "does not show"
      // An author cannot change what `why` suggests.
      fail(
        as: clues.contains(item) ? .error : .warning, template,
        "in \(source), \(item.command) \(verb) \"\(item.excerpt)\"")
    }
  }

  /// Without its fault, the application earns every mark, and `why` finds nothing wrong.
  mutating func proveHealthy(_ task: ExamTask, _ template: Template, seed: UInt64) {
    count("healthy applications")
    for problem in task.world.setUpProblems(seed: seed) { fail(template, problem) }
    var console: Console = task.beginning(seed: seed, .english)
    let judged: JudgedState = task.assignment.judged(of: console, atRest: true)
    for (index, isEarned) in task.assignment.judged(in: judged).met.enumerated() where !isEarned {
      let mark: TaskSpec.Mark = task.assignment.marks[index]
      explain(mark, at: index, template, judged, "without a fault, \"\(mark.words.text)\" fails")
    }
    let entry: Entry? = try? template.healthy.filled(seed: seed).entry
    if let symptom = entry?.value["symptom"]?.string {
      let log: [CommandLog.Line] = CommandLog.record { console.type([symptom]) }
      audit(template) { $0.check([symptom], in: log) }
    }
    for line in Self.questions(about: entry?.value["object"]?.string) {
      guard let answer = console.answer(line), answer.severity == .fault else { continue }
      fail(template, "without a fault, \(line) reports a cause: \(answer.root.sentence.english)")
    }
  }

  private static func questions(about object: String?) -> [String] {
    ["why"] + (object.map { ["why " + $0] } ?? [])
  }

  /// Checks that a `why` command names the fault and fits the screen. Returns its evidence.
  private mutating func prove(
    _ line: String, names fault: Fault, _ template: Template, _ judged: JudgedState
  ) -> [ClusterAPI.Evidence] {
    var printed: String = ""
    for language in Language.allCases {
      var judged: JudgedState = judged
      judged.console.language = language
      let text: String = judged.output(of: line).text
      if language == .english { printed = text.squeezed }
      let rows: Int = text.split(separator: "\n").reduce(0) { $0 + $1.folded(width: 80).count }
      if rows > Self.answerRows {
        fail(template, "\(line) takes \(rows) rows in \(language.rawValue)")
      }
    }
    // The model may know no cause for an author's fault, which still makes a good task.
    guard let answer = judged.console.answer(line), answer.isCause else {
      fail(as: .warning, template, "\(line) finds no cause: \(printed)")
      return []
    }
    let fix: Text = answer.chain.last { $0.fix != nil }?.fix ?? .none
    let explanation: String = (answer.root.sentence.english + " " + fix.english + " ").lowercased()
    for text in fault.field
    where !text.lowercased().split(separator: "|").contains(where: explanation.mentions) {
      fail(as: .warning, template, "\(line) does not name \"\(text)\": \(printed)")
    }
    if answer.evidence.isEmpty {
      fail(as: .warning, template, "\(line) offers no command: \(printed)")
    }
    return answer.evidence
  }
}

extension Console {
  fileprivate func answer(_ line: String) -> Answer? {
    snapshot.answer(to: line.split(separator: " ").dropFirst().map(String.init))
  }
}

extension String {
  /// True if the string contains `text`, other than as part of a longer number.
  fileprivate func mentions(_ text: Substring) -> Bool {
    ranges(of: text).contains {
      !(text.first?.isNumber == true && self[..<$0.lowerBound].last?.isNumber == true)
        && !(text.last?.isNumber == true && self[$0.upperBound...].first?.isNumber == true)
    }
  }
}
