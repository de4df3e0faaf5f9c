import Inspection
import Messages
import Snapshots
import Why

/// A debugger command, such as `why` or `undo`, which the console runs instead of the shell.
package protocol ConsoleVerb: Sendable {
  /// The command's name, followed by its abbreviation if it has one.
  var names: [String] { get }
  /// One line for `help`.
  var summary: Text { get }
  /// The syntax and description that `help VERB` prints.
  var usage: Text { get }
  var arguments: TutorCommand.Arguments { get }
  /// True when the verb changes neither the world nor the position in time.
  var onlyLooks: Bool { get }
  /// True if the verb's output can be piped or redirected when it is called with these words.
  func isFilterable(_ words: [String]) -> Bool
  func run(_ arguments: [String], _ console: inout Console) -> Outcome
}

extension ConsoleVerb {
  var arguments: TutorCommand.Arguments { .none }
  var onlyLooks: Bool { false }
  package func isFilterable(_ words: [String]) -> Bool { onlyLooks }
}

/// The registry of debugger commands.
package enum Verbs {
  package static let all: [any ConsoleVerb] = [
    ChangesVerb(), MoveByChangesVerb.forward, MoveByChangesVerb.rewind,
    StepVerb(), BackVerb(), FinishVerb(), ContinueVerb(), GotoVerb(), MarkVerb(), BranchesVerb(),
    BranchVerb(), UndoVerb(), RedoVerb(), BreakVerb(), WatchVerb(), UnbreakVerb(), WhyVerb(),
    DiffVerb(), WhereVerb(), InspectVerb(), MapVerb(), PictureVerb(), FaultVerb.stop,
    FaultVerb.start,
    FaultVerb.crash, FaultVerb.hang, SlowVerb(), UnplugVerb(), PlugVerb(), PartitionVerb(),
    HealVerb(), SSHVerb(), CaptureVerb(), TraceVerb(), LoadVerb(), PlotVerb(), PlaceholderVerb(),
    IncidentVerb(), SaveVerb(), HistoryVerb(), BasicsVerb(), HelpVerb(),
  ]

  /// The verb that a line runs, if any. Where a verb shares its name with a Linux command, the
  /// arguments decide.
  package static func find(_ name: String, _ words: [String]) -> (
    any ConsoleVerb
  )? {
    guard let verb = all.first(where: { $0.names.contains(name) }) else { return nil }
    switch name {
    // `watch kubectl get pods` repeats a command, as Unix does; `diff a b` compares files.
    case "watch" where words.count > 1 && isProgram(words[1]): return nil
    case "diff" where words.count > 2: return nil
    // The shell runs `history` when it is part of a list, such as `history -c; ls`.
    case "history"
    where words.joined().prefix(while: { !"|>".contains($0) }).contains(where: ";&".contains):
      return nil
    case "ssh" where words.count > 2 && !SSHVerb.opensShell(Array(words.dropFirst())): return nil
    default: return verb
    }
  }

  /// True when `watch` is followed by a command or its own options, not by an object.
  private static func isProgram(_ word: String) -> Bool {
    let name = String(word.drop { "'\"".contains($0) })
    return word.hasPrefix("-") || Console.isProgram(name)
  }

  /// The names and abbreviations of all verbs.
  package static var words: [String] { all.flatMap(\.names) }
}

extension Console {
  /// A usage error for a verb.
  func usageError(_ verb: any ConsoleVerb, _ problem: Text) -> Outcome {
    snapshot.misused(verb.usage, problem)
  }
}
