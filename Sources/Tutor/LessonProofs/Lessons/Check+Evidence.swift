import Cluster
import Console
import LessonContent
import Resources
import Tree
import Typography

/// What a check expects and what it finds, for its author.
struct Evidence {
  /// Longer values are cut to this many columns.
  private static let longest: Int = 300

  /// The field that they are about, if the check has several.
  var path: String = ""
  let expected: String
  let found: String

  var text: String {
    (path.isEmpty ? "" : path + ": ")
      + "expected \(expected), found \(found.truncated(to: Self.longest))"
  }
}

extension [Check] {
  /// A message for each check that fails, with its position in the list.
  func failures(in scene: Check.Scene) -> [(place: Int, message: String)] {
    var cache: Check.OutputCache = [:]
    return enumerated().compactMap { place, check in
      if [check].allHold(in: scene, &cache) { return nil }
      let evidence: String = check.evidence(in: scene, &cache).map(\.text).joined(separator: "; ")
      let advice: String =
        scene.console.world.lacksClusterDNS && check.mayNeedDNS(evidence)
        ? "; this world has no cluster DNS: add \"dns: true\" to it, or use the world kubeadm" : ""
      return (place, "\(check.text): \(evidence)\(advice)")
    }
  }
}

extension Entry {
  /// The line of each check in a list of checks and goals.
  var checkLines: [Int?] { items.flatMap { $0["when"]?.items ?? [$0] }.map(\.line) }

  /// The line of one of the checks in a field, or else of this entry.
  func line(ofCheck place: Int, in field: String) -> Int? {
    self[field]?.checkLines.dropFirst(place).first ?? line
  }
}

extension Check {
  fileprivate func mayNeedDNS(_ evidence: String) -> Bool {
    if case .state(.matches(.request(let target, _?, _), _, _, _), _) = self {
      return target.requestHost.first?.isLetter == true && target.requestHost != "localhost"
    }
    return ["not resolve", "bad address", "no servers could be reached"].contains {
      evidence.contains($0)
    }
  }

  fileprivate func evidence(in scene: Scene, _ cache: inout OutputCache) -> [Evidence] {
    let console: Console = scene.console
    switch self {
    case .object(let name, let path, let comparison):
      guard let tree = console.tree(of: name) else {
        return [comparison.evidence("no \(name)" + console.neighbors(of: name))]
      }
      guard let path else { return [comparison.evidence(name)] }
      return [comparison.evidence(tree.value(at: path)?.flow ?? "no such field")]
    case .count(let kind, let namespace, let selector, let owner, let comparison):
      let count: Int? = console.count(kind, namespace, selector, owner)
      return [comparison.evidence(count.map(String.init) ?? "no resource type \(kind)")]
    case .output(let line, let comparison):
      return [
        comparison.evidence(Value.string(scene.result(of: line, for: comparison, &cache)).flow)
      ]
    case .lines(let line, let comparison):
      let output: OutputCache.Value = scene.output(of: line.forCounting, &cache)
      let shown: String = Value.string(output.text.trimmed).json(escapingHTML: false)
      return [comparison.evidence("\(output.out.lineCount) in the output \(shown)")]
    case .typed(let pattern):
      return [
        Evidence(expected: Value.string(pattern).flow, found: Value.string(scene.lastLine).flow)
      ]
    case .failed(let flag):
      let expected: String = flag ? "a nonzero exit code" : "exit code 0"
      return [Evidence(expected: expected, found: "exit code \(scene.lastExit)")]
    case .state(let check, _): return check.evidence(in: scene, &cache)
    case .not(let checks):
      return checks.flatMap { $0.evidence(in: scene, &cache) }.map {
        Evidence(path: $0.path, expected: "not (\($0.expected))", found: $0.found)
      }
    case .any(let checks):
      return checks.isEmpty
        ? [Evidence(expected: "a check that holds", found: "no checks")]
        : checks.flatMap { $0.evidence(in: scene, &cache) }
    }
  }
}

extension Check.Comparison {
  fileprivate func evidence(_ found: String) -> Evidence {
    let expected: String =
      switch self {
      case .equals(let text): Value.string(text).flow
      case .atLeast(let number): "at least \(number)"
      case .atMost(let number): "at most \(number)"
      case .contains(let text): ValuePattern.contains(text).text
      case .exists(let flag): flag ? "it to exist" : "it not to exist"
      }
    return Evidence(expected: expected, found: found)
  }
}

extension Console {
  /// ` (only a, b)` for the objects of the same kind and namespace as `pod/web`.
  func neighbors(of name: String) -> String {
    let scope: [Substring] = name.prefix { $0 != "/" }.split(separator: ":")
    let kind = String(scope.last ?? "")
    let selection = ObjectSelection(
      kind: kind, namespace: scope.count > 1 ? String(scope[0]) : "default", selector: "")
    guard let names = records(selection)?.map({ $0.name }) else {
      return " (unknown resource type \(kind))"
    }
    return names.isEmpty ? "" : " (only \(names.joined(separator: ", ")))"
  }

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
  /// Why the answer that the model computes is not exactly one; empty if there is nothing to add.
  func evidence(in console: Console, withCause: Bool = true) -> String {
    var copy: Console = console
    var parts: [String] = copy.failures(of: experiment)
    if withCause, parts.isEmpty, let cause = copy.cause(in: .english) { parts.append(cause) }
    let scene = Check.Scene(copy)
    switch truth {
    case .choices(let choices):
      for choice in choices {
        parts += choice.checks.failures(in: scene).map { "choice \(choice.id): \($0.message)" }
      }
    case .roads(let roads, let goal):
      for road in roads {
        var other: Console = copy
        other.type(road.lines)
        let lines: String = road.lines.joined(separator: "; ")
        parts += goal.failures(in: Check.Scene(other)).map { "after \(lines): \($0.message)" }
      }
    case .output(let line), .words(let line):
      let output: String = Value.string(scene.output(of: line).text.trimmed).flow
      parts.append("\(line) prints \(output.truncated(to: 300))")
    case .known(let text): parts.append("\(text) is not a valid answer for form: \(form.rawValue)")
    case .count, .order: break
    }
    return parts.map { "; " + $0 }.joined()
  }
}
