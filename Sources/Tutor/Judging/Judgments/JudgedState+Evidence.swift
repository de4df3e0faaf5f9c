import Cluster
import Console
import Messages
import Resources
import Snapshots
import Tree
import Typography

/// Turns a `Difference`, which speaks of a check's patterns and resolved views, into what the learner
/// can see in their own cluster.
extension JudgedState {
  /// In columns.
  private static let longestValue: Int = 80
  private static let mostResultLines: Int = 7

  /// Nil if no field and no simple command shows the difference.
  func evidence(of difference: Difference, hiding solution: [String]) -> GoalEvidence? {
    if let observed = difference.observed { return observed }
    let expectation: Text? = difference.expectedValue.flatMap {
      $0.english.displayWidth > Self.longestValue
        ? nil : Text("expected: " + $0.english, "期望：" + $0.chinese)
    }
    if case .connection(let connection) = difference.subject, let probe = difference.probe {
      let remark = Text(
        "\(connection.english) is \(difference.found.english)",
        "\(connection.chinese) 被\(difference.found.chinese)")
      return run(probe, remark: remark)
    }
    if let probe = difference.probe { return run(probe, remark: expectation) }
    switch difference.subject {
    case .object(let reference): return evidence(of: difference, in: reference)
    case .objects(let selection):
      let selector: String =
        selection.selector.isEmpty ? "" : " -l " + shellQuoted(selection.selector)
      return run(
        kubectl("get " + selection.kind + selector, in: selection.namespace),
        remark: difference.path.isEmpty ? expectation : nil)
    case .request(let target, let source, let host):
      guard let prefix = CheckSubject.commandPrefix(source, console) else { return nil }
      let isAboutStatus: Bool = difference.path == ".status"
      let command: String = prefix + Self.request(target, host: host, showsStatus: isAboutStatus)
      let probe = Difference.Probe(
        command: command, headings: isAboutStatus ? ["HTTP/", "curl:"] : [])
      return run(probe, remark: difference.path == ".connected" ? nil : expectation)
    case .command(let line):
      guard let probe = probe(standingFor: line, path: difference.path),
        !solution.contains(where: { $0.action == probe.command.action })
      else { return nil }
      // The expected value is that of the whole line's output.
      let isWhole: Bool = line.isSimpleCommand && difference.path.isEmpty
      return run(probe, remark: isWhole ? expectation : nil)
    case .permissions, .connection, .input, .cluster: return nil
    }
  }

  private func evidence(of difference: Difference, in reference: String) -> GoalEvidence? {
    guard let (kind, key) = console.snapshot.object(reference) else { return nil }
    let resource: Resource = console.world.api.type(kind).resource
    guard let record = console.record(reference) else {
      return run(
        kubectl("get " + resource.plural, in: key.namespace),
        remark: Text("expected: " + key.name, "期望：" + key.name))
    }
    let name: String = resource.cliName + " " + key.name
    let path: String = difference.path
    if let headings = ResolvedView.describeHeadings(forPath: path) {
      var probe: Difference.Probe = kubectl("describe " + name, in: key.namespace)
      probe.headings = headings
      return run(probe, remark: nil)
    }
    let isStatus: Bool = path.hasPrefix(".status")
    // The lists of a status, such as its conditions, have no order that a learner could change.
    let isPlain: Bool =
      !path.isEmpty && !CheckPath.isQuery(path) && path != ".metadata.uid"
      && !(isStatus && path.contains("["))
    let stored: Value? =
      isPlain ? record.tree.value(at: path).flatMap { $0.isNull ? nil : $0 } : nil
    let found: Text = stored.map { Text(verbatim: $0.flow) } ?? .noValue
    let absent: Text? = stored == nil && !isStatus ? Text("a value", "有值") : nil
    if isPlain, let expected = difference.expectedValue ?? absent, expected != found,
      max(expected.english.displayWidth, found.english.displayWidth) <= Self.longestValue
    {
      return .field(
        object: difference.subject.name, path: path.replacing("\\.", with: "."), expected: expected,
        found: found)
    }
    let field: Substring? = path.split(separator: ".").last
    guard let stored, !isStatus, let field, field.allSatisfy({ $0.isLetter || $0.isNumber }) else {
      return run(kubectl("get " + name, in: key.namespace), remark: nil)
    }
    let section: Value = [String(field): stored]
    return .command(
      kubectl("get \(name) -o yaml", in: key.namespace).command,
      result: Self.shortened(
        [GoalEvidence.omission] + section.yaml().split(separator: "\n").map(String.init)),
      remark: nil)
  }

  private func kubectl(_ arguments: String, in namespace: String) -> Difference.Probe {
    Difference.Probe(
      command: namespace == "*"
        ? "kubectl \(arguments) -A" : Evidence.kubectl(arguments, in: namespace).command)
  }

  private static func request(_ target: String, host: String?, showsStatus: Bool) -> String {
    guard target.contains("://") else { return "nc -zv -w 2 " + target.replacing(":", with: " ") }
    let flags: String = "-sS" + (target.hasPrefix("https") ? "k" : "") + (showsStatus ? "i" : "")
    let header: String = host.map { " -H " + shellQuoted("Host: " + $0) } ?? ""
    return "curl \(flags) -m 3\(header) \(shellQuoted(target))"
  }

  private func run(_ probe: Difference.Probe, remark: Text?) -> GoalEvidence {
    let lines: [String] = output(of: probe.command).text.split(whereSeparator: \.isNewline).map(
      String.init)
    let sections: [String] = Self.sections(of: lines, under: probe.headings)
    return .command(
      probe.command, result: Self.shortened(sections.isEmpty ? lines : sections), remark: remark)
  }

  /// Each line that has one of the headings, with the lines that are indented below it.
  private static func sections(of lines: [String], under headings: [String]) -> [String] {
    var kept: [String] = []
    var headingIndent: Int?
    var tokenIndent: Int?
    for line in lines {
      let indent: Int = line.prefix { $0 == " " }.count
      // Every pod has the volume of its token, whose long entry is never the point.
      if indent <= tokenIndent ?? .max {
        tokenIndent = line.contains("kube-api-access-") ? indent : nil
      }
      if tokenIndent != nil { continue }
      if indent <= headingIndent ?? .max {
        headingIndent = headings.contains(where: line.contains) ? indent : nil
      }
      if let headingIndent { kept.append(String(line.dropFirst(headingIndent))) }
    }
    return kept
  }

  private static func shortened(_ lines: [String]) -> [String] {
    let kept: [String] = lines.prefix(mostResultLines).map { $0.truncated(to: 2 * longestValue) }
    return lines.count > mostResultLines ? kept + [GoalEvidence.omission] : kept
  }
}

/// The fields that checks see in an object, although no manifest has them.
private enum ResolvedView {
  /// The start of each field's path within a container, and the sections of `kubectl describe` that
  /// show the same facts.
  private static let containerFields: [(path: String, headings: [String])] = [
    ("].env", ["Environment"]), ("].mounts", ["Mounts:", "Volumes:"]),
    ("].commandLine", ["Command:", "Args:"]), ("].flags", ["Command:", "Args:"]),
  ]

  /// Nil for a path that is real.
  static func describeHeadings(forPath path: String) -> [String]? {
    if path.hasPrefix("endpoints") { return ["Selector:", "TargetPort:", "Endpoints:"] }
    if path.hasPrefix(".stringData") { return ["bytes"] }
    if path.hasSuffix("ontainers")
      || path.hasSuffix("]") && path.split(separator: ".").last?.contains("ontainers[") == true
    {
      return ["Image:"]
    }
    return containerFields.first { path.contains($0.path) }?.headings
  }
}

extension String {
  /// The program and its first argument, without the `on` or `ssh` that says where it runs.
  fileprivate var action: [Substring] {
    let words: [Substring] = split { " '\"".contains($0) }
    return Array(words.dropFirst(["on", "ssh"].contains(words.first) ? 2 : 0).prefix(2))
  }
}
