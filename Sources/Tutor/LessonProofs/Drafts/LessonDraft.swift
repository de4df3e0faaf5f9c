import Cluster
import Console
import Judging
import LessonContent
import Messages
import Narration
import Simulation
import Tree

/// A lesson generated from a sandbox session. The commands with the most visible changes become
/// walks, and the last change becomes a task.
///
/// A walk is a step that runs a command and pauses at chosen changes in the cluster. The result is
/// the text of two files, `lesson.yaml` and its Markdown, for the author to edit.
package struct LessonDraft {
  /// A command with the waits after it, as it runs in the lesson's world.
  private struct Action {
    let line: String
    var waits: [String] = []
    let before: Console
    var after: Console

    var lines: [String] { [line] + waits }
  }

  private static let maximumWalks: Int = 3
  private static let maximumPauses: Int = 4
  private static let typingWait: String = "sleep 10"
  private static let fieldOrder: [String] = [
    "format", "id", "version", "title", "minutes", "guards", "change", "kind", "world",
    "base",
    "before", "run",
    "then", "goal", "object", "output", "path",
  ]

  /// The contents of `lesson.yaml`.
  package private(set) var definition: String = ""
  /// The lesson's Markdown text.
  package private(set) var text: String = ""
  /// The commands that the draft lacks, because they are interactive or fail in a lesson.
  package private(set) var omitted: [String]
  private let language: Language
  private var steps: [Value] = []

  /// Nil if the session changed nothing.
  ///
  /// - Parameter end: the session's last state.
  package init?(
    id: String, start: LessonStart, _ commands: DraftCommands, end: Console, _ language: Language
  ) {
    self.language = language
    omitted = commands.omitted
    var start: LessonStart = start
    start.files += commands.files.map { ($0.path, $0.text, false) }
    let actions: [Action] = run(
      commands.lines(leadingTo: end), from: start.console(seed: 1, language))
    let pauses: [[VisibleChange]] = actions.map(Self.mainChanges)
    let checks = { (action: Action) in
      DraftChecks(line: action.line, before: action.before, after: action.after).checks
    }
    // The task is the last action for which a check can be derived.
    guard let last = actions.lastIndex(where: { !checks($0).isEmpty }) ?? actions.indices.last
    else { return nil }
    // The walks are the other actions with the most pauses, or else the task's own action.
    var walks: [Int] = Array(
      actions.indices.filter { $0 != last && !pauses[$0].isEmpty }.sorted {
        pauses[$0].count > pauses[$1].count
      }.prefix(Self.maximumWalks))
    if walks.isEmpty, !pauses[last].isEmpty { walks = [last] }
    text = "# \(id)\n"
    add(
      ["id": "intro", "kind": "text"], Text("Introduction", "简介"),
      Text(
        "Watch what each command changes, and then make a change yourself.", "先观察每条命令带来的变化，再自己动手。"))
    // The lines since the previous step, which the next step must run first.
    var pending: [String] = []
    for (index, action) in actions.enumerated() {
      if walks.contains(index) { addWalk(action, pauses[index], after: pending) }
      if index == last {
        // If a walk has just run this command, the task starts over in a fresh world.
        let isRepeated: Bool = walks.contains(index)
        addTask(
          action, checks(action), after: isRepeated ? actions[..<index].flatMap(\.lines) : pending,
          isFresh: isRepeated)
      }
      pending = walks.contains(index) || index == last ? [] : pending + action.lines
    }
    add(
      ["id": "summary", "kind": "text"], Text("Summary", "小结"),
      Text("You earned {{points}} of {{possible}} points.", "你的得分是 {{points}}/{{possible}}。"))
    let lesson: Value = [
      "format": 1, "id": .string(id), "version": 1, "title": .string(id), "minutes": 5,
      "guards": true,
      "world": Self.world(start), "steps": .array(steps),
    ]
    definition = lesson.yaml(width: 1_000) { _, fields in
      Self.fieldOrder.filter(fields.names.contains)
        + fields.names.filter { !Self.fieldOrder.contains($0) }
    }
  }

  /// Runs the lines in the lesson's world, and returns those that succeed and have an effect.
  private mutating func run(_ lines: [String], from start: Console) -> [Action] {
    var actions: [Action] = []
    for line in lines {
      var before: Console = actions.last?.after ?? start
      let isWait: Bool = line.hasPrefix("sleep ")
      if !isWait { before.forgetCommands() }
      var after: Console = before
      if !after.failures(of: [line]).isEmpty {
        omitted.append(line)
      } else if !isWait {
        guard DraftCommands.hasEffect(from: before, to: after) else { continue }
        // In the sandbox, time passes while the author types.
        var later: Console = after
        later.type([Self.typingWait])
        let needsTime: Bool = !Self.mainChanges(of: Action(line: line, before: after, after: later))
          .isEmpty
        actions.append(
          Action(
            line: line, waits: needsTime ? [Self.typingWait] : [], before: before,
            after: needsTime ? later : after))
      } else if let last = actions.indices.last {
        actions[last].waits.append(line)
        actions[last].after = after
      }
    }
    return actions
  }

  /// Selects the changes to pause at: the first of each kind, sampled evenly if there are too many.
  private static func mainChanges(of action: Action) -> [VisibleChange] {
    let minor: Set<VisibleChange.Kind> = [
      .pulling, .event, .warning, .condition, .phase, .address, .measured, .fault, .packet,
      .dropped,
      .rejected,
    ]
    var kinds: Set<String> = []
    var events: Set<EventID?> = []
    let changes: [VisibleChange] = action.after.changes(since: action.before).filter {
      !minor.contains($0.kind) && kinds.insert("\($0.kind) \($0.subject.objectKind ?? -1)").inserted
        && events.insert($0.event).inserted
    }
    guard changes.count > maximumPauses else { return changes }
    return (0..<maximumPauses).map { changes[$0 * (changes.count - 1) / (maximumPauses - 1)] }
  }

  /// Returns the lesson's `world` field, which names a built-in world or spells out any other.
  private static func world(_ start: LessonStart) -> Value {
    var world: Value = start.tree
    var setup: WorldSetup = start.setup
    guard var base = Worlds.named(setup.name) else { return world }
    let isResized: Bool =
      setup.nodes.count != base.nodes.count
      && (base.controlPlanes.count...100).contains(setup.nodes.count)
    if isResized { base.setNodes(setup.nodes.map { _ in nil }) }
    base.use(setup.release)
    setup.seed = base.seed
    // Name the built-in world only if it is identical once its size and release are adjusted.
    guard base.tree == setup.tree else { return world }
    for name in setup.tree.object?.names ?? [] { world[name] = nil }
    world["base"] = .string(base.name)
    world["kubernetes"] = .string(setup.release.name)
    if isResized { world["nodes"] = .int(Int64(setup.nodes.count)) }
    return world
  }

  private mutating func add(_ step: Value, _ title: Text, _ opening: Text) {
    steps.append(step)
    text += "\n## \(step.text("id")): \(title[language])\n\n\(opening[language])\n"
  }

  private mutating func addWalk(
    _ action: Action, _ changes: [VisibleChange], after earlier: [String]
  ) {
    let pauses: [Value] = changes.map { change in
      var event: Value = change.pattern(in: action.after.world)
      // Docker generates the names of containers.
      if event["kind"] == nil { event["name"] = nil }
      let id: String = [event["kind"]?.string, change.kind.rawValue].compactMap(\.self).joined(
        separator: "-")
      return ["id": .string(id), "event": event]
    }
    var step: Value = [
      "id": .string("walk-\(steps.count)"), "kind": "walk",
      "run": .array((earlier + [action.line]).map(Value.string)),
      "pauses": .array(pauses),
    ]
    if !action.waits.isEmpty { step["then"] = .array(action.waits.map(Value.string)) }
    let title: String = action.line.split(whereSeparator: \.isWhitespace).prefix(3).prefix {
      $0.first?.isLetter == true
    }.joined(separator: " ")
    add(
      step, Text("Watch \(title)", "观察 \(title)"),
      Text("Time stops at each main change.", "时间会停在每个主要的变化处。"))
    for (pause, change) in zip(pauses, changes) {
      let sentence: String = change.sentence[language].squeezed.replacing("-->", with: "")
      text += "\n### pause \(pause.text("id"))\n\n<!-- \(sentence) -->\n"
      text += Text("Run a command to look at this moment.\n", "可以运行命令，查看此刻的状态。\n")[language]
    }
  }

  private mutating func addTask(
    _ action: Action, _ checks: [Value], after earlier: [String], isFresh: Bool
  ) {
    let typed: Value = ["typed": .string(action.line.withoutContinuations.squeezed)]
    let checks: [Value] = checks.isEmpty ? [typed] : checks
    var step: Value = [
      "id": "task", "kind": "task",
      "checks": .array(
        checks.map { ["goal": .string(DraftChecks.goal(of: $0)[language]), "when": [$0]] }),
      "solution": .array(action.lines.map(Value.string)),
    ]
    if isFresh { step["world"] = "fresh" }
    if !earlier.isEmpty { step["before"] = .array(earlier.map(Value.string)) }
    let state: String = "\n" + checks.map { "\n- " + DraftChecks.goal(of: $0)[language] }.joined()
    add(step, Text("Your turn", "轮到你了"), Text("Reach this state:" + state, "请达到以下状态：" + state))
    text += "\n### solved\n\n" + Text("That is the desired state.\n", "已达到期望状态。\n")[language]
  }
}
