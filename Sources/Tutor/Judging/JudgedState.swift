import Cluster
import Console
import Messages
import Scoring
import Shell
import Snapshots
import Timeline
import Tree

/// The state that checks are evaluated in: the console, the last line and its exit code.
///
/// A check is a condition in a task's definition. Its commands run on a copy of the console, so
/// they never change the learner's world. A `Limitation` names a feature that is not simulated.
package struct JudgedState: Sendable {
  package var console: Console
  package var lastLine = ""
  package var lastExit: Int32 = 0
  /// The timeline that starts where the task began, if the console's own does not.
  package var history: Timeline?
  /// True in a task with `guards: true`.
  package var isGuarded: Bool = false
  /// True to find out whether a check's command failed because of a feature that is not
  /// simulated.
  var findsLimitations: Bool = false
  /// True for the state that `beginning` returns.
  private var isBeginning: Bool = false

  package init(_ console: Console, lastLine: String = "", lastExit: Int32 = 0) {
    self.console = console
    self.lastLine = lastLine
    self.lastExit = lastExit
  }

  /// The state in which the task began.
  package var beginning: JudgedState {
    var timeline = history ?? console.timeline
    timeline.go(toEvent: timeline.start)
    var judged = JudgedState(console)
    judged.console.timeline = Timeline(timeline.world)
    judged.isBeginning = true
    judged.isGuarded = isGuarded
    return judged
  }

  /// Runs a line, or returns its cached output. Runs in the `beginning` state have their own
  /// keys.
  package func output(of line: String, _ cache: inout OutputCache) -> OutputCache.Value {
    let key = isBeginning ? "\0" + line : line
    if let known = cache[key] { return known }
    // Checks are written for the normal output, not for the screen reader's version.
    var judged = self
    judged.console.settings.isAccessible = false
    let output = judged.output(of: line)
    cache[key] = output
    return output
  }

  /// The output that a check compares. Warnings are removed, and so is all of standard error if
  /// the command succeeded and printed JSON.
  ///
  /// - Parameter comparison: `contains` searches warnings too, so that a check can look for one.
  package func result(
    of line: String, for comparison: Comparison? = nil, _ cache: inout OutputCache
  )
    -> String
  {
    let (text, out, exit, _): OutputCache.Value = output(of: line, &cache)
    if case .contains = comparison { return text.trimmed }
    guard text != out else { return text.trimmed }
    if exit == 0, out.trimmed.jsonDocument != nil { return out.trimmed }
    let messages: [Substring] = Substring(text.utf8.dropFirst(out.utf8.count))
      .split(separator: "\n", omittingEmptySubsequences: false).filter { !$0.isWarning }
    return (out + messages.joined(separator: "\n")).trimmed
  }

  /// A copy of the console in which a check's command runs.
  package var consoleForChecking: Console {
    var copy = console
    copy.settings.isTerminal = false
    copy.settings.isChecking = true
    copy.clearStops()
    _ = copy.drain()
    copy.settings.isManual = true
    copy.timeline.reduceCheckpoints()
    copy.debugger.traceWalk = nil
    // The copy is discarded, so in a settled world a read-only line needs no trial run.
    if copy.world.isSettled, !copy.timeline.isInPast, copy.settings.typingTime == .zero {
      copy.settings.readsTakeNoTime = false
    }
    return copy
  }

  /// The output of a line, run on a copy of the world.
  package func output(of line: String) -> OutputCache.Value {
    var copy: Console = consoleForChecking
    if findsLimitations { copy.forgetLimitations() }
    let outcome = copy.run(line) { Console.noDisk($0) }
    let limitation: Limitation? = findsLimitations ? copy.firstLimitation : nil
    return (
      outcome.out + outcome.err, outcome.out, outcome.exit,
      limitation.flatMap { hasFailure(in: line) ? $0 : nil }
    )
  }

  /// True if any command of a line fails, even inside a pipeline. Without a failure, a limitation
  /// may concern only a harmless detail.
  private func hasFailure(in line: String) -> Bool {
    var copy: Console = consoleForChecking
    return CommandLog.record { copy.type([line]) }.contains { !FailedCommand.all(in: $0).isEmpty }
  }
}

/// The result of each command that checks have run in one state. `out` is standard output, and
/// `text` is standard output followed by standard error.
package typealias OutputCache = [String: (
  text: String, out: String, exit: Int32, limitation: Limitation?
)]

extension Console {
  /// The object with a reference such as `pod/web` or `dev:pod/web`, as a tree.
  package func tree(of name: String) -> Value? { record(name)?.tree }

  /// Counts the matching objects that are not being deleted. Nil for an invalid kind or selector.
  /// - Parameter owner: the required controller, such as `rs/web`, or `none` to require none.
  package func count(_ kind: String, _ namespace: String, _ selector: String, _ owner: String?)
    -> Int?
  {
    records(ObjectSelection(kind: kind, namespace: namespace, selector: selector))?.filter {
      record in
      guard let owner else { return true }
      guard let reference = record.metadata.controller else { return owner == "none" }
      guard let expected = snapshot.object(owner), let kind = snapshot.kind(reference.kind) else {
        return false
      }
      return expected.kind == kind && expected.key.name == reference.name
    }.count
  }
}

extension Substring {
  /// True for a line of standard error that is a warning or a notice, not an error.
  fileprivate var isWarning: Bool {
    let start: String = prefix(20).lowercased()
    // A klog warning starts with `W` and the date, as in `W0102`.
    let isKlogWarning: Bool =
      first == "W" && dropFirst().prefix(5).prefix(while: \.isNumber).count == 4
    return isKlogWarning
      || ["warn", "# warning", "[warning", "level=warn", "defaulted container"].contains(
        where: start.hasPrefix)
      || ["Flag --", "Command \""].contains(where: hasPrefix) && contains("deprecated")
  }
}
