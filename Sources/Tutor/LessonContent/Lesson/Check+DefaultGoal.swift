import Messages

extension Check {
  /// A goal in words for a check whose author wrote none. It shows no path, pattern or command.
  func defaultGoal(in scene: Scene) -> Text {
    switch self {
    case .object(let name, nil, .exists(let exists)): return Self.existence(name, exists)
    case .object(let name, let path, let comparison):
      guard let field = path.flatMap(Self.field), let wanted = comparison.predicate else {
        return Self.described(name)
      }
      return Text(
        "In \(name), \(field) \(wanted.english).", "\(name) 的 \(field) \(wanted.chinese)。")
    case .count(let kind, let namespace, let selector, let owner, let comparison):
      guard let wanted = comparison.predicate else { return Self.described(kind) }
      var which: [Text] = []
      if namespace != "default", namespace != "*" {
        which.append(Text(" in \(namespace)", "位于 \(namespace) 中"))
      }
      if !selector.isEmpty { which.append(Text(" with \(selector)", "匹配 \(selector) ")) }
      if let owner {
        which.append(
          owner == "none"
            ? Text(" without an owner", "没有属主") : Text(" owned by \(owner)", "属于 \(owner) "))
      }
      let chinese: String = which.isEmpty ? "" : which.map(\.chinese).joined(separator: "且") + "的 "
      let found: Int = scene.console.count(kind, namespace, selector, owner) ?? 0
      return Text(
        "The number of \(kind)\(which.map(\.english).joined()) \(wanted.english) (now \(found)).",
        "\(chinese)\(kind) 数量\(wanted.chinese)（现在是 \(found)）。")
    case .output(let line, .contains(let text)) where Self.isShowable(text):
      let goal: Text = Self.result(of: line)
      return Text(
        "\(goal.english.dropLast()) (\(text)).", "\(goal.chinese.dropLast())（\(text)）。")
    case .output(let line, _), .lines(let line, _): return Self.result(of: line)
    case .typed, .ran, .fetched:
      return Text("You ran the command that the task asks for.", "已运行任务要求的命令。")
    case .failed(true): return Text("Your last command fails.", "上一条命令执行失败。")
    case .failed(false): return Text("Your last command succeeds.", "上一条命令执行成功。")
    case .state(let check, _): return Self.goal(of: check)
    case .not(let checks):
      if checks.count == 1, case .object(let name, nil, .exists(let exists)) = checks[0] {
        return Self.existence(name, !exists)
      }
      return Text("Nothing that the task rules out is present.", "没有出现任务不允许的情况。")
    case .any(let checks):
      var goals: [Text] = []
      for goal in checks.map({ $0.defaultGoal(in: scene) }) where !goals.contains(goal) {
        goals.append(goal)
      }
      guard (1...3).contains(goals.count) else { return Self.generic }
      return Text(
        goals.map(\.english).joined(separator: " Or: "),
        goals.map(\.chinese).joined(separator: "或者："))
    }
  }

  private static func goal(of check: StateCheck) -> Text {
    switch check {
    case .matches(.request, _, _, _): return response
    case .matches(.output(let line), _, _, _): return result(of: line)
    case .matches(let subject, _, _, _): return name(of: subject).map(described) ?? generic
    case .unchanged(let subject, _, _):
      guard let name = name(of: subject) else { return generic }
      return Text(
        "The parts of \(name) that the task does not mention are unchanged.",
        "\(name) 中任务未提及的部分保持不变。")
    case .permissions:
      return Text("The permissions are as the task describes.", "权限符合任务要求。")
    case .permissionsUnchanged: return Text("Other permissions are unchanged.", "其他权限保持不变。")
    case .rolledOut(let name, _):
      return Text("The rollout of \(name) is complete.", "\(name) 已完成发布。")
    case .gone(let selection):
      return Text("The original \(selection.kind) are deleted.", "原有的 \(selection.kind) 已删除。")
    case .happened:
      return Text("The changes were made in the required order.", "已按要求的顺序完成各项变更。")
    }
  }

  private static func name(of subject: CheckSubject) -> String? {
    switch subject {
    case .object(let name), .containers(let name, _, _, _), .backends(let name): name
    case .objects(let selection): selection.kind
    case .quota(let namespace): "namespace/" + namespace
    case .request, .output, .computed: nil
    }
  }

  private static let generic = Text(
    "The result is as the task describes.", "结果符合任务要求。")
  private static let response = Text(
    "The request gets the expected response.", "请求得到预期的响应。")

  private static func existence(_ name: String, _ exists: Bool) -> Text {
    exists
      ? Text("\(name) exists.", "\(name) 存在。") : Text("\(name) does not exist.", "\(name) 不存在。")
  }

  private static func described(_ name: String) -> Text {
    Text("The state of \(name) is as the task describes.", "\(name) 的状态符合任务要求。")
  }

  private static func result(of line: String) -> Text {
    let words: [String] = line.split(separator: " ").map(String.init)
    if ["curl", "wget", "nc", "ping"].contains(where: { words.contains($0) }) { return response }
    switch words.first {
    case "docker", "docker-compose":
      return Text("Docker is in the state that the task describes.", "Docker 的状态符合任务要求。")
    case "kubectl":
      return Text("The cluster is in the state that the task describes.", "集群的状态符合任务要求。")
    default: return generic
    }
  }

  /// The last name in a path, with its label or annotation; nil where a filter carries the meaning.
  private static func field(_ path: String) -> String? {
    let names: [Substring] = path.split(separator: ".")
    guard !path.contains(where: "?*\\'\"".contains), let last = names.last,
      last.allSatisfy({ $0.isLetter || $0.isNumber || "-_/".contains($0) })
    else { return nil }
    return names.dropLast().last == "labels" ? "label " + last : String(last)
  }

  fileprivate static func isShowable(_ text: String) -> Bool {
    (1...60).contains(text.count) && !text.contains("\n") && Goal.isReadable(text)
  }
}

extension Check.Comparison {
  /// The comparison as the end of a sentence; nil if its text is not readable.
  fileprivate var predicate: Text? {
    switch self {
    case .equals(let text): Check.isShowable(text) ? Text("is \(text)", "为 \(text)") : nil
    case .contains(let text): Check.isShowable(text) ? Text("contains \(text)", "包含 \(text)") : nil
    case .atLeast(let number): Text("is at least \(number)", "至少为 \(number)")
    case .atMost(let number): Text("is at most \(number)", "至多为 \(number)")
    case .exists(let exists): exists ? Text("is set", "已设置") : Text("is not set", "未设置")
    }
  }
}
