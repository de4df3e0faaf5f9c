import Inspection
import Messages
import Scoring
import Snapshots
import Why

/// One word of the prompt with one meaning.
package protocol ConsoleVerb: Sendable {
  /// The word, and its short form if it has one.
  var names: [String] { get }
  /// One line for `help`.
  var summary: Text { get }
  /// How it is written, and what it does, for `help VERB`.
  var usage: Text { get }
  var arguments: TutorCommand.Arguments { get }
  /// True when the verb changes neither the world nor the position in time.
  var onlyLooks: Bool { get }
  /// True when the output of a line with these words can go on to `|` or `>`.
  func isFilterable(_ words: [String]) -> Bool
  func run(_ arguments: [String], _ console: inout Console) -> Outcome
}

extension ConsoleVerb {
  var arguments: TutorCommand.Arguments { .none }
  var onlyLooks: Bool { false }
  package func isFilterable(_ words: [String]) -> Bool { onlyLooks }
}

/// The verbs of the debugger, by what they are about: time, places in time, stops, looking.
package enum Verbs {
  package static let all: [any ConsoleVerb] = [
    ChangesVerb(), MoveByChangesVerb.forward, MoveByChangesVerb.rewind,
    StepVerb(), BackVerb(), FinishVerb(), ContinueVerb(), GotoVerb(), MarkVerb(), BranchesVerb(),
    BranchVerb(), UndoVerb(), RedoVerb(), BreakVerb(), WatchVerb(), UnbreakVerb(), WhyVerb(),
    DiffVerb(), WhereVerb(), InspectVerb(), MapVerb(), PictureVerb(), FaultVerb.stop,
    FaultVerb.start,
    FaultVerb.crash, FaultVerb.hang, SlowVerb(), UnplugVerb(), PlugVerb(), PartitionVerb(),
    HealVerb(), SSHVerb(), CaptureVerb(), TraceVerb(), LoadVerb(), PlotVerb(), PlaceholderVerb(),
    SaveVerb(), HistoryVerb(), BasicsVerb(), HelpVerb(),
  ]

  /// The verb that a line begins with; words that are also programs are told apart by what follows.
  package static func find(_ name: String, _ words: [String], rules: Rules = .current) -> (
    any ConsoleVerb
  )? {
    guard let verb = all.first(where: { $0.names.contains(name) }) else { return nil }
    switch name {
    // `watch kubectl get pods` repeats a command, as Unix does; `diff a b` compares files.
    case "watch" where words.count > 1 && isProgram(words[1], rules): return nil
    case "diff" where words.count > 2: return nil
    case "history"
    where words.joined().prefix(while: { !"|>".contains($0) }).contains(where: ";&".contains):
      return nil
    case "ssh" where words.count > 2 && !SSHVerb.opensShell(Array(words.dropFirst())): return nil
    default: return verb
    }
  }

  /// True when `watch` is followed by a command or its own options, not by an object.
  private static func isProgram(_ word: String, _ rules: Rules) -> Bool {
    let name = String(word.drop { "'\"".contains($0) })
    return word.hasPrefix("-") || rules.hasProgram(name)
  }

  /// Every word that the prompt itself knows.
  package static var words: [String] { all.flatMap(\.names) }
}

extension Console {
  func misused(_ verb: any ConsoleVerb, _ problem: Text) -> Outcome {
    snapshot.misused(verb.usage, problem)
  }
}
