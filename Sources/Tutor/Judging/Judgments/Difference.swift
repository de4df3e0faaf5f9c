import Console
import Messages
import Tree
import Typography

/// What a check or a guard expects, and what it finds instead.
///
/// Authors and scripts get it as it is. A learner gets the `GoalEvidence` that is derived from it. A
/// check is a condition of one task, and a guard is a requirement of every task.
package struct Difference: Hashable, Sendable {
  package enum Subject: Hashable, Sendable {
    /// `[NAMESPACE:]KIND/NAME`.
    case object(String)
    case objects(ObjectSelection)
    case request(String, from: String?, host: String?)
    case command(String)
    case permissions(String)
    /// A description of a connection's port, source and destination.
    case connection(Text)
    /// What the learner typed.
    case input
    /// A property of the whole cluster, such as who has a permission.
    case cluster
  }

  struct Probe: Hashable, Sendable {
    let command: String
    /// The output is cut down to the sections whose first line has one of these; empty for all of it.
    var headings: [String] = []
  }

  package internal(set) var subject: Subject
  /// The field within the subject; empty for all of it.
  package internal(set) var path: String
  package internal(set) var expected: Text
  package let found: Text
  /// More about what was found, which only an author needs.
  package let detail: String
  /// `expected` as a value that the learner can compare with; nil if it is a pattern.
  var expectedValue: Text?
  /// The command that shows the difference, where the subject and the path imply none.
  var probe: Probe?
  /// What the check saw, where running a command now would show something else.
  var observed: GoalEvidence?

  init(
    _ subject: Subject = .cluster, path: String = "", expected: Text, found: Text,
    detail: String = "", value: Text? = nil, probe: Probe? = nil
  ) {
    self.subject = subject
    self.path = path
    self.expected = expected
    self.found = found
    self.detail = detail
    expectedValue = value
    self.probe = probe
  }

  /// The difference in English for a lesson's author, including the check's command.
  package var description: String {
    let location: String = [subject.name.english.truncated(to: 200), path].filter { !$0.isEmpty }
      .joined(separator: " ")
    let values: String =
      "\(expected.english.truncated(to: 120)), found \(found.english.truncated(to: 120))"
    return (location.isEmpty ? "Expected " : location + ": expected ") + values
  }

  package func tree(_ language: Language) -> Value {
    [
      "subject": .string(subject.name[language]), "path": .string(path),
      "expected": .string(expected[language]),
      "found": .string(found[language].truncated(to: 1_000)),
    ]
  }
}

extension Difference.Subject {
  var name: Text {
    switch self {
    case .object(let reference):
      let scope: Substring = reference.prefix { $0 != ":" && $0 != "/" }
      guard reference[scope.endIndex...].first == ":" else { return Text(verbatim: reference) }
      return Self.name(String(reference[scope.endIndex...].dropFirst()), in: String(scope))
    case .objects(let selection):
      return Self.name(
        selection.kind + (selection.selector.isEmpty ? "" : " -l " + selection.selector),
        in: selection.namespace)
    case .request(let target, let source, let host):
      let request: String = target + (host.map { " (Host: \($0))" } ?? "")
      guard let client = source.map({ Self.object($0).name }) else {
        return Text(verbatim: request)
      }
      return Text("\(request) from \(client.english)", "从 \(client.chinese) 访问 \(request)")
    case .command(let line): return Text(verbatim: line.squeezed)
    case .permissions(let subject): return Text(verbatim: subject)
    case .connection(let words): return words
    case .input, .cluster: return .none
    }
  }

  private static func name(_ object: String, in namespace: String) -> Text {
    ["default", "*"].contains(namespace)
      ? Text(verbatim: object) : Text("\(object) in \(namespace)", "\(namespace) 中的 \(object)")
  }
}

extension Text {
  /// A name or a value, which is the same in every language.
  init(verbatim text: String) { self.init(text, text) }
}

extension String {
  /// Appends `text` to this Chinese string, after a space unless `text` also begins in Chinese.
  func spaced(before text: String) -> String {
    self + (text.first?.isHan == true ? "" : " ") + text
  }
}

extension Text {
  static let noChange = Text("no change", "没有变化")
  static let noValue = Text("no value", "没有值")
  static let noSuchField = Text("no such field", "没有这个字段")

  static func noResourceType(_ kind: String) -> Text {
    Text("no resource type \(kind)", "没有资源类型 \(kind)")
  }
}

extension Console {
  /// Says that an object is missing, and names the others of its kind and namespace.
  func absence(of name: String) -> Difference {
    let scope: [Substring] = name.prefix { $0 != "/" }.split(separator: ":")
    let kind = String(scope.last ?? "")
    let selection = ObjectSelection(
      kind: kind, namespace: scope.count > 1 ? String(scope[0]) : "default", selector: "")
    let found: Text? = records(selection).map { records in
      let names: String = records.map { $0.name }.joined(separator: ", ")
      return names.isEmpty ? Text("none", "不存在") : Text("only " + names, "只有 " + names)
    }
    return Difference(
      .object(name), expected: Text("it to exist", "存在"), found: found ?? .noResourceType(kind))
  }
}
