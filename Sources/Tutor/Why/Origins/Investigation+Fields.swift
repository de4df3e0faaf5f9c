import Cluster
import Manifest
import Messages
import Resources
import Tree

// Answers `why OBJECT FIELD` with an `Origin`, a value and the chain of sources that it came from:
// a manifest line, a command, an owner's template, a controller or a default. `writes(of:)` lists
// the object's stored versions with their requests, newest first. A write's `layers` are its
// manifest and any Kustomize overlays, each with its text at that time.
extension Investigation {
  /// Returns the origin of an object's field. `path` may be just the end of the field's path, if
  /// that is unambiguous.
  func origin(ofField path: String, in record: any Record) -> Origin? {
    let found: [FieldPath.Field] = FieldPath.matches(path, among: FieldPath.fields(of: record.tree))
    let desired: [FieldPath.Field] = found.filter { $0.path.names.first != "status" }
    let fields: [FieldPath.Field] = desired.isEmpty ? found : desired
    return fields.count == 1 ? origin(of: fields[0].path, in: record) : nil
  }

  /// Returns the origin of a field, from the newest write that stated or changed its value.
  func origin(of path: FieldPath, in record: any Record) -> Origin? {
    guard let value = path.value(in: record.tree) else { return nil }
    let label: String = path.label(with: value, in: record.resource)
    let isStatus: Bool = path.names.first == "status"
    if isStatus, let computed = computedOrigin(of: path, labeled: label, in: record) {
      return computed
    }
    if !isStatus, let (file, document) = staticManifest(of: record) {
      let isStated: Bool = path.value(in: document.value) != nil
      return isStated ? Origin(label, from: .file(file, line: document.line(of: path))) : nil
    }
    for write in writes(of: record, includingStatus: isStatus).prefix(100) {
      let stated: Value? =
        isStatus ? nil : write.manifest.flatMap { path.value(in: $0.withEncodedData) }
      let isChange: Bool = write.old.flatMap { path.value(in: $0.tree) } != value
      if let stated, isChange || path.stores(stated, as: value) {
        // The server may have added to a struct or a list.
        let shown: String = stated.isScalar ? label : path.label(with: stated, in: record.resource)
        return manifestSource(of: path, in: write).map { Origin(shown, from: $0) }
      }
      if write.request?.manager == "helm", isChange,
        let found = helmOrigin(ofField: path.text, in: record)
      {
        return found
      }
      if isChange { return origin(of: (path, value), changedBy: write) }
    }
    return nil
  }

  /// The file and line at which a write's manifest sets a field, or would set it.
  func manifestSource(of path: FieldPath, in write: ObjectWrite) -> Origin.Source? {
    guard let layer = write.layers.layer(setting: path) else { return nil }
    guard let file = sourceFile(of: layer, in: write) else {
      return write.command(showing: nil).map { .command($0) }
    }
    let text: String = file.text ?? layer.text
    let line: Int? = line(of: path, in: layer, text: text)
    if line != nil || text == layer.text { return .file(file.name, line: line) }
    // The file no longer has the applied value. If that edit is still unapplied, cite its line.
    guard layer.role == .definition, let document = manifests.document(like: layer.tree, in: text),
      let live = record(of: .init(write.new)),
      writes(of: live).first(where: { $0.manifest != nil })?.layers.first?.text != text
    else { return .earlierVersion(of: file.name, pendingLine: nil) }
    let parts: [FieldPath.Field] = FieldPath.fields(
      of: path.value(in: document.value) ?? .null, at: path)
    let changed: FieldPath? = parts.first {
      $0.value.isScalar && $0.path.value(in: layer.tree) != $0.value
    }?.path
    return .earlierVersion(of: file.name, pendingLine: document.line(of: changed ?? path))
  }

  /// Returns the origin of a field that the write changed but its manifest, if any, does not state.
  private func origin(of field: FieldPath.Field, changedBy write: ObjectWrite) -> Origin? {
    guard let request = write.request else { return nil }
    let label: String = field.path.label(with: field.value, in: write.new.resource)
    if write.isByComponent, write.old == nil, let found = inheritedOrigin(of: field, in: write) {
      return found
    }
    if write.manifest != nil || !isSent(field.path, in: write) {
      return serverOrigin(of: field, in: write)
    }
    if write.isByComponent {
      return Origin(label, from: component(setting: field.path, in: write, request))
    }
    if field.path.names.first == "data",
      let file = dataFiles(of: write).first(where: { $0.key == field.path.names.last })?.file
    {
      return Origin(
        label,
        from: hasChanged(file, since: field.value, in: write.new)
          ? .earlierVersion(of: file.name, pendingLine: nil) : .file(file.name, line: nil))
    }
    return write.command(showing: field.value).map { Origin(label, from: .command($0)) }
  }

  /// True if the request contained the field, and false if the API server filled it in.
  private func isSent(_ path: FieldPath, in write: ObjectWrite) -> Bool {
    guard let body = write.body?.withEncodedData, write.request?.subresource == "" else {
      return true
    }
    guard let operations = body.array else { return path.value(in: body) != nil }
    // The body is a JSON patch, so look for the field's name in its paths and values.
    let pointers: [String] = operations.compactMap { $0["path"]?.string }
    let names: [String] =
      FieldPath.fields(of: body).compactMap(\.path.names.last)
      + pointers.flatMap { $0.split(separator: "/").map { String($0.replacing("~1", with: "/")) } }
    return path.names.last.map(names.contains) ?? false
  }

  /// Returns the source of a field that a component wrote. For `spec.replicas`, that is the
  /// HorizontalPodAutoscaler if one targets the object.
  func component(setting path: FieldPath, in write: ObjectWrite, _ request: Request)
    -> Origin.Source
  {
    let record: any Record = write.new
    guard request.client == .controllerManager else {
      return .component(request.client.name, for: nil)
    }
    let scaler: (any Record)? = world.api.store.tables[Catalog.autoscalers].sorted(
      namespace: record.namespace
    ).first {
      let target: Value? = $0.tree[["spec", "scaleTargetRef"]]
      return target?["name"]?.string == record.name
        && target?["kind"]?.string == record.resource.kind
    }
    if let scaler, path.names == ["spec", "replicas"] { return .object(scaler.title) }
    return .component(request.client.name, for: world.api.controller(of: record)?.title)
  }

  // MARK: Templates

  /// Returns the object whose template produced `record`, and the path of that template.
  func template(of record: any Record) -> (owner: any Record, path: FieldPath)? {
    if record is Object<PersistentVolumeClaim> {
      let stem: Substring = record.name[..<(record.name.lastIndex(of: "-") ?? record.name.endIndex)]
      let list = FieldPath(["spec", "volumeClaimTemplates"])
      for set in all(StatefulSet.self, in: record.namespace) {
        let field: FieldPath.Field? = FieldPath.fields(
          of: list.value(in: set.tree) ?? .null, at: list
        ).first {
          $0.value[["metadata", "name"]]?.string.map { $0 + "-" + set.name == stem } ?? false
        }
        if let field { return (set, field.path) }
      }
    }
    guard let owner = world.api.controller(of: record) else { return nil }
    return switch (record.resource.kind, owner.resource.kind) {
    case ("Pod", let kind) where kind != "Pod": (owner, FieldPath(["spec", "template"]))
    case ("ReplicaSet", "Deployment"): (owner, FieldPath())
    case ("Job", "CronJob"): (owner, FieldPath(["spec", "jobTemplate"]))
    default: nil
    }
  }

  /// Traces a field of an object that a controller created back to its owner's template.
  private func inheritedOrigin(of field: FieldPath.Field, in write: ObjectWrite) -> Origin? {
    guard let (owner, start) = template(of: write.new),
      let sent = write.body.flatMap(field.path.value)
    else { return nil }
    let path: FieldPath = start + field.path
    // The owner's template may have changed since it produced this object.
    let ownerAtCreation: (any Record)? = writes(of: owner).first { $0.revision < write.revision }?
      .new
    let earlierOwner: any Record = ownerAtCreation ?? owner
    let isUnchanged: Bool = path.value(in: owner.tree) == path.value(in: earlierOwner.tree)
    let version: any Record = isUnchanged ? owner : earlierOwner
    guard let value = path.value(in: version.tree), value == sent || !value.isScalar else {
      return nil
    }
    let earlier: Origin? = origin(of: path.nearest(in: version.tree).path, in: version)
    // Do not mention an intermediate owner, such as a ReplicaSet, or one that only had a default.
    if let earlier, owner.metadata.controller != nil || earlier.sources == [Self.serverDefault] {
      return earlier
    }
    return Origin(
      earlier?.value ?? path.label(with: value, in: owner.resource), from: .object(owner.title)
    ).from(earlier)
  }

  /// The file on its node that defines a static pod.
  func staticManifest(of record: any Record) -> (path: String, document: ManifestDocument)? {
    guard let pod = record as? Object<Pod>, let (path, text) = world.manifest(ofStaticPod: pod)
    else { return nil }
    return manifests.documents(in: text).first.map { (pod.spec.nodeName + ":" + path, $0) }
  }

  // MARK: Defaults and admission

  private static let serverDefault: Origin.Source = .default(of: Component.apiServer.name)

  /// Returns the origin of a field that the request did not contain: a default, an admission plugin
  /// or a value that the API server assigns.
  private func serverOrigin(of field: FieldPath.Field, in write: ObjectWrite) -> Origin? {
    let record: any Record = write.new
    let names: [String] = field.path.names
    let label: String = field.path.label(with: field.value, in: record.resource)
    let isNewPod: Bool = write.old == nil && record is Object<Pod>
    // An unset resource request defaults to the limit, before any admission plugin runs.
    let limit = FieldPath(
      steps: field.path.steps.map { $0 == .member("requests") ? .member("limits") : $0 })
    if isNewPod, limit != field.path, isSent(limit, in: write) {
      return Origin(label, from: .object(limit.label)).from(origin(of: limit, in: record))
    }
    if write.old == nil, let (plugin, object) = world.api.plugin(setting: field, of: record) {
      let setting: Origin? = object.flatMap { object in
        object.field.flatMap { origin(ofField: $0, in: object.record) }
      }
      return Origin(label, from: .admission(plugin: plugin, object: object?.record.title)).from(
        setting?.file == nil ? nil : setting)
    }
    if names == ["metadata", "namespace"] || names.starts(with: ["metadata", "annotations"]) {
      return write.command(showing: field.value).map { Origin(label, from: .command($0)) }
    }
    // Controllers and users add finalizers, too.
    if names.starts(with: ["metadata", "finalizers"]) { return nil }
    let isAssigned: Bool =
      names.first == "metadata" || ["clusterIP", "clusterIPs", "nodePort"].contains(names.last)
    if isAssigned { return Origin(label, from: .component(Component.apiServer.name, for: nil)) }
    let defaulted = Origin(label, from: Self.serverDefault)
    guard write.manifest != nil, let old = write.old,
      let earlier = writes(of: old).lazy.compactMap(\.manifest).first,
      field.path.value(in: earlier) != nil
    else { return defaulted }
    return defaulted.explained(
      by: Text(
        "the previous manifest set the field and the new one omits it, so applying it removed the field",
        "上一份清单设置了该字段，新清单没有，因此应用时删除了该字段"))
  }
}
