import Cluster
import Messages
import Resources
import Store
import Tree

/// The visible changes in one write to the API server's store.
package struct ObjectChanges {
  let write: Change
  let entry: JournalEntry
  let reader: ChangeReader

  private static let endpoints: Int = Catalog.index(of: Endpoints.self)

  package init(_ write: Change, _ entry: JournalEntry, _ reader: ChangeReader) {
    self.write = write
    self.entry = entry
    self.reader = reader
  }

  var all: [VisibleChange] {
    switch write.kind {
    case Catalog.leases: return election
    case Catalog.events: return events
    case Catalog.endpointSlices: return endpoints
    // Controllers derive these kinds from other objects, so only a command's write is shown.
    case Self.endpoints, Catalog.controllerRevisions: if !isByCommand { return [] }
    default: break
    }
    guard let old = write.old else {
      return [
        change(.created, "creates \(name.english)", "创建\(name.spaced)").because(
          schedulerBypassReason)
      ]
    }
    guard let new = write.new else {
      return [deletion(of: old).because(reclaimReason ?? claimReleaseReason)]
    }
    if let old = old as? Object<Pod>, let new = new as? Object<Pod> {
      return metadata(old, new) + pod(old, new) + (isByCommand ? spec(old.tree, new.tree) : [])
    }
    if let old = old as? Object<Node>, let new = new as? Object<Node> {
      return metadata(old, new) + node(old, new)
    }
    let oldTree: Value = old.tree
    let newTree: Value = new.tree
    return metadata(old, new) + spec(oldTree, newTree) + status(oldTree, newTree)
  }

  /// The name of the component or program that made the write.
  package var actor: String {
    // The API server itself updates an APIService's availability, while it handles whichever
    // request affects that availability.
    if write.kind == Catalog.apiServices, case .request(let request, _) = entry.signal.body,
      request.kind != write.kind
    {
      return "kube-apiserver"
    }
    let actor: String = reader.actor(of: entry)
    // The simulated volume binder also does the work of the PV and PVC protection controllers.
    guard actor == ControllerName.volumeBinder.name, write.record.metadata.isBeingDeleted,
      write.old?.metadata.finalizers != write.new?.metadata.finalizers
    else { return actor }
    return write.record.resource.singular + "-protection-controller"
  }

  /// True if a typed command made the write, rather than a cluster component.
  var isByCommand: Bool {
    guard case .request(let request, _) = entry.signal.body else { return false }
    return !request.client.isClusterComponent
  }

  /// The object's name in a sentence, such as `pod web-1` or `Deployment shop/web`.
  package var name: Text { Self.name(write.record.resource.kind, write.key) }

  package static func name(_ kind: String, _ key: ObjectKey) -> Text {
    let name: String = key.namespace == "default" ? key.name : key.text
    return switch kind {
    case "Pod": Text("pod \(name)", "Pod \(name)")
    case "Node": Text("node \(name)", "节点 \(name)")
    default: Text(name: "\(kind) \(name)")
    }
  }

  func change(_ kind: VisibleChange.Kind, _ english: String, _ chinese: String) -> VisibleChange {
    VisibleChange(
      kind, Text(name: actor), Text(english, chinese), .object(kind: write.kind, write.key),
      key: write.kind == Catalog.pods ? write.record.metadata.controller?.name : nil)
  }

  /// Explains the deletion of a PersistentVolume under its reclaim policy; nil for other writes.
  private var reclaimReason: Text? {
    guard let volume = write.old as? Object<PersistentVolume>, !isByCommand, !volume.isBeingDeleted
    else { return nil }
    return Text(
      "Its claim is gone, and its reclaim policy is Delete.", "对应的 PVC 已删除，而该卷的回收策略是 Delete。")
  }

  /// Explains the end of a claim whose deletion was blocked by a pod; nil for other writes.
  private var claimReleaseReason: Text? {
    guard let claim = write.old as? Object<PersistentVolumeClaim>, !isByCommand,
      claim.isBeingDeleted
    else { return nil }
    return Text(
      "Its deletion was requested earlier, and no pod uses it now.", "此前已请求删除它，而现在没有 Pod 使用它。")
  }

  private func deletion(of old: any Record) -> VisibleChange {
    old.metadata.isBeingDeleted
      ? change(.deleted, "finishes deleting \(name.english)", "完成\(name.spaced) 的删除")
      : change(.deleted, "deletes \(name.english)", "删除\(name.spaced)")
  }

  // MARK: Metadata and spec

  private func metadata(_ oldRecord: any Record, _ newRecord: any Record) -> [VisibleChange] {
    let old: Metadata = oldRecord.metadata
    let new: Metadata = newRecord.metadata
    let english: String = name.english
    let chinese: String = name.chinese
    var found: [VisibleChange] = []
    if new.isBeingDeleted, !old.isBeingDeleted {
      found.append(
        eviction
          ?? change(
            .terminating, "deletes \(english), which is now Terminating",
            "删除 \(chinese)，该对象进入 Terminating 状态"
          ).because(reclaimReason))
    }
    for finalizer in old.finalizers where new.isBeingDeleted && !new.finalizers.contains(finalizer)
    {
      found.append(
        change(
          .finalized, "removes the finalizer \(finalizer) from \(english)",
          "移除 \(chinese) 的 finalizer \(finalizer)"))
    }
    if old.controller?.uid != new.controller?.uid, let owner = new.controller ?? old.controller {
      let owner: String = "\(owner.kind) \(owner.name)"
      found.append(
        new.controller == nil
          ? change(.released, "releases \(english) from \(owner)", "让 \(chinese) 脱离 \(owner)")
          : change(.adopted, "adopts \(english) into \(owner)", "让 \(owner) 收养 \(chinese)"))
    }
    if old.labels != new.labels {
      let edits: String = Self.edits(old.labels, new.labels)
      found.append(change(.labeled, "labels \(english): \(edits)", "修改\(name.spaced) 的标签：\(edits)"))
    }
    let applied: String = "kubectl.kubernetes.io/last-applied-configuration"
    var annotations: StringMap = old.annotations
    annotations[applied] = new.annotations[applied]
    if annotations != new.annotations, isByCommand {
      let edits: String = Self.edits(annotations, new.annotations)
      found.append(
        change(.updated, "annotates \(english): \(edits)", "修改\(name.spaced) 的注解：\(edits)"))
    }
    return found
  }

  /// Lists the differences in the syntax of `kubectl label`: `key=value` or `key-`.
  private static func edits(_ old: StringMap, _ new: StringMap) -> String {
    let set: [String] = new.filter { old[$0.key] != $0.value }.map { "\($0.key)=\($0.value)" }
    let removed: [String] = old.filter { new[$0.key] == nil }.map { $0.key + "-" }
    return (set + removed).joined(separator: " ").oneLine
  }

  private func spec(_ oldTree: Value, _ newTree: Value) -> [VisibleChange] {
    var old: Value = oldTree
    var new: Value = newTree
    for key in ["metadata", "status"] {
      old[key] = nil
      new[key] = nil
    }
    var lines: [String] = TreeDifference.lines(old, new)
    var found: [VisibleChange] = []
    if let from = old["spec"]?["replicas"]?.int, let to = new["spec"]?["replicas"]?.int, from != to
    {
      lines.removeAll { $0.hasPrefix(".spec.replicas:") }
      found.append(
        change(
          .scaled, "scales \(name.english) from \(from) to \(to)",
          "将 \(name.chinese) 的副本数从 \(from) 调整为 \(to)"
        ).because(scalingReason(old, new)))
    }
    guard let first = lines.first else { return found }
    // A Secret's values stay off the screen, as they do in `kubectl describe`.
    let shown: String =
      write.kind == Catalog.secrets
      ? String(first.dropFirst().prefix { $0 != ":" }) : Self.shortened(first)
    let more: Int = lines.count - 1
    let fields: String = more == 1 ? "field" : "fields"
    let rest: Text =
      more == 0 ? Text("", "") : Text(", and \(more) more \(fields)", "，另有 \(more) 个字段")
    return found + [
      change(
        .updated, "updates \(name.english): \(shown)\(rest.english)",
        "更新 \(name.chinese)：\(shown)\(rest.chinese)")
    ]
  }

  /// Explains a change of `replicas` that may surprise the learner; nil for an ordinary change.
  private func scalingReason(_ old: Value, _ new: Value) -> Text? {
    if let manifest = entry.applyRequest?.source?.layers.last?.tree,
      manifest["spec"]?["replicas"] == nil
    {
      return Text(
        "The manifest no longer sets replicas, so apply removes the field, which defaults to 1.",
        "清单不再设置 replicas，因此 apply 删除了该字段，其默认值为 1。")
    }
    guard write.record is Object<Deployment>, old["spec"]?["replicas"]?.int != 0,
      old["spec"]?["template"] != new["spec"]?["template"]
    else { return nil }
    return Text(
      "The template changes too; the old ReplicaSet is scaled before the rollout.",
      "模板也同时改变；控制器先扩缩旧的 ReplicaSet，再开始更新。")
  }

  /// Shortens `.spec.template.spec.containers[0].image: a -> b` to `image: a -> b`.
  private static func shortened(_ difference: String) -> String {
    var line: Substring = difference.dropFirst()
    for prefix in ["spec.", "template.spec.", "containers[0]."] where line.hasPrefix(prefix) {
      line = line.dropFirst(prefix.count)
    }
    return String(line).oneLine
  }
}

extension Text {
  /// The Chinese text, with a leading space if it starts with a Latin word, for use after Chinese
  /// characters.
  fileprivate var spaced: String { (chinese.first?.isASCII == true ? " " : "") + chinese }
}

extension JournalEntry {
  /// The request, if `kubectl apply` sent it and it is not part of a dry run.
  package var applyRequest: Request? {
    guard case .request(let request, _) = signal.body, let words = request.source?.words,
      words.contains("apply"), !words.contains(where: { $0.hasPrefix("--dry-run") })
    else { return nil }
    return request
  }
}
