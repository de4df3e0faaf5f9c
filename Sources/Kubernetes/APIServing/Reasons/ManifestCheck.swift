import ClusterAPI
import Messages
import Resources
import Tree

/// Explains, for `why`, what must change in a manifest that failed decoding or validation.
package struct ManifestCheck {
  /// A field's path, as in API errors, and a closure that builds its reason on demand.
  package typealias Fault = (field: String, reason: () -> Reason)

  let type: any KindType
  let manifest: Value
  /// The object that the manifest would replace.
  let old: (any Record)?
  /// The minor version of the API server's release.
  let minor: Int
  private var kind: String { type.resource.kind }
  private var root: Shape { .structure { [type] in type.structure } }

  package init(type: any KindType, manifest: Value, old: (any Record)? = nil, minor: Int) {
    self.type = type
    self.manifest = manifest
    self.old = old
    self.minor = minor
  }

  func reasons(for status: Status) -> [Reason] {
    if let first = status.causes.first, first.field != "patch" {
      return status.causes.prefix(3).map { reason(for: $0, in: kind + " " + status.name) }
    }
    return schemaFaults().map { $0.reason() }
  }

  /// The unknown fields, and the values of the wrong type.
  package func schemaFaults() -> [Fault] {
    guard var body = manifest.object, !OlderVersion.isOlder(manifest) else { return [] }
    body["apiVersion"] = nil
    body["kind"] = nil
    return schemaFaults(body.take("metadata") ?? .null, Metadata.shape, ["metadata"], "metadata")
      + schemaFaults(.object(body), root, [], "")
  }

  /// The remark for an unknown field in a request that succeeded without it.
  package static func dropped(_ fault: Fault, from subject: Reason.Subject) -> Reason {
    let reason: Reason = fault.reason()
    return Reason(
      subject, .stale(.field(fault.field)),
      Text(
        "The API server dropped a field: " + reason.sentence.english,
        "API 服务器丢弃了一个字段：" + reason.sentence.chinese), severity: .remark, fix: reason.fix,
      evidence: reason.evidence)
  }

  /// The reason for a conflict if the manifest was exported before the object last changed.
  func outdatedCopy(of old: any Record) -> Reason? {
    let stale: String? = ["resourceVersion", "uid"].first { name in
      manifest[["metadata", name]].map { $0 != old.tree[["metadata", name]] } ?? false
    }
    guard let stale else { return nil }
    return Reason(
      .command, .stale(.field("metadata." + stale)),
      Text(
        "The manifest has the metadata.\(stale) of an earlier version of \(old.title), so the server refuses to overwrite newer changes",
        "清单中的 metadata.\(stale) 属于 \(old.title) 的旧版本，API 服务器因此拒绝覆盖之后的修改"),
      fix: Text(
        "Remove resourceVersion and uid from it, or export the object again",
        "从清单中删除 resourceVersion 和 uid，或重新导出该对象"), evidence: [.yaml(old, shows: stale + ":")])
  }

  /// Explains one validation error of the object that `title` names.
  package func reason(for cause: Status.Cause, in title: String) -> Reason {
    let field: String = cause.field
    let detail = String(cause.message.split(separator: " (e.g.")[0])
    let path: [String] = field.split(separator: ".").map { String($0.prefix { $0 != "[" }) }
    let value: String? = FieldPath.matches(field, among: FieldPath.fields(of: manifest)).first?
      .value.string
    var rule: Reason.Rule = .invalid(.field(field))
    var fix = Text("Correct it", "改正该字段")
    switch cause.fact {
    case .selectorMismatch?:
      let selector: String = manifest[["spec", "selector"]]?.json() ?? "{}"
      rule = .mismatch(.selector(field), wanted: manifest[path]?.json() ?? "{}", found: selector)
      fix = Text(
        "Give the template the labels of spec.selector, \(selector)",
        "让模板带上 spec.selector 的标签 \(selector)")
    case .requestAboveLimit(let resource)?:
      rule = .invalid(.field(field + "." + resource))
      fix = Text(
        "Lower the request or raise the limit; if the container sets no limit, it is a LimitRange's default",
        "调低 requests 或调高 limits；如果容器没有设置 limits，该值来自 LimitRange 的默认值")
    case .shrinksVolume?:
      fix = Text(
        "A volume cannot shrink, so keep its size, or copy the data to a smaller claim",
        "卷不能缩容，请保留原来的大小，或把数据复制到更小的 PVC")
    case .immutable(let mutable)?:
      if let old { return reason(changing: field, path, except: mutable, of: old) }
    case _ where cause.reason == "FieldValueRequired":
      rule = .missing(.field(field))
      fix = Text("Add it", "添加该字段")
    case _ where cause.reason == "FieldValueDuplicate":
      fix = Text("Change or remove one of the two entries", "修改或删除重复的其中一项")
    case _ where cause.reason == "FieldValueNotSupported":
      fix = Text("Set it to one of the supported values", "把它设为支持的值之一")
    case _ where cause.reason == "FieldValueNotFound" && path.contains("volumeMounts"):
      fix = Text(
        "Give the mount the name of an entry in the pod's volumes", "让挂载的名称与 volumes 中某一项一致")
    case _ where cause.reason == "FieldValueTooLong" && field == "metadata.annotations":
      fix = Text(
        "kubectl apply copies the whole manifest into an annotation, so use --server-side or kubectl create",
        "kubectl apply 会把整个清单存入注解，请改用 --server-side 或 kubectl create")
    case _ where path.last == "name" && !path.contains("env"):
      if value?.contains(where: { !$0.isLowercase && !$0.isNumber && $0 != "-" }) == true {
        fix = Text("Use only lowercase letters, digits and hyphens", "只使用小写字母、数字和连字符")
      }
    default: break
    }
    // Cut the path at a map's key, which kubectl explain does not accept.
    var shape: Shape? = root
    let known: [String] = path.prefix { name in
      shape = name == "metadata" ? Metadata.shape : shape?.innermostStructure?[name]?.shape
      return shape != nil
    }
    return Reason(
      .command, rule,
      Text("\(field) of \(title) is invalid: \(detail)", "\(title) 的 \(field) 无效：\(detail)"),
      fix: fix, evidence: [explain(known, "")])
  }

  private func reason(
    changing field: String, _ path: [String], except mutable: [String], of old: any Record
  ) -> Reason {
    let applied = try? Value(json: old.metadata.annotations[LastApplied.annotation] ?? "")
    let change: (field: String, values: String)? = difference(
      (applied ?? old.tree)[path], manifest[path], field, mutable)
    let shown: String? = kind == "Secret" ? nil : change.map { $0.field + " " + $0.values }
    return Reason(
      .command, .denied(.field(change?.field ?? field)),
      Text(
        "The request changes an immutable part of \(field) in the existing \(old.title)\(shown.map { ": " + $0 } ?? "")",
        "请求修改了现有 \(old.title) 的 \(field) 中不可变的部分\(shown.map { "：" + $0 } ?? "")"),
      fix: Text(
        "Keep the old value, or delete \(old.title) and create it again",
        "保留原值，或删除 \(old.title) 后重新创建"),
      evidence: [.yaml(old, shows: old.tree[path] == nil ? "" : (path.last ?? "") + ":")])
  }

  /// The first field that differs, skipping the `mutable` members, with its values as `old -> new`.
  private func difference(
    _ old: Value?, _ new: Value?, _ fieldPath: String, _ mutable: [String]
  ) -> (field: String, values: String)? {
    if let members = new?.object, old?.object != nil {
      return members.names.filter { !mutable.contains($0) && !$0.hasPrefix("$") }
        .compactMap { difference(old?[$0], members[$0], fieldPath + "." + $0, mutable) }.first
    } else if let list = new?.array, old?.array?.count == list.count {
      return list.indices.compactMap {
        difference(old?[$0], list[$0], fieldPath + "[\($0)]", mutable)
      }.first
    }
    let texts: [String] = [old, new].map { ($0?.json() ?? "null").filter { $0 != "\"" } }
    return new == nil || texts[0] == texts[1]
      ? nil : (fieldPath, "\(texts[0].prefix(40)) -> \(texts[1].prefix(40))")
  }

  /// Checks a value against its shape. `path` holds the member names only, and `fieldPath` also has
  /// the list indexes.
  private func schemaFaults(_ value: Value, _ shape: Shape, _ path: [String], _ fieldPath: String)
    -> [Fault]
  {
    var fix = Text("Write a value of that type", "改为该类型的值")
    let isEncoded: Bool = path.count == 2 && path[0] == (kind == "Secret" ? "data" : "binaryData")
    switch (shape, value) {
    case (.list(let inner), .array(let items)):
      return items.enumerated().flatMap { schemaFaults($1, inner, path, "\(fieldPath)[\($0)]") }
    case (.map(let inner), .object(let map)):
      return map.flatMap { schemaFaults($1, inner, path + [$0], fieldPath + "." + $0) }
    case (.structure(let make), .object(let members)):
      // A patch's directives begin with a dollar sign.
      return members.filter { !$0.key.hasPrefix("$") }.flatMap { name, member -> [Fault] in
        let field: String = fieldPath.isEmpty ? name : fieldPath + "." + name
        if let declared = make().field(name, in: minor) {
          return schemaFaults(member, declared.shape, path + [name], field)
        }
        let reason = { unknown(name, member, among: make().fields.map(\.name), path, at: field) }
        return [(field, reason)]
      }
    case (_, .string(let text)) where isEncoded && Base64.decoded(text) == nil:
      fix = Text("Encode it with base64 -w0, or use stringData", "用 base64 -w0 编码，或改用 stringData")
    case _ where (try? shape.check(value)) != nil: return []
    case (.string, .object) where path.last == "matchLabels":
      fix = Text("Put the labels directly under selector", "把标签直接写在 selector 下")
    case (.string, .int), (.string, .decimal), (.string, .bool): fix = Text("Quote it", "给它加上引号")
    case (.int32, .string), (.bool, .string):
      fix = Text("Write it without quotes or units", "去掉引号和单位")
    case (.list, _): fix = Text("Begin each item with a dash and a space", "让每一项以短横线和空格开头")
    case (_, .array): fix = Text("Remove the dashes or brackets", "去掉短横线或方括号")
    case (.map, _), (.structure, _):
      fix = Text("Write key: value, with the space", "写成 key: value，冒号后有空格")
    case (.quantity, _):
      fix = Text("Use a unit as in 500m, 512Mi or 1Gi", "使用 500m、512Mi 或 1Gi 这样的单位")
    default: break
    }
    let wanted: String = isEncoded ? "base64" : shape.explainType
    let found: String = value.typeName + (kind == "Secret" ? "" : " " + value.json().prefix(40))
    let reason = Reason(
      .command, .invalid(.field(fieldPath)),
      Text(
        "\(dotted(path)) must be \(wanted), but the manifest has the \(found)",
        "\(dotted(path)) 必须是 \(wanted)，但清单中是 \(found)"), fix: fix,
      evidence: [explain(path.dropLast(), "")])
    return [(fieldPath, { reason })]
  }

  /// Explains an unknown field as a misplaced field or as a misspelling of one of `names`.
  private func unknown(
    _ name: String, _ value: Value, among names: [String], _ path: [String], at field: String
  ) -> Reason {
    let lower: String = name.lowercased()
    let typo: String? = Spelling.nearest(to: name, among: names.map { $0.lowercased() })
    let parentPath: [String]? =
      (parentPaths(name, value, Metadata.shape, ["metadata"]) + parentPaths(name, value, root, []))
      .filter { $0.starts(with: path) || path.starts(with: $0) || $0.last == path.last }
      .min { abs($0.count - path.count) < abs($1.count - path.count) }
    if let parentPath, typo.map({ Spelling.distance($0, lower) > 1 }) ?? true {
      return Reason(
        .command, .invalid(.field(field)),
        Text(
          "\(dotted(path)) has no field \(name); that field belongs in \(dotted(parentPath))",
          "\(dotted(path)) 没有字段 \(name)；该字段属于 \(dotted(parentPath))"),
        fix: Text("Move it there, and check its indentation", "把它移到那里，并检查缩进"),
        evidence: [explain(parentPath, name)])
    }
    let similar: [String] = names.filter {
      $0.lowercased() == typo || $0.lowercased().hasSuffix(lower)
    }
    let list: String = (similar.isEmpty ? names : similar).prefix(8).joined(separator: ", ")
    return Reason(
      .command, .invalid(.field(field)),
      Text(
        "\(dotted(path)) has no field \(name); its fields include \(list)",
        "\(dotted(path)) 没有字段 \(name)；它的字段包括 \(list)"),
      fix: similar.count == 1
        ? Text("Replace \(name) with \(list)", "把 \(name) 改为 \(list)")
        : Text("Replace or remove \(name)", "替换或删除 \(name)"),
      evidence: [explain(path, similar.first ?? "")])
  }

  /// The paths of the structures that have a field of this name, into which the value fits.
  private func parentPaths(_ name: String, _ value: Value, _ shape: Shape, _ path: [String])
    -> [[String]]
  {
    guard path.count < 8, path != ["status"], let owner = shape.innermostStructure else {
      return []
    }
    // Suggest `containers` rather than `initContainers` or `ephemeralContainers`.
    if path.last?.hasSuffix("Containers") == true { return [] }
    return (owner[name].flatMap { try? $0.shape.check(value) } == nil ? [] : [path])
      + owner.fields.flatMap { parentPaths(name, value, $0.shape, path + [$0.name]) }
  }

  private func dotted(_ path: [String]) -> String { ([kind] + path).joined(separator: ".") }

  private func explain(_ path: [String], _ excerpt: String) -> Evidence {
    Evidence(
      "kubectl explain " + kind.lowercased() + dotted(path).dropFirst(kind.count), shows: excerpt)
  }
}
