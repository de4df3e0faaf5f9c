import Cluster
import Console
import Messages
import Tree

extension Check {
  /// What the check expects and finds, whether it holds or not.
  package func differences(in scene: Scene, _ cache: inout OutputCache) -> [Difference] {
    let console: Console = scene.console
    switch self {
    case .object(let name, let path, let comparison):
      guard let tree = console.tree(of: name) else { return [console.absence(of: name)] }
      let value: String? = path.map { tree.value(at: $0)?.flow } ?? name
      return [
        Difference(
          .object(name), path: path ?? "", expected: comparison.expectation,
          found: value.map(Text.init(verbatim:)) ?? .noSuchField)
      ]
    case .count(let kind, let namespace, let selector, let owner, let comparison):
      let count: Int? = console.count(kind, namespace, selector, owner)
      let owned: Text =
        owner.map {
          $0 == "none" ? Text(" without an owner", "（没有属主）") : Text(" owned by \($0)", "（属于 \($0)）")
        } ?? .none
      return [
        Difference(
          .objects(ObjectSelection(kind: kind, namespace: namespace, selector: selector)),
          expected: Text(
            comparison.expectation.english + owned.english,
            comparison.expectation.chinese + " 个" + owned.chinese),
          found: count.map { Text("\($0)", "\($0) 个") } ?? .noResourceType(kind))
      ]
    case .output(let line, let comparison):
      let output: Value = .string(scene.result(of: line, for: comparison, &cache))
      return [
        Difference(
          .command(line), expected: comparison.expectation, found: Text(verbatim: output.flow))
      ]
    case .lines(let line, let comparison):
      let output: OutputCache.Value = scene.output(of: line.forCounting, &cache)
      let count: Int = output.out.lineCount
      return [
        Difference(
          .command(line), expected: comparison.expectation,
          found: Text(count == 1 ? "1 line" : "\(count) lines", "\(count) 行"),
          detail: " in the output " + Value.string(output.text.trimmed).json(escapingHTML: false))
      ]
    case .typed(let pattern):
      return [
        Difference(
          .input, expected: Text(verbatim: Value.string(pattern).flow),
          found: Text(verbatim: Value.string(scene.lastLine).flow))
      ]
    case .ran(let patterns):
      return [
        Difference(
          .input, expected: Text(verbatim: Value.array(patterns.map(Value.string)).flow),
          found: Text(verbatim: Value.array(console.typed.suffix(5).map(Value.string)).flow))
      ]
    case .fetched(let pattern):
      return [
        Difference(
          .input, expected: Text(verbatim: Value.string(pattern).flow),
          found: Text(
            verbatim: Value.array(console.findings.fetched.sorted().map(Value.string)).flow))
      ]
    case .failed(let flag):
      let expected: Text =
        flag ? Text("a nonzero exit code", "非零退出码") : Text("exit code 0", "退出码 0")
      return [
        Difference(
          .input, expected: expected,
          found: Text("exit code \(scene.lastExit)", "退出码 \(scene.lastExit)"))
      ]
    case .state(let check, _): return check.differences(in: scene, &cache)
    case .not(let checks):
      return checks.flatMap { $0.differences(in: scene, &cache) }.map {
        var difference: Difference = $0
        difference.expected = Text("not (\($0.expected.english))", "不满足“\($0.expected.chinese)”")
        return difference
      }
    case .any(let checks):
      return checks.isEmpty
        ? [
          Difference(
            expected: Text("a check that holds", "有一项检查成立"), found: Text("no checks", "没有检查项"))
        ]
        : checks.flatMap { $0.differences(in: scene, &cache) }
    }
  }
}

extension Check.Comparison {
  fileprivate var expectation: Text {
    switch self {
    case .equals(let text): ValuePattern.scalar(text).text
    case .atLeast(let number): Text("at least \(number)", "至少 \(number)")
    case .atMost(let number): Text("at most \(number)", "至多 \(number)")
    case .contains(let text): ValuePattern.contains(text).text
    case .exists(let flag): flag ? Text("it to exist", "存在") : Text("it not to exist", "不存在")
    }
  }
}

extension Text {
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
