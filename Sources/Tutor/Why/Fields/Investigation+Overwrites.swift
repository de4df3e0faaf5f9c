import Cluster
import Messages
import Resources
import Tree

// Explains, for `why`, a change that did not last. An `ObjectWrite` is one stored version of an
// object with the request that wrote it. Its `source` is the command that sent it, nil for a
// controller, and its `layers` are the manifest followed by any Kustomize overlays.
extension Investigation {
  /// Reports a recent change by the learner that a controller or a later command overwrote.
  ///
  /// - Parameter writes: The object's writes, newest first.
  func overwrittenField(of record: any Record, _ writes: [ObjectWrite]) -> Reason? {
    for index in writes.indices.filter({ writes[$0].source != nil }).prefix(2) {
      let write: ObjectWrite = writes[index]
      let later: ArraySlice<ObjectWrite> = writes[..<index].prefix(20)
      guard !write.isHidden,
        isRecent(write) || later.contains(where: { $0.source != nil && isRecent($0) }),
        later.contains(where: { write.old != nil || $0.source?.words == write.source?.words })
      else { continue }
      let before: Value = write.old?.tree ?? .null
      let live: Value = record.tree
      // Look at each field that this write set and that has a different value now.
      for (path, value) in write.new.tree.settings
      where path.value(in: before) != value && path.value(in: live) != value
        && path.names.first != "metadata"
      {
        // Find the write that set the live value, and require that it replaced this one's directly.
        let liveValue: Value? = path.value(in: live)
        guard
          let overwrite = later.first(where: {
            $0.old.flatMap { path.value(in: $0.tree) } != liveValue
          }),
          overwrite.old.flatMap({ path.value(in: $0.tree) }) == value,
          let fix = fix(
            for: path, of: write, overwrittenBy: overwrite,
            isReverted: liveValue == path.value(in: before)),
          let first = writer(of: path, in: write)?.name,
          let second = writer(of: path, in: overwrite)?.name
        else { continue }
        let old: String = path.label(with: value, in: record.resource)
        let new: String = path.label(with: liveValue, in: record.resource)
        let end: Text = new == path.label ? Text("", "") : Text(" with " + new, "，现在是 " + new)
        return Reason(
          .init(record),
          .overridden(.field(path.text), by: .program(overwrite.request?.manager ?? "")),
          Text(
            "\(record.title) got \(old) from \(first.english), but \(second.english) then overwrote it\(end.english)",
            "\(record.title) 的 \(old) 来自 \(first.chinese)，但随后被覆盖（\(second.chinese)）\(end.chinese)"),
          severity: .remark, fix: fix, evidence: [liveEvidence(of: path, in: record)])
      }
    }
    return nil
  }

  /// Returns advice for keeping the overwritten value, or nil if the later write is an ordinary
  /// next change that needs no explanation.
  private func fix(
    for path: FieldPath, of write: ObjectWrite, overwrittenBy last: ObjectWrite, isReverted: Bool
  ) -> Text? {
    // Two manifests: report only one command that defined the object twice.
    if let first = write.layers.first, let second = last.layers.first {
      let isOneCommand: Bool =
        write.request?.client == last.request?.client && write.source?.words == last.source?.words
      return isOneCommand && (first.file != second.file || first.text == second.text)
        && write.layers.count == 1
        ? Text("Both define the same object, so remove or rename one", "两处定义的是同一个对象，请删除或重命名其中一个")
        : nil
    }
    guard write.old != nil else { return nil }
    // A controller restored its own value, on behalf of an owner or an autoscaler.
    if last.isByComponent, let request = last.request {
      guard case .object(let scaler) = component(setting: path, in: last, request) else {
        return world.api.controller(of: write.new).map {
          Text("Change \($0.title) instead", "改为修改 \($0.title)")
        }
      }
      return Text(
        "Change minReplicas or maxReplicas of \(scaler) instead",
        "改为修改 \(scaler) 的 minReplicas 或 maxReplicas")
    }
    // A manifest undid an imperative change or, below, the reverse.
    if last.manifest != nil {
      return isReverted
        ? Text("Make the change in the manifest, or leave the field out of it", "在清单中修改，或从清单中去掉该字段")
        : nil
    }
    return write.manifest.flatMap(path.value) == nil
      ? nil
      : Text(
        "To keep the new value, put it in the manifest; the next apply restores the old one",
        "要保留新值，请把它写入清单，否则下次 apply 会恢复旧值")
  }

  /// Returns who set a field in a write: a component, a command or a manifest line.
  private func writer(of path: FieldPath, in write: ObjectWrite) -> Origin.Source? {
    if write.isByComponent, let request = write.request {
      let source: Origin.Source = component(setting: path, in: write, request)
      if case .component(_, let owner?) = source { return .object(owner) }
      return source
    }
    if write.manifest == nil { return write.command(showing: nil).map { .command($0) } }
    let source: Origin.Source? = manifestSource(of: path, in: write)
    if case .earlierVersion? = source { return nil }
    return source
  }
}
