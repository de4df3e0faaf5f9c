import Cluster
import Console
import CourseFormat
import Judging
import LessonContent
import Snapshots
import Tree
import Typography

/// Builds the details that `kubestep check` adds to a finding, so that an author can see why a
/// check, a command or a question's computed answer failed.
extension Difference {
  /// The expected and actual values, for a finding that already quotes the check.
  fileprivate var evidence: String {
    (path.isEmpty ? "" : path + ": ")
      + "expected \(expected.english), found \((found.english + detail).truncated(to: 300))"
  }
}

extension [Check] {
  /// A message for each check that fails, with its position in the list.
  func failures(in judged: JudgedState) -> [(index: Int, message: String)] {
    var cache: OutputCache = [:]
    return enumerated().compactMap { index, check in
      if [check].allHold(in: judged, &cache) { return nil }
      let evidence: String = check.differences(in: judged, &cache).map(\.evidence).joined(
        separator: "; ")
      let advice: String =
        judged.console.world.lacksClusterDNS && check.mayNeedDNS(evidence)
        ? "; this world has no cluster DNS: add \"dns: true\" to it, or use the world kubeadm" : ""
      return (index, "\(check.text): \(evidence)\(advice)")
    }
  }
}

extension Entry {
  /// The line of each check in a list of checks and goals.
  var checkLines: [Int?] { items.flatMap { $0["when"]?.items ?? [$0] }.map(\.line) }

  /// The line of one of the checks in a field, or else of this entry.
  func line(ofCheck index: Int, in field: String) -> Int? {
    self[field]?.checkLines.dropFirst(index).first ?? line
  }
}

extension Check {
  /// True if the check resolves a name in the cluster, or its output has a resolver's error.
  fileprivate func mayNeedDNS(_ evidence: String) -> Bool {
    if let needsClusterDNS { return needsClusterDNS }
    return ["not resolve", "bad address", "no servers could be reached"].contains {
      evidence.contains($0)
    }
  }
}

extension Console {
  /// Runs lines, and returns a message for each one that fails.
  mutating func failures(of lines: [String]) -> [String] {
    lines.compactMap { line in
      let outcome = run(line) { Console.noDisk($0) }
      guard outcome.exit != 0 else { return nil }
      return "\(line.squeezed) exits with \(outcome.exit): \(outcome.err.squeezed)"
    }
  }
}

extension Question {
  /// Explains why the simulator did not compute exactly one correct answer, as a suffix for a
  /// finding. Empty if there is nothing to add.
  func evidence(in console: Console, withCause: Bool = true) -> String {
    var copy: Console = console
    var parts: [String] = copy.failures(of: experiment)
    if withCause, parts.isEmpty, let cause = copy.cause(in: .english) { parts.append(cause) }
    let judged = JudgedState(copy)
    switch answerSource {
    case .choices(let choices):
      for choice in choices {
        parts += choice.checks.failures(in: judged).map { "choice \(choice.id): \($0.message)" }
      }
    case .commandChoices(let choices, let goal):
      for choice in choices {
        var trial: Console = copy
        trial.type(choice.lines)
        let lines: String = choice.lines.joined(separator: "; ")
        parts += goal.failures(in: JudgedState(trial)).map { "after \(lines): \($0.message)" }
      }
    case .output(let line), .words(let line):
      let output: String = Value.string(judged.output(of: line).text.trimmed).flow
      parts.append("\(line) prints \(output.truncated(to: 300))")
    case .known(let text): parts.append("\(text) is not a valid answer for form: \(form.rawValue)")
    case .count, .order: break
    }
    return parts.map { "; " + $0 }.joined()
  }
}
