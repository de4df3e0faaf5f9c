import Cluster
import Console
import CourseFormat
import Judging
import LessonContent
import Messages
import Simulation
import Snapshots

struct IncidentState: Sendable {
  var open: Incident?
  var shownHints: Int = 0
  /// The IDs of the faults so far, oldest first.
  var faults: [String] = []
  var hiddenSetups: Int = 0
  /// Read by the session's first `incident`, and recorded with that line.
  var table: FaultTable?
  /// True while `incident` waits for the table.
  var awaitsFaults: Bool = false
  /// The argument of the last `incident`.
  var url: WebAddress?
}

/// `incident`, and the `hint`, `done`, `solution` and `objective` of an open incident.
extension SandboxSession {
  private static let instructions = Message(
    "(Find the cause and repair it, then type `done`. If you're stuck, type `hint` or `solution`.)",
    "（请找出原因并修复，然后输入 `done`。需要帮助可输入 `hint` 或 `solution`。）")

  package var hiddenSetups: Int { incidents.hiddenSetups }

  package var focus: Focus {
    var focus = Focus()
    focus.stage.hidesCauses = incidents.open != nil
    return focus
  }

  package var controls: Controls {
    guard incidents.open != nil, console.shellPrompt == nil else { return console.controls }
    return Controls([.undo, .hint, Controls.Action("Solution", "解答", "solution"), .check])
  }

  package var guidance: [Span] {
    guard let incident = incidents.open else { return console.guidance }
    return spans {
      $0.announce(incident)
      $0.say(.note, Self.instructions)
    } + shellNote
  }

  package mutating func welcomeBack() {
    if incidents.open != nil { pendingSpans += guidance }
  }

  package func handles(_ line: String) -> Bool {
    line.split(separator: " ").first == "incident" || controlWord(in: line) != nil
  }

  /// Returns false for a line that is not about incidents.
  mutating func takeIncidentCommand(_ line: String) -> Bool {
    guard handles(line) else { return false }
    console.typed.append(line)
    console.say(Outcome())
    guard let incident = incidents.open else {
      request(Array(line.split(separator: " ").dropFirst()))
      return true
    }
    switch controlWord(in: line) {
    case .hint: showHint(of: incident)
    case .done: check(incident)
    case .solution: repair(incident)
    default: pendingSpans += guidance
    }
    return true
  }

  mutating func supply(faults text: String?, problem: String) {
    incidents.awaitsFaults = false
    guard let text else { return fail { $0.say(.error, problem) } }
    do throws(LessonProblem) { incidents.table = try FaultTable(text: text) } catch {
      return fail { $0.say(.error, error.description) }
    }
    begin()
  }

  private func controlWord(in line: String) -> ControlWord? {
    guard incidents.open != nil, console.world.reader == nil,
      let word = ControlWord.find(line)?.word
    else { return nil }
    return [.hint, .done, .solution, .objective].contains(word) ? word : nil
  }

  private mutating func request(_ arguments: [Substring]) {
    incidents.url = arguments.first.flatMap {
      WebAddress($0.filter { !"'\"".contains($0) })
    }
    guard arguments.count == (incidents.url == nil ? 0 : 1) else {
      let usage = Message(
        "Type `incident` alone or with one URL, as in \(unbroken: "incident http://web").",
        "请单独输入 `incident`，或带一个 URL，例如 \(unbroken: "incident http://web")。")
      return fail(exit: 2) { $0.say(.error, usage[$0.language].plain) }
    }
    guard console.world.reader == nil else {
      let advice = Message("Type `exit` to leave this program first.", "请先输入 `exit` 退出当前程序。")
      return fail { $0.say(.error, advice[$0.language].plain) }
    }
    begin()
  }

  private mutating func begin() {
    guard let table = incidents.table else { return incidents.awaitsFaults = true }
    switch Incident.draw(from: table, on: incidents.url, in: console, after: incidents.faults) {
    case .failure(let obstacle): fail { $0.explain(obstacle) }
    case .success(let incident):
      incidents.open = incident
      incidents.shownHints = 0
      incidents.faults.append(incident.fault.id)
      replaceConsole(with: incident.broken)
      pendingSpans += guidance
    }
  }

  private mutating func showHint(of incident: Incident) {
    let hints: [Text] = incident.fault.hints
    let isLeft: Bool = incidents.shownHints < hints.count
    let shown: [Text] = isLeft ? [hints[incidents.shownHints]] : hints
    if isLeft { incidents.shownHints += 1 }
    write { page in
      page.say(.hint, Message("Hint:", "提示："))
      for hint in shown { page.show(hint: hint) }
      guard !isLeft else { return }
      page.say(
        .note,
        Message(
          "(There are no more hints. Type `solution` to have it repaired.)",
          "（没有更多提示了。输入 `solution` 可自动修复。）"))
    }
  }

  private mutating func check(_ incident: Incident) {
    let (waited, judgment): (Console, Judgment) = judge(incident, in: console)
    guard judgment.isSolved else {
      return fail { page in
        page.say(.wrong, Message("Not yet.", "还没有修复。"))
        guard judgment.violations.isEmpty else {
          return page.list(judgment.violations, hidesGoals: false, hiding: [])
        }
        page.say(
          .text,
          Message("Requests still don't get the same responses as before:", "请求还没有恢复到故障前的结果："))
        page.list(judgment.evidence(ofGoal: 0, hiding: []))
      }
    }
    let seconds: Int64 = (waited.world.now - console.world.now).count / 1_000
    console = waited
    close(incident, afterWaiting: seconds)
  }

  /// If the learner's changes are in the repair's way, it starts from the beginning of the incident.
  private mutating func repair(_ incident: Incident) {
    var repaired: Console = console
    let hasRun: Bool = repaired.runUnseen(incident.fault.repair)
    var result: (waited: Console, judgment: Judgment) = judge(incident, in: repaired)
    if !hasRun || !result.judgment.isSolved {
      repaired = incident.broken
      _ = repaired.runUnseen(incident.solution)
      result = judge(incident, in: repaired)
      let note = Message(
        "(Your changes since the alert were in the way, so they have been undone.)",
        "（告警之后所做的改动妨碍了修复，已全部撤销。）")
      write { $0.say(.note, note) }
    }
    replaceConsole(with: result.waited)
    close(incident, afterWaiting: 0)
  }

  /// Judges a console after the wait that its pods need, if any.
  private func judge(_ incident: Incident, in console: Console) -> (Console, Judgment) {
    var waited: Console = console
    if let seconds = incident.neededWait(in: console), seconds > 0 {
      waited.pass(until: console.world.now + .seconds(seconds))
    }
    var home: Console = waited
    home.returnHome()
    var judgment = Judgment(of: [[incident.recovery]], in: JudgedState(home))
    if judgment.isSolved { incident.guards.apply(to: &judgment) }
    return (waited, judgment)
  }

  private mutating func close(_ incident: Incident, afterWaiting seconds: Int64) {
    incidents.open = nil
    console.settings.hidesCauses = false
    let verdict: Message =
      seconds > 0
      ? Message(
        "Resolved. Requests succeed again after a wait of \(seconds) seconds.",
        "故障已解决，等待 \(seconds) 秒后请求恢复正常。", role: .success)
      : Message("Resolved. Requests succeed again.", "故障已解决，请求恢复正常。", role: .success)
    write { page in
      page.say(.right, verdict)
      page.showPostmortem(of: incident)
      page.say(.note, Message("Type `incident` for another one.", "输入 `incident` 可再来一次。"))
    }
  }

  /// Keeps the learner's history and display settings.
  private mutating func replaceConsole(with other: Console) {
    let before: Console = console
    console = other
    console.typed = before.typed
    console.settings = before.settings
    console.settings.hidesCauses = true
    incidents.hiddenSetups += 1
  }

  private mutating func write(_ text: (inout Page) -> Void) { pendingSpans += spans(in: nil, text) }

  private mutating func fail(exit: Int32 = 1, _ text: (inout Page) -> Void) {
    write(text)
    console.say(Outcome(exit: exit))
  }
}
