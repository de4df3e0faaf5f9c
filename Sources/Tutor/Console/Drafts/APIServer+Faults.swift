import APIServing
import ClusterAPI
import Messages
import Resources
import Tree

// Checks a manifest while it is open in an editor, for `DraftCheck`. A `ManifestCheck.Fault` is a
// field's path and a closure that builds its explanation.
extension APIServer {
  /// The decoding and validation errors that a manifest would get, without sending a request.
  /// - Parameter isPatch: true if the manifest may omit required fields.
  func faults(in manifest: Value, isPatch: Bool) -> [ManifestCheck.Fault] {
    let kind = manifest["kind"]?.string ?? ""
    let version = manifest["apiVersion"]?.string ?? ""
    // Finds the known kind with the nearest spelling.
    let scored = types.map { ($0, Spelling.distance($0.resource.kind, String(kind.prefix(80)))) }
    guard let (type, distance) = scored.min(by: { $0.1 < $1.1 }), distance < 3 else {
      return kind.isEmpty && !version.isEmpty && manifest["metadata"] != nil
        ? [missing("kind")] : []
    }
    let expectedKind: String = type.resource.kind
    let expectedVersion: String = type.resource.apiVersion
    guard kind == expectedKind, version == expectedVersion else {
      // Another API group may well have a kind with a built-in name.
      let isForeign: Bool = version.contains(".") && !version.hasPrefix(type.resource.group + "/")
      if isForeign || OlderVersion.isOlder(manifest) || manifest["metadata"] == nil { return [] }
      let correction: String = "apiVersion: \(expectedVersion), kind: \(expectedKind)"
      let field: String = kind == expectedKind ? "apiVersion" : "kind"
      let reason = Reason(
        .command, .invalid(.field(field)),
        Text("This cluster has no such kind in this apiVersion", "本集群的这个 apiVersion 中没有该类型"),
        fix: Text("Write " + correction, "改为 " + correction))
      if version.isEmpty { return [missing("apiVersion")] }
      return [(field, { reason })]
    }
    // Check the schema first. Only a complete manifest that decodes can go on to validation.
    let check = ManifestCheck(type: type, manifest: manifest, minor: release.minor)
    let misfits: [ManifestCheck.Fault] = check.schemaFaults()
    let unmatched: [ManifestCheck.Fault] = unmatchedSelector(in: manifest, isPatch: isPatch)
    guard misfits.isEmpty, !isPatch, var record = try? type.decode(manifest) else {
      return misfits + unmatched
    }
    var metadata = record.metadata
    var errors = newErrors()
    if (metadata.name + metadata.generateName).isEmpty {
      return [missing("metadata.name")] + unmatched
    }
    // The server fills these in.
    if metadata.name.isEmpty { metadata.name = "generated" }
    if metadata.uid.isEmpty { metadata.uid = "0" }
    record = type.preparedForCreate(type.withDefaults(record.replacingMetadata(metadata)))
    MetadataRules.validate(record.metadata, type.resource, type.nameRule, &errors)
    type.validate(record, &errors)
    let causes: [Status.Cause] = Status.invalid(type.resource, metadata.name, errors).causes
      .filter { unmatched.isEmpty || $0.fact != .selectorMismatch }
    let invalid: [ManifestCheck.Fault] = causes.map { cause in
      let explained: ManifestCheck.Fault = (cause.field, { check.reason(for: cause, in: kind) })
      return cause.fact == .absent ? missing(cause.field) : explained
    }
    return invalid + unmatched
  }

  /// Reports the selector's labels that the pod template lacks. It needs no successful decoding.
  private func unmatchedSelector(in manifest: Value, isPatch: Bool) -> [ManifestCheck.Fault] {
    guard let selector = manifest[["spec", "selector", "matchLabels"]]?.object,
      let labels = manifest[["spec", "template", "metadata", "labels"]]?.object
    else { return [] }
    return selector.names.compactMap { (key: String) -> ManifestCheck.Fault? in
      let found: String? = labels[key]?.string
      // A patch may omit a label, and a label that is not a string is reported separately.
      guard let expected = selector[key]?.string, expected != found,
        found != nil || !isPatch && labels[key] == nil
      else { return nil }
      let field: String = "spec.selector.matchLabels." + key
      let actual: Text =
        found.map { Text("\(key): \($0)", "的标签是 \(key): \($0)") }
        ?? Text("no label \(key)", "没有 \(key) 标签")
      let reason = Reason(
        .command, .invalid(.field(field)),
        Text(
          "The selector asks for \(key): \(expected), but the template has \(actual.english)",
          "选择器要求 \(key): \(expected)，但模板\(actual.chinese)"),
        fix: Text(
          "Use the same label here and in spec.template.metadata.labels",
          "让这里与 spec.template.metadata.labels 一致"))
      return (field, { reason })
    }
  }

  private func missing(_ field: String) -> ManifestCheck.Fault {
    (
      field,
      {
        Reason(
          .command, .missing(.field(field)), Text("\(field) is required", "缺少必填字段 \(field)"),
          fix: Text("Add it", "添加该字段"))
      }
    )
  }
}
