import Cluster
import Messages
import Narration
import Snapshots

/// Builds the output of one `why` within one screen. Parts are added in order of importance, and an
/// optional part that does not fit is omitted.
struct AnswerPage {
  private let snapshot: Snapshot
  private var output = Reasoning()
  private var commands: [String] = []

  init(_ snapshot: Snapshot) { self.snapshot = snapshot }

  var outcome: Outcome {
    var outcome = Outcome(output)
    outcome.commands = commands
    return outcome
  }

  var isEmpty: Bool { output.text.isEmpty }
  private var language: Language { snapshot.language }
  private var freeRows: Int { Answer.size.rows - Answer.rows(of: output.text) }

  mutating func add(_ sentence: Text, as role: Reasoning.Row.Role = .remark, label: Text = .none) {
    addIfItFits(Reasoning(role, Answer.sentence(sentence, language), label: label[language]))
  }

  mutating func add(_ goal: UnmetGoal) {
    for (index, sentence) in goal.sentences.enumerated() {
      let label: Text = index == 0 ? Text("Unmet goal: ", "未达成的目标：") : Text("Found: ", "现状：")
      add(Text(sentence, sentence), as: .goal, label: label)
    }
  }

  /// Ends an answer about an unmet goal with the cause and the next step.
  mutating func add(conclusion found: Answer?, of goal: UnmetGoal, followsRepair: Bool) {
    // Without a cause, an answer about a failed command would only repeat its error message.
    let isEcho: Bool = found?.line != nil && found?.severity == .fault && found?.isCause == false
    guard var answer = found, !isEcho else {
      if let command = snapshot.nextObservation(toward: nil, goal) {
        return add(observation: command)
      }
      let advice = Text("Type hint for more help.\n", "需要更多帮助请输入 hint。\n")
      return output.append(Reasoning(.goal, advice[language], commands: ["hint"]))
    }
    if followsRepair, answer.severity != .fault {
      answer = Answer(chain: [answer.root.with(answer.severity)])
    }
    let seen: Set<String> = snapshot.commandsOnScreen(goal)
    for index in answer.chain.indices {
      answer.chain[index].evidence.removeAll { seen.contains($0.command) }
    }
    answer.others = []
    add(answer)
  }

  /// Declines to explain, during a task in which the learner must find the cause.
  mutating func addRefusal() {
    output.append(Reasoning(.goal, Snapshot.withheldCause[language], commands: ["hint"]))
  }

  /// Suggests a command that shows the problem.
  mutating func add(observation command: String?) {
    guard let command else { return }
    output.append(Answer.lines(of: [Evidence(command)], language))
    commands.append(command)
  }

  mutating func add(_ answer: Answer) {
    output.append(answer.reasoning(language, rows: freeRows, things: snapshot.sceneNames(about:)))
    commands += answer.commands
  }

  mutating func add(_ others: [Answer.Other]) {
    addIfItFits(Answer.lines(of: others, language))
    commands += others.compactMap(\.command)
  }

  mutating func add(_ origins: [Origin]) {
    for origin in origins { addIfItFits(Answer.line(of: origin, language)) }
  }

  /// Adds the choices and their evidence. Of the node placements, only the latest is added, because
  /// the replicas of one workload would repeat it.
  mutating func add(_ choices: [Choice]) {
    let placement: Choice? = choices.first { $0.question == .node }
    for choice in choices where choice.question != .node || choice == placement {
      let label: String = Text("Choice: ", "选择：")[language]
      let sentence: String = Answer.sentence(choice.sentence, language)
      let detail: String = choice.comparison.map { Answer.sentence($0, language) } ?? ""
      let row = Reasoning.Row(
        role: .choice, text: String(sentence.dropLast()), label: label,
        detail: String(detail.dropLast()))
      let indent: String = detail.isEmpty ? "" : "  "
      addIfItFits(Reasoning(row, printed: "\(label)\(sentence)\(indent)\(detail)"))
    }
    guard commands.isEmpty, let evidence = choices.first?.evidence else { return }
    addIfItFits(Answer.lines(of: evidence, language))
    commands = evidence.map(\.command)
  }

  /// Adds the causes of the latest change. Optional history is appended if it fits. Otherwise the
  /// history is what the learner asked for, so it goes first and is never omitted.
  mutating func add(history: Reasoning, isOptional: Bool) {
    guard !history.text.isEmpty else { return }
    if isOptional {
      let caption = Reasoning(.caption, Text("Latest change:\n", "最近的变化：\n")[language])
      addIfItFits(Reasoning(joining: [caption, history]))
    } else {
      output = Reasoning(joining: [history, output])
    }
  }

  private mutating func addIfItFits(_ part: Reasoning) {
    if Answer.rows(of: part.text) <= freeRows { output.append(part) }
  }
}
