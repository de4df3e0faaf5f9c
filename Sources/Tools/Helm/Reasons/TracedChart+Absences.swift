import Charts
import Cluster
import GoTemplates
import Manifest
import Messages
import Resources
import Tree

// Explains why an object of the chart does not exist when another of its objects needs it.
extension TracedChart {
  /// The maximum number of false conditions to enable, each in a trial rendering.
  private static let trialLimit: Int = 3

  /// Tries three causes in order: hooks, a false condition, and a name that lacks the release's
  /// prefix. Nil if none applies, or if this chart does not render `dependent`.
  package func absence(ofKind kind: String, name: String, neededBy dependent: any Record) -> Reason?
  {
    guard field("kind", kind: dependent.resource.kind, name: dependent.name) != nil else {
      return nil
    }
    let defined: [Value] = objects(kind, in: dependent.namespace, files)
    if let object = defined.first(where: { $0.string(at: "metadata", "name") == name }) {
      return hookOrder(of: object, neededBy: dependent)
    }
    if let reason = falseCondition(kind, name, in: dependent.namespace) { return reason }
    let prefixed: [String] = defined.map { $0.string(at: "metadata", "name") }.filter {
      $0.hasPrefix(run.key.name + "-") && $0.hasSuffix("-" + name)
    }
    guard prefixed.count == 1, let actual = prefixed.first else { return nil }
    return Reason(
      run.subject, .mismatch(.object(kind: kind, name: name), wanted: name, found: actual),
      Text(
        "The chart names its \(kind) \(actual), with the release's name in front, but \(dependent.title) refers to \(name)",
        "chart 给 \(kind) 的名称加上了 release 名称作为前缀，即 \(actual)，但 \(dependent.title) 引用的是 \(name)"),
      fix: Text("Build both names with the same template expression", "两处名称使用相同的模板表达式"),
      evidence: [Evidence(run.command("get manifest"), shows: actual)])
  }

  private func objects(_ kind: String, in namespace: String, _ files: [ChartFile]) -> [Value] {
    files.filter { $0.content.contains(kind) }.flatMap { Manifest.reading($0.content).documents }
      .map(\.value).filter {
        $0.string(at: "kind") == kind
          && ($0[["metadata", "namespace"]]?.string ?? run.key.namespace) == namespace
      }
  }

  /// Explains a missing object by the order or the delete policy of hooks.
  private func hookOrder(of object: Value, neededBy dependent: any Record) -> Reason? {
    func annotation(_ suffix: String, of tree: Value) -> String {
      tree.string(at: "metadata", "annotations", "helm.sh/hook" + suffix)
    }
    let name: String = object.string(at: "metadata", "name")
    let kind: String = object.string(at: "kind")
    let needed: Setting = .object(kind: kind, name: name)
    let event: String = run.revision == 1 ? "pre-install" : "pre-upgrade"
    let hooks: String = run.command("get hooks")
    // An early hook runs before Helm creates the chart's ordinary objects.
    func isEarlyHook(_ tree: Value) -> Bool { annotation("", of: tree).contains(event) }
    guard isEarlyHook(dependent.tree) else {
      guard isEarlyHook(object),
        annotation("-delete-policy", of: object).contains("hook-succeeded")
      else { return nil }
      return Reason(
        run.subject, .denied(needed, by: .field("helm.sh/hook-delete-policy")),
        Text(
          "\(kind) \(name) is a hook with the delete policy hook-succeeded, so Helm deleted it after the hooks ran",
          "\(kind) \(name) 是删除策略为 hook-succeeded 的钩子，Helm 在钩子运行完后删除了它"),
        fix: Text("Remove hook-succeeded from its annotations", "从它的注解中去掉 hook-succeeded"),
        evidence: [Evidence(hooks, shows: "hook-succeeded")])
    }
    guard isEarlyHook(object) else {
      return Reason(
        run.subject, .denied(needed, by: .field("helm.sh/hook")),
        Text(
          "\(dependent.title) is a \(event) hook, so Helm waits for it before it creates the chart's \(kind) \(name)",
          "\(dependent.title) 是 \(event) 钩子，Helm 要等它完成才会创建 chart 中的 \(kind) \(name)"),
        fix: Text(
          "Make \(kind) \(name) a \(event) hook with a lower helm.sh/hook-weight, or run \(dependent.title) in a later hook",
          "把 \(kind) \(name) 也设为 \(event) 钩子并使用更小的 helm.sh/hook-weight，或把 \(dependent.title) 改为更晚的钩子"
        ),
        evidence: [Evidence(hooks, shows: event)])
    }
    let weight: Int = Int(annotation("-weight", of: dependent.tree)) ?? 0
    guard (weight, dependent.name) < (Int(annotation("-weight", of: object)) ?? 0, name) else {
      return nil
    }
    return Reason(
      run.subject, .denied(needed, by: .field("helm.sh/hook-weight")),
      Text(
        "Helm runs hooks by weight and then by name, so it waits for \(dependent.title) before it creates \(kind) \(name)",
        "Helm 先按权重、再按名称依次运行钩子，因此要等 \(dependent.title) 完成才会创建 \(kind) \(name)"),
      fix: Text(
        "Give \(kind) \(name) a helm.sh/hook-weight below \(weight)",
        "把 \(kind) \(name) 的 helm.sh/hook-weight 设为小于 \(weight) 的值"),
      evidence: [Evidence(hooks, shows: name)])
  }

  /// Finds a false or unset value that makes the chart render the object when it is set to true.
  private func falseCondition(_ kind: String, _ name: String, in namespace: String) -> Reason? {
    var tried: Set<ValuePath> = []
    for branch in trace.branches
    where run.localFile(branch.code.location.file)?.content.contains("kind: " + kind) == true {
      for path in branch.condition.inputs where values[path] == nil || values[path]?.bool == false {
        guard tried.count < Self.trialLimit, tried.insert(path).inserted,
          let enabled: [ChartFile] = try? run.input.chart.renderFiles(
            values: run.input.values.setting(path[...], to: .bool(true)), options: run.options()),
          objects(kind, in: namespace, enabled).contains(where: {
            $0.string(at: "metadata", "name") == name
          })
        else { continue }
        let position: Text = run.name(branch.code.location)
        let state: Text = values[path] == nil ? Text("not set", "未设置") : Text("false", "为 false")
        return Reason(
          run.subject, .denied(.object(kind: kind, name: name), by: .value(path.dotted)),
          Text(
            "\(path.dotted) is \(state.english), so the condition on \(position.english) leaves out \(kind) \(name)",
            "\(path.dotted) \(state.chinese)，因此\(position.spaced)的条件跳过了 \(kind) \(name)"),
          fix: Text(
            "Put the reference under the same condition, or set \(path.dotted) to true",
            "给引用它的地方加上相同的条件，或把 \(path.dotted) 设为 true"),
          evidence: run.evidence(branch.code.location))
      }
    }
    return nil
  }
}
