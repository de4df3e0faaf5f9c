import Cluster
import Console
import Explanations
import Messages
import Shell
import Tree

/// A condition on the state of a world.
package indirect enum Check: Sendable {
  /// The test that a value must pass.
  package enum Comparison: Hashable, Sendable {
    case equals(String)
    case atLeast(Int)
    case atMost(Int)
    case contains(String)
    case exists(Bool)
  }

  /// A field of an object, or the object itself.
  case object(String, path: String?, Comparison)
  /// How many objects of a kind a selector finds, by owner where that is given (`rs/web`, or `none`).
  case count(kind: String, namespace: String, selector: String, owner: String?, Comparison)
  /// The output of a command.
  case output(String, Comparison)
  /// How many lines a command prints.
  case lines(String, Comparison)
  /// The last line that was typed, with `*` for any letters.
  case typed(String)
  /// A line in the history that matches all of these patterns.
  case ran([String])
  /// An entry of `Findings.fetched` that matches this pattern.
  case fetched(String)
  /// The exit status of the last line.
  case failed(Bool)
  /// What the state means, with the check as its file has it.
  case state(StateCheck, source: Value)
  case not([Check])
  case any([Check])
}

extension Check {
  /// The context of a check: the console, the last line and its exit status.
  package struct Scene: Sendable {
    package var console: Console
    package var lastLine = ""
    package var lastExit: Int32 = 0
    /// The timeline that starts where the task began, if the console's own does not.
    var history: Timeline?
    /// True in a task with `guards: true`.
    package var isGuarded: Bool = false
    /// True if a command's output names the unsimulated feature that made it fail.
    var findsLimitations: Bool = false
    private var isBeginning: Bool = false

    package init(_ console: Console, lastLine: String = "", lastExit: Int32 = 0) {
      self.console = console
      self.lastLine = lastLine
      self.lastExit = lastExit
    }

    /// The scene in which the task began.
    package var beginning: Scene {
      var timeline = history ?? console.timeline
      timeline.go(toEvent: timeline.start)
      var scene = Scene(console)
      scene.console.timeline = Timeline(timeline.world)
      (scene.isBeginning, scene.isGuarded) = (true, isGuarded)
      return scene
    }

    /// The output of a line, which runs once for all checks that share the cache.
    package func output(of line: String, _ cache: inout OutputCache) -> OutputCache.Value {
      let key = isBeginning ? "\0" + line : line
      if let known = cache[key] { return known }
      // Checks are written for the pictures and signs, not for their spoken form.
      var scene = self
      scene.console.settings.isAccessible = false
      let output = scene.output(of: line)
      cache[key] = output
      return output
    }

    /// The output that a check compares: without warnings, and without any message beside JSON.
    ///
    /// - Parameter comparison: `contains` searches warnings too, so that a check can look for one.
    package func result(
      of line: String, for comparison: Comparison? = nil, _ cache: inout OutputCache
    )
      -> String
    {
      let (text, out, exit, _): OutputCache.Value = output(of: line, &cache)
      if case .contains = comparison { return text.trimmed }
      guard console.settings.rules.checksSkipWarnings, text != out else { return text.trimmed }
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
      // The copy is thrown away, so a line needs no trial run where nothing is under way.
      if copy.world.isSettled, !copy.timeline.isInPast, copy.settings.typingTime == .zero {
        copy.settings.isLookingFree = false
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

    /// True if any command of a line fails, even inside a pipeline. A note alone can be about a harmless detail.
    private func hasFailure(in line: String) -> Bool {
      var copy: Console = consoleForChecking
      return CommandLog.record { copy.type([line]) }.contains { !FailedCommand.all(in: $0).isEmpty }
    }
  }

  /// The output of each command that checks have run in one scene.
  package typealias OutputCache = [String: (
    text: String, out: String, exit: Int32, limitation: Limitation?
  )]

  fileprivate func holds(in scene: Scene, _ cache: inout OutputCache) -> Bool {
    func output(of line: String) -> OutputCache.Value { scene.output(of: line, &cache) }
    switch self {
    case .object(let name, let path, let comparison):
      guard let tree = scene.console.tree(of: name) else { return comparison.holds(for: nil) }
      guard let path else { return comparison.holds(for: name) }
      return comparison.holds(for: tree.value(at: path)?.brief)
    case .count(let kind, let namespace, let selector, let owner, let comparison):
      let found = scene.console.count(kind, namespace, selector, owner)
      return comparison.holds(for: found.map(String.init))
    case .output(let line, let comparison):
      return comparison.holds(for: scene.result(of: line, for: comparison, &cache))
    case .lines(let line, let comparison):
      return comparison.holds(for: String(output(of: line.forCounting).out.lineCount))
    case .typed(let pattern):

      let joins: Bool = scene.console.settings.rules.laysOutCommands
      return (joins ? scene.lastLine.withoutContinuations : scene.lastLine).squeezed.isLike(pattern)
        || scene.console.expandingShortcut(in: scene.lastLine).squeezed.isLike(pattern)
    case .ran(let patterns):
      return scene.console.typed.contains { line in
        patterns.allSatisfy(
          scene.console.expandingShortcut(in: line.withoutContinuations).squeezed.isLike)
      }
    case .fetched(let pattern):
      return scene.console.findings.fetched.contains { $0.isLike(pattern) }
    case .failed(let flag): return (scene.lastExit != 0) == flag
    case .state(let check, _): return check.holds(in: scene, &cache)
    case .not(let checks): return !checks.allHold(in: scene, &cache)
    case .any(let checks): return checks.contains { $0.holds(in: scene, &cache) }
    }
  }
}

extension [Check] {
  package func allHold(in scene: Check.Scene) -> Bool {
    var cache: Check.OutputCache = [:]
    return allHold(in: scene, &cache)
  }

  package func allHold(in scene: Check.Scene, _ cache: inout Check.OutputCache) -> Bool {
    allSatisfy { $0.holds(in: scene, &cache) }
  }
}

extension Check.Comparison {
  func holds(for value: String?) -> Bool {
    switch self {
    case .exists(let flag): (value != nil) == flag
    case .equals(let text): value == text
    case .contains(let text): value?.contains(text) ?? false
    case .atLeast(let number): value.flatMap { Int($0) }.map { $0 >= number } ?? false
    case .atMost(let number): value.flatMap { Int($0) }.map { $0 <= number } ?? false
    }
  }
}

extension Console {
  /// The object behind `pod/web` or `dev:pod/web` as a tree.
  package func tree(of name: String) -> Value? { record(name)?.tree }

  /// How many objects a selector finds that are not being deleted; nil where kind or selector mean nothing.
  package func count(_ kind: String, _ namespace: String, _ selector: String, _ owner: String?)
    -> Int?
  {
    records(ObjectSelection(kind: kind, namespace: namespace, selector: selector))?.filter {
      record in
      guard let owner else { return true }
      guard let reference = record.metadata.controller else { return owner == "none" }
      guard let of = snapshot.object(owner), let kind = snapshot.kind(reference.kind) else {
        return false
      }
      return of.kind == kind && of.key.name == reference.name
    }.count
  }
}

extension Substring {
  /// True for a line on standard error that reports no failure.
  fileprivate var isWarning: Bool {
    let start: String = prefix(20).lowercased()
    let isLogged: Bool = first == "W" && dropFirst().prefix(5).prefix(while: \.isNumber).count == 4
    return isLogged
      || ["warn", "# warning", "[warning", "level=warn", "defaulted container"].contains(
        where: start.hasPrefix)
      || ["Flag --", "Command \""].contains(where: hasPrefix) && contains("deprecated")
  }
}

extension String {
  /// The tree of a JSON object or array.
  var jsonDocument: Value? { hasPrefix("{") || hasPrefix("[") ? try? Value(json: self) : nil }

  /// True for the tutor commands that run on a copy of the world and only print a report.
  package var isReportCommand: Bool {
    (hasPrefix("load ") || hasPrefix("trace --list ")) && !contains(where: "|>".contains)
  }

  /// The command whose output lines a lesson counts. `trace --list` had no header in 0.2.0.
  package var forCounting: String {
    hasPrefix("trace --list ") && !contains("|") ? "trace --no-headers" + dropFirst(5) : self
  }

  /// The text with one blank where there were several.
  package var squeezed: String { split(whereSeparator: \.isWhitespace).joined(separator: " ") }

  package var withoutContinuations: String {
    utf8.contains(10) ? replacing("\\\n", with: "") : self
  }

  package var lineCount: Int { split(separator: "\n").count { !$0.allSatisfy(\.isWhitespace) } }
}
