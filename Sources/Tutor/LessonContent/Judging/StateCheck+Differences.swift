import Cluster
import Console
import Messages
import Resources
import Tree

extension StateCheck {
  private static let noChange = Text("no change", "没有变化")

  func differences(in scene: Check.Scene, _ cache: inout Check.OutputCache) -> [Difference] {
    let console: Console = scene.console
    switch self {
    case .matches(let subject, let path, let pattern, _):
      let trees: [Value] = subject.trees(in: scene, path: path, &cache, view: console.resolved)
      guard let first = trees.first else { return [subject.absence(in: console)] }
      let root: String = if case .backends = subject { "endpoints" } else { "" }
      let mismatches: [Difference] = trees.flatMap {
        pattern.mismatches(
          $0, subject.scalarType.at(path), of: subject.identity, at: root + (path ?? ""))
      }
      return mismatches.isEmpty
        ? [
          Difference(
            subject.identity, path: path ?? "", expected: pattern.text,
            found: Text(verbatim: pattern.excerpt(of: first).flow))
        ] : mismatches
    case .unchanged(let subject, let path, let exceptions):
      let parts: [CheckSubject] = subject.originalParts(in: scene)
      let changes: [Difference] = parts.flatMap {
        $0.changes(in: scene, path: path, except: exceptions, &cache)
      }
      return changes.isEmpty
        ? [Difference(subject.identity, expected: Self.noChange, found: Self.noChange)] : changes
    case .permissions(let user, let least, let most):
      let granted: [Permission] = console.permissions(of: user) ?? []
      let common: [Permission] = scene.beginning.console.permissions(of: user.stranger) ?? []
      let missing: [Permission] = least.filter { !granted.cover([$0]) }
      let excess: [Permission] = granted.filter {
        !(common + (missing.isEmpty ? most ?? [] : [])).cover([$0])
      }
      guard missing.isEmpty, let most else {
        let wanted: String = (missing.isEmpty ? least : missing).text
        return [
          Difference(
            user.identity, expected: Text("at least " + wanted, "至少有 " + wanted),
            found: Text(verbatim: excess.text))
        ]
      }
      return [
        Difference(
          user.identity, expected: Text("at most " + most.text, "至多有 " + most.text),
          found: Text("also " + excess.text, "还有 " + excess.text))
      ]
    case .permissionsUnchanged(let user):
      let before: [Permission] = scene.beginning.console.permissions(of: user) ?? []
      let after: [Permission] = console.permissions(of: user) ?? []
      let (gained, lost): (String, String) = (
        after.filter { !before.cover([$0]) }.text, before.filter { !after.cover([$0]) }.text
      )
      return [
        Difference(
          user.identity, expected: Self.noChange,
          found: Text("\(gained) gained and \(lost) lost", "增加了 \(gained)，减少了 \(lost)"))
      ]
    case .rolledOut(let name, let replicas):
      guard let record = console.record(name) else { return [console.absence(of: name)] }
      let pods: [Object<Pod>] = console.pods(of: record)
      let (status, ready): (Value, Int) = (
        record.tree["status"] ?? .null, pods.count { $0.isReady }
      )
      let updated: Text =
        (status["updatedReplicas"] ?? status["updatedNumberScheduled"]).map {
          Text(", \($0.brief) updated", "，\($0.brief) 个已更新")
        } ?? .none
      let wanted: Text =
        (replicas ?? record.tree[["spec", "replicas"]]?.int.map { max(1, Int($0)) }).map {
          Text("\($0) \($0 == 1 ? "pod" : "pods")", "\($0) 个")
        } ?? Text("all pods", "所有")
      return [
        Difference(
          .object(name),
          expected: Text(wanted.english + " updated and ready", wanted.chinese + " Pod 已更新并就绪"),
          found: Text(
            "\(ready) of \(pods.count) ready\(updated.english)",
            "\(ready)/\(pods.count) 个就绪\(updated.chinese)"))
      ]
    case .gone(let selection):
      let before: [any Record] = scene.beginning.console.records(selection) ?? []
      let remaining: Set<String> = Set(console.records(ofKind: selection.kind).map { $0.uid })
      let names: String = before.filter { remaining.contains($0.uid) }.map { $0.name }.joined(
        separator: ", ")
      let found: Text =
        before.isEmpty
        ? Text("none at the start", "一开始就不存在")
        : names.isEmpty ? Text("none left", "已全部删除") : Text(names, "还有 " + names)
      return [
        Difference(
          .objects(selection), expected: Text("the original ones to be deleted", "原有对象已删除"),
          found: found)
      ]
    case .happened(let writes):
      let count: Int = Self.count(of: writes, in: scene)
      guard let write = writes.dropFirst(count).first else {
        return [
          Difference(
            expected: Text("these writes in order", "按顺序完成这些变更"),
            found: Text("all of them", "已全部完成"))
        ]
      }
      let earlier: Text? = writes.prefix(count).last?.text
      return [
        Difference(
          expected: write.text,
          found: earlier.map {
            Text("no such write after " + $0.english, "在“\($0.chinese)”之后没有这项变更")
          } ?? Text("no such write", "没有这项变更"))
      ]
    }
  }
}

extension StateCheck.Write {
  fileprivate var text: Text {
    let target: String =
      selection.kind + (name.map { "/" + $0 } ?? "")
      + (selection.selector.isEmpty ? "" : " -l " + selection.selector)
    let state: Text = pattern.map { Text(" (\($0.text.english))", "（\($0.text.chinese)）") } ?? .none
    let action: String =
      switch verb {
      case .created: "创建"
      case .changed: "修改"
      case .deleted: "删除"
      }
    return Text("\(target) \(verb.rawValue)\(state.english)", "\(action) \(target)\(state.chinese)")
  }
}

extension User {
  fileprivate var identity: Difference.Subject {
    .permissions(name == stranger.name ? "group/" + (groups.first ?? "") : name)
  }
}

extension CheckSubject {
  fileprivate var identity: Difference.Subject {
    switch self {
    case .object(let name), .containers(let name, _, _, _), .backends(let name): .object(name)
    case .objects(let selection): .objects(selection)
    case .quota(let namespace):
      .objects(ObjectSelection(kind: "resourcequotas", namespace: namespace, selector: ""))
    case .request(let target, let source, let host): .request(target, from: source, host: host)
    case .output(let line): .command(line)
    case .computed: .cluster
    }
  }

  /// Why the subject has no tree.
  fileprivate func absence(in console: Console) -> Difference {
    let none = Text("none", "没有")
    return switch self {
    case .containers(let owner, let lists, let name, _) where console.record(owner) != nil:
      Difference(
        .object(owner), path: "." + lists[0],
        expected: name.map { Text("the container \($0)", "有容器 \($0)") }
          ?? Text("a container", "有容器"), found: none)
    case .request(_, let source?, _) where console.record(source) != nil:
      Difference(.object(source), expected: Text("a running pod", "有运行中的 Pod"), found: none)
    case .object(let name), .containers(let name, _, _, _), .backends(let name),
      .request(_, let name?, _):
      console.absence(of: name)
    case .objects(let selection):
      Difference(identity, expected: Text("a list", "对象列表"), found: .noResourceType(selection.kind))
    default: Difference(identity, expected: Text("it to exist", "存在"), found: none)
    }
  }

  /// The fields that differ from the start of the task.
  fileprivate func changes(
    in scene: Check.Scene, path: String?, except exceptions: [String],
    _ cache: inout Check.OutputCache
  ) -> [Difference] {
    let before: [[Leaf]] = leaves(in: scene.beginning, path: path, except: exceptions, &cache)
    let after: [[Leaf]] = leaves(in: scene, path: path, except: exceptions, &cache)
    guard !before.isEmpty else {
      return [
        Difference(
          identity, expected: Text("it to exist at the start", "一开始就存在"),
          found: absence(in: scene.beginning.console).found)
      ]
    }
    guard !after.isEmpty else { return [absence(in: scene.console)] }
    let (old, new) = (
      Dictionary(grouping: before.joined(), by: \.path),
      Dictionary(grouping: after.joined(), by: \.path)
    )
    /// Of a text with several lines, only those that the other side lacks.
    func text(_ leaves: [Leaf]?, besides others: [Leaf]?) -> Text {
      guard let lines = leaves?.flatMap({ $0.value.split(separator: "\n") }) else {
        return .noSuchField
      }
      let common = Set<Substring>((others ?? []).flatMap { $0.value.split(separator: "\n") })
      let own: [String] = lines.filter { !common.contains($0) }.map {
        Value.string(String($0)).flow
      }
      return own.isEmpty
        ? Text("no such line", "没有这一行") : Text(verbatim: own.joined(separator: ", "))
    }
    return Set(old.keys).union(new.keys).sorted().filter { old[$0] != new[$0] }.prefix(8).map {
      Difference(
        identity, path: $0, expected: text(old[$0], besides: new[$0]),
        found: text(new[$0], besides: old[$0]))
    }
  }
}
