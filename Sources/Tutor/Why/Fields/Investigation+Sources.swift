import Cluster
import Files
import Manifest
import Messages
import Resources
import Snapshots
import Timeline
import Tree

// Compares an object with the files that it came from, so that `why` can report edits that were not
// applied. An `ObjectWrite` is one stored version of the object with the command (`source`) that
// sent it. Its `layers` are the manifest that defines the object and then any Kustomize overlays,
// each with its text at that time. A `SourceFile` has the file's text now.
extension Investigation {
  /// Why a change that the learner made has no effect on an object.
  func sourceReasons(of record: any Record) -> [Reason] {
    // Nodes and owned pods are not written from the learner's files.
    if record is Object<Node> || record is Object<Pod> && !record.ownerReferences.isEmpty {
      return []
    }
    let writes: [ObjectWrite] = writes(of: record)
    guard let latest = writes.first(where: { $0.source != nil }), !record.isBeingDeleted else {
      return []
    }
    var reasons: [Reason?] = [overwrittenField(of: record, writes), editedData(of: record, latest)]
    if record is Object<Deployment> {
      // A Deployment's answer covers its ReplicaSets.
      for set in world.api.store.tables[Catalog.replicaSets].records
      where set.ownerReferences.first?.uid == record.uid {
        reasons.append(overwrittenField(of: set, self.writes(of: set)))
      }
    }
    let applied: [ObjectWrite] = writes.filter { $0.manifest != nil }
    guard let write = applied.first else { return reasons.compactMap { $0 } }
    for (index, layer) in write.layers.enumerated() {
      guard let file = sourceFile(of: layer, in: write), let text = file.text, text != layer.text
      else { continue }
      reasons.append(
        layer.role == .definition
          ? editedDefinition(of: record, write, file, text)
          : editedOverlay(of: record, write, index, file, text))
    }
    if isRecent(write), reasons.allSatisfy({ $0 == nil }) {
      reasons = [
        droppedField(of: record, write),
        applied.dropFirst().first.flatMap { keptField(of: record, write, after: $0) },
      ]
    }
    return reasons.compactMap { $0 }
  }

  /// True if one of the last few lines made the write.
  func isRecent(_ write: ObjectWrite) -> Bool {
    !write.isHidden && write.event >= snapshot.endedLines.first?.before.events ?? .max
  }

  // MARK: Edited files

  /// Explains why an edit to the manifest that defines an object has not reached the live object.
  /// `text` is the file's current contents.
  private func editedDefinition(
    of record: any Record, _ write: ObjectWrite, _ file: SourceFile, _ text: String
  ) -> Reason? {
    let layer: ManifestLayer = write.layers[0]
    guard let before = manifests.document(like: layer.tree, in: layer.text)?.value.withEncodedData
    else { return nil }
    guard let document = manifests.document(like: layer.tree, in: text) else {
      return removedDefinition(of: record, layer, file, text)
    }
    let edited: Value = document.value.withEncodedData
    guard edited != before else { return addedDefinition(beside: record, write, file, text) }
    let live: Value = record.tree
    // The first edited field whose new value the live object does not have.
    let path: FieldPath? = (edited.settings + before.settings).map(\.path).first {
      $0.value(in: edited) != $0.value(in: before)
        && !$0.stores($0.value(in: edited), as: $0.value(in: live))
    }
    guard let path else { return nil }
    let desired: Value? = path.value(in: edited)
    let running: Value? = path.value(in: live)
    let new: String = path.label(with: desired, in: record.resource)
    let old: String = path.label(with: running, in: record.resource)
    let line: Int? = document.line(of: path)
    let place: Text = Origin.Source.file(file.name, line: line).name
    let edit: Text =
      if desired == nil {
        Text("\(path.label) was removed from \(file.name)", "\(file.name) 中已删除 \(path.label)")
      } else if new == path.label {
        Text("\(new) was changed at \(place.english)", "\(place.chinese)的 \(new) 已修改")
      } else {
        Text("\(new) is set at \(place.english)", "\(place.chinese)设置了 \(new)")
      }
    let viewer: String = desired == nil ? "cat" : line.map { "sed -n \($0)p" } ?? "cat"
    let evidence: [Evidence] =
      file.evidence(viewer, shows: "") + [liveEvidence(of: path, in: record)]
    if let overlay = write.layers.layer(setting: path), overlay.role != .definition,
      let source = manifestSource(of: path, in: write)?.name
    {
      return Reason(
        .init(record), .overridden(.field(path.text), by: .file(overlay.file ?? "")),
        Text(
          "\(edit.english), but \(source.english) overrides it, so \(record.title) has \(old)",
          "\(edit.chinese)，但它被覆盖了（\(source.chinese)），所以 \(record.title) 中是 \(old)"),
        severity: .remark, fix: Text("Change it there instead", "改为在覆盖它的地方修改"), evidence: evidence)
    }
    let state: Text =
      if running == nil {
        Text("lacks it", "中还没有它")
      } else if old == path.label {
        Text("still has the old value", "中仍是旧值")
      } else {
        Text("still has " + old, "中仍是 " + old)
      }
    let rule: Reason.Rule = .stale(.field(path.text), running: old, source: new)
    guard let other = namesake(of: record, appliedFrom: text) else {
      let sentence = Text(
        "\(edit.english), but the file has not been applied since, so \(record.title) \(state.english)",
        "\(edit.chinese)，但该文件之后没有应用过，所以 \(record.title) \(state.chinese)")
      return applying(
        file, of: write,
        Reason(.init(record), rule, sentence, severity: .remark, evidence: evidence))
    }
    return Reason(
      .init(record), rule,
      Text(
        "\(edit.english), but the file was applied to namespace \(other.namespace), so \(record.title) in \(record.namespace) \(state.english)",
        "\(edit.chinese)，但该文件应用到了命名空间 \(other.namespace)，所以 \(record.namespace) 中的 \(record.title) \(state.chinese)"
      ),
      severity: .remark,
      fix: Text(
        "Apply it to \(record.namespace); the namespace comes from metadata.namespace, -n or the current context",
        "把它应用到 \(record.namespace)；命名空间由 metadata.namespace、-n 或当前上下文决定"),
      evidence: evidence + [
        Evidence("kubectl get \(record.resource.cliName) -A", shows: other.namespace)
      ])
  }

  /// Reports a patch or kustomization that was edited and no longer sets a value that the live
  /// object still has.
  private func editedOverlay(
    of record: any Record, _ write: ObjectWrite, _ index: Int, _ file: SourceFile, _ text: String
  ) -> Reason? {
    let layer: ManifestLayer = write.layers[index]
    // Skip generated ConfigMaps and Secrets, which have no `spec`: new data gives a new object.
    guard index > 0, layer.tree["spec"] != nil, namesake(of: record, appliedFrom: text) == nil
    else { return nil }
    let live: Value = record.tree
    // A field that this layer changed, that is still live, and that the file no longer sets.
    let field: FieldPath.Field? = layer.tree.settings.first { path, value in
      path.value(in: write.layers[index - 1].tree) != value
        && path.stores(value, as: path.value(in: live))
        && line(of: path, in: layer, text: layer.text) != nil
        && line(of: path, in: layer, text: text) == nil
    }
    guard let (path, value) = field else { return nil }
    let old: String = path.label(with: value, in: record.resource)
    let reason = Reason(
      .init(record), .stale(.field(path.text), running: old),
      Text(
        "\(file.name) has changed since it was applied, and \(record.title) still has \(old)",
        "\(file.name) 在应用之后又修改过，而 \(record.title) 中仍是 \(old)"),
      severity: .remark,
      evidence: file.evidence("cat", shows: "") + [liveEvidence(of: path, in: record)])
    return applying(file, of: write, reason)
  }

  /// Reports an object that was removed from its manifest but still exists in the cluster.
  private func removedDefinition(
    of record: any Record, _ layer: ManifestLayer, _ file: SourceFile, _ text: String
  ) -> Reason? {
    let now: [Value] = manifests.documents(in: text).map(\.value)
    // A file that has kept none of its objects was reused for something else.
    guard !now.contains(where: layer.tree.definesSameName),
      manifests.documents(in: layer.text).prefix(8).contains(where: {
        now.contains(where: $0.value.definesSameName)
      })
    else { return nil }
    return Reason(
      .init(record), .stale(Setting(record)),
      Text(
        "\(file.name) no longer defines \(record.title), but removing an object from a file does not delete it",
        "\(file.name) 已不再定义 \(record.title)，但从文件中去掉对象并不会删除它"),
      severity: .remark, fix: Text("Remove it with kubectl delete", "用 kubectl delete 删除它"),
      evidence: [
        .kubectl("get " + record.resource.cliName, in: record.namespace, shows: record.name)
      ])
  }

  /// Reports an object that was added to a manifest but not applied. The new object does not exist
  /// yet, so the reason belongs to the file's first object.
  private func addedDefinition(
    beside record: any Record, _ write: ObjectWrite, _ file: SourceFile, _ text: String
  ) -> Reason? {
    let before: [ManifestDocument] = manifests.documents(in: write.layers[0].text)
    guard write.layers.count == 1, before.first?.value == write.manifest else { return nil }
    for tree in manifests.documents(in: text).map(\.value)
    where !before.contains(where: { $0.value.definesSameName(as: tree) }) {
      guard
        let kind = world.api.types.firstIndex(where: { $0.resource.kind == tree["kind"]?.string }),
        let name = tree[["metadata", "name"]]?.string,
        !world.api.store.tables[kind].records.contains(where: { $0.name == name })
      else { continue }
      let resource: Resource = world.api.type(kind).resource
      let reason = Reason(
        .init(record), .stale(.object(kind: resource.kind, name: name)),
        Text(
          "\(resource.kind) \(name) was added to \(file.name), but is not in the cluster",
          "\(file.name) 中新增了 \(resource.kind) \(name)，但集群中还没有它"),
        severity: .remark, evidence: [Evidence("kubectl get \(resource.cliName) -A").lacking(name)])
      return applying(file, of: write, reason)
    }
    return nil
  }

  /// Returns an object with the same name in another namespace that was created from `text`.
  private func namesake(of record: any Record, appliedFrom text: String) -> (any Record)? {
    guard let kind = world.api.types.firstIndex(where: { $0.resource === record.resource }) else {
      return nil
    }
    return world.api.store.tables[kind].records.first { other in
      other.name == record.name && other.uid != record.uid
        && writes(of: other).contains { $0.layers.contains { $0.text == text } }
    }
  }

  /// Returns the reason with a fix that applies the file again.
  private func applying(_ file: SourceFile, of write: ObjectWrite, _ reason: Reason) -> Reason {
    var reason: Reason = reason
    guard let source = write.source else { return reason }
    let folder: String? = source.kustomization.map {
      source.folder == world.shellSession(at: .workstation).folder
        ? $0 : FilePath.absolute($0, in: source.folder)
    }
    let arguments: String = folder.map { "-k " + shellQuoted($0) } ?? "-f " + shellQuoted(file.name)
    let hasNamespace: Bool = write.manifest?[["metadata", "namespace"]] != nil
    let command: String = Evidence.kubectl(
      "apply " + arguments, in: hasNamespace ? "" : write.new.namespace
    ).command
    reason.fix = Text("Run `\(command)`", "运行 `\(command)`")
    return reason.fixed(by: command)
  }

  /// Returns a `kubectl get -o yaml` command that shows a field's live value, except in a Secret.
  func liveEvidence(of path: FieldPath, in record: any Record) -> Evidence {
    let tree: Value = record.tree
    guard let value = path.value(in: tree), let name = path.names.last, !(record is Object<Secret>)
    else { return .yaml(record, shows: "") }
    var member: Value = .emptyObject
    member[name] = value
    let text: String = (path.steps.last == .member(name) ? member : .array([value])).yaml()
    return .yaml(record, shows: String(text.prefix { !$0.isNewline }))
  }

  // MARK: Copied files

  /// Returns the files that a write read with `--from-file`, with their data keys.
  func dataFiles(of write: ObjectWrite) -> [(key: String, file: SourceFile)] {
    guard let source = write.source else { return [] }
    return source.dataFiles.compactMap { argument in
      let parts: [String] = argument.split(separator: "=", maxSplits: 1).map(String.init)
      guard let path = parts.last, let file = sourceFile(path, of: source, readAt: write.event)
      else { return nil }
      return (parts.count == 2 ? parts[0] : FilePath.split("/" + path).name, file)
    }
  }

  func hasChanged(_ file: SourceFile, since copy: Value, in record: any Record) -> Bool {
    file.text.map { (record is Object<Secret> ? Base64.encoded($0.bytes) : $0) != copy.string }
      ?? false
  }

  /// Reports a `--from-file` source that has changed since it was copied into the object.
  private func editedData(of record: any Record, _ write: ObjectWrite) -> Reason? {
    for (key, file) in dataFiles(of: write) {
      guard let copy = record.tree[["data", key]], hasChanged(file, since: copy, in: record) else {
        continue
      }
      return Reason(
        .init(record), .stale(.field("data." + key)),
        Text(
          "\(file.name) has changed, but \(record.title) holds the copy that --from-file made earlier",
          "\(file.name) 已修改，但 \(record.title) 保存的是 --from-file 当时复制的内容"),
        severity: .remark,
        fix: Text(
          "Delete \(record.title) and create it from the file again", "删除 \(record.title)，再用该文件重新创建"
        ),
        evidence: file.evidence("cat", shows: "") + [.yaml(record, shows: key + ":")])
    }
    return nil
  }

  // MARK: Applied files

  /// Reports a duplicate key in a request's manifest. A duplicate `kind` means that a `---`
  /// separator is missing.
  func duplicateKey(in request: Request, sentAt event: Int, of subject: Reason.Subject) -> Reason? {
    guard let source = request.source, let layer = source.layers.first,
      let duplicates = manifests.document(like: layer.tree, in: layer.text)?.duplicateKeys,
      let (key, first, second) = duplicates.first(where: { $0.name == "kind" }) ?? duplicates.first
    else { return nil }
    let file: SourceFile? = layer.file.flatMap { sourceFile($0, of: source, readAt: event) }
    guard file?.text ?? layer.text == layer.text else { return nil }
    let name: String = file?.name ?? "STDIN"
    return Reason(
      subject, .overridden(.field(key), by: .file(name)),
      Text(
        "\(name) has the key \(key) twice, at lines \(first) and \(second), and kubectl kept only the second",
        "\(name) 的第 \(first) 行和第 \(second) 行都有键 \(key)，kubectl 只保留了后一个"),
      severity: key == "kind" ? .fault : .remark,
      fix: key == "kind"
        ? Text("Put a line of --- between the two objects", "用一行 --- 分隔两个对象")
        : Text("Merge the two, or begin a new list item with a dash", "把两处合并，或用短横线开始新的列表项"),
      evidence: file?.evidence("grep -n " + shellQuoted(key + ":"), shows: key + ":") ?? [])
  }

  /// Reports a field that was silently dropped, because it is a duplicate key or is unknown.
  private func droppedField(of record: any Record, _ write: ObjectWrite) -> Reason? {
    guard let request = write.request, let manifest = write.manifest
    else { return nil }
    if let duplicate = duplicateKey(in: request, sentAt: write.event, of: .init(record)) {
      return duplicate
    }
    guard request.fieldValidation != .strict,
      let fault = ManifestCheck(
        type: world.api.type(request.kind), manifest: manifest, minor: world.api.release.minor
      ).schemaFaults().first
    else { return nil }
    let reason: Reason = ManifestCheck.dropped(fault, from: .init(record))
    return reason.from(origin(of: reason.rule, in: request, sentAt: write.event))
  }

  /// Reports a field that `kubectl apply` did not remove, because `kubectl create` made the object.
  private func keptField(of record: any Record, _ write: ObjectWrite, after earlier: ObjectWrite)
    -> Reason?
  {
    guard let request = write.request, request.verb == .patch, !earlier.isHidden,
      write.old?.metadata.annotations["kubectl.kubernetes.io/last-applied-configuration"] == nil,
      let manifest = write.manifest?.withEncodedData,
      let decoded = try? world.api.type(request.kind).decode(manifest)
    else { return nil }
    let desired: Value = world.api.type(request.kind).withDefaults(decoded).tree
    let live: Value = record.tree
    let field: FieldPath.Field? = earlier.manifest?.withEncodedData.settings.first {
      $0.path.value(in: desired) == nil && $0.path.value(in: live) == $0.value
    }
    guard let (path, value) = field, earlier.request?.verb == .create else { return nil }
    let label: String = path.label(with: value, in: record.resource)
    return Reason(
      .init(record), .stale(.field(path.text), running: label),
      Text(
        "\(record.title) keeps \(label), because it was made by kubectl create, and apply removes only what an earlier apply has set",
        "\(record.title) 仍保留 \(label)，因为它由 kubectl create 创建，而 apply 只删除之前由 apply 设置的字段"),
      severity: .remark,
      fix: Text(
        "Remove it with kubectl edit, or use kubectl replace",
        "用 kubectl edit 删除它，或改用 kubectl replace"), evidence: [liveEvidence(of: path, in: record)])
  }
}
