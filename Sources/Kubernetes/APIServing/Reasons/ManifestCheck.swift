import ClusterAPI
import Resources
import Tree

/// Says what must change in a manifest that could not be decoded or did not pass validation.
package struct ManifestCheck {
  /// A field's path, as in API errors, with a reason that is worked out only on demand.
  package typealias Fault = (field: String, reason: () -> Reason)

  let type: any KindType
  let manifest: Value
  /// The object that the manifest would replace.
  let old: (any Record)?
  let minor: Int
  private var kind: String { type.resource.kind }
  private var root: Shape { .structure { [type] in type.structure } }

  package init(type: any KindType, manifest: Value, old: (any Record)? = nil, minor: Int) {
    (self.type, self.manifest, self.old, self.minor) = (type, manifest, old, minor)
  }

  func reasons(for status: Status) -> [Reason] {
    if let first = status.causes.first, first.field != "patch" {
      return status.causes.prefix(3).map { reason(for: $0, in: kind + " " + status.name) }
    }
    return misfits().map { $0.reason() }
  }

  /// The unknown fields, and the values of the wrong type.
  package func misfits() -> [Fault] {
    guard var body = manifest.object, !OlderVersion.isOlder(manifest) else { return [] }
    (body["apiVersion"], body["kind"]) = (nil, nil)
    return misfits(body.take("metadata") ?? .null, Metadata.shape, ["metadata"], "metadata")
      + misfits(.object(body), root, [], "")
  }

  package func reason(for cause: Status.Cause, in title: String) -> Reason {
    let (field, detail) = (cause.field, String(cause.message.split(separator: " (e.g.")[0]))
    let path: [String] = field.split(separator: ".").map { String($0.prefix { $0 != "[" }) }
    var fix = cause.reason == "FieldValueRequired" ? ("Add it", "添加该字段") : ("Correct it", "改正该字段")
    if field == "spec.template.metadata.labels", detail.hasSuffix("template `labels`") {
      let selector: String = manifest[["spec", "selector"]]?.json() ?? "{}"
      fix = (
        "Give the template the labels of spec.selector, \(selector)",
        "让模板带上 spec.selector 的标签 \(selector)"
      )
    } else if field.hasSuffix("resources.requests"), detail.contains(" limit of ") {
      fix = (
        "Lower the request or raise the limit; if the container sets no limit, it is a LimitRange's default",
        "调低 requests 或调高 limits；如果容器没有设置 limits，该值来自 LimitRange 的默认值"
      )
    } else if let old, ["immutable", "not change", "updates to"].contains(where: detail.contains) {
      let applied = try? Value(json: old.metadata.annotations[LastApplied.annotation] ?? "")
      let change: String? =
        kind == "Secret"
        ? nil
        : difference(
          (applied ?? old.tree)[path], manifest[path], field, detail.prefix { !$0.isNewline })
      return Reason(
        "The request changes an immutable part of \(field) in the existing \(title)\(change.map { ": " + $0 } ?? "")",
        "请求修改了现有 \(title) 的 \(field) 中不可变的部分\(change.map { "：" + $0 } ?? "")",
        fix: (
          "Keep the old value, or delete \(title) and create it again", "保留原值，或删除 \(title) 后重新创建"
        ), .yaml(old, shows: "name: " + old.name))
    } else if cause.reason == "FieldValueNotFound", field.contains("volumeMounts") {
      fix = ("Give the mount the name of an entry in the pod's volumes", "让挂载的名称与 volumes 中某一项一致")
    } else if detail.contains("a lowercase RFC 1123") {
      fix = ("Use only lowercase letters, digits and hyphens", "只使用小写字母、数字和连字符")
    }
    // A field's path may go on into a map, whose keys kubectl explain does not know.
    var shape: Shape? = root
    let known: [String] = path.prefix { name in
      shape = name == "metadata" ? Metadata.shape : shape?.innermostStructure?[name]?.shape
      return shape != nil
    }
    return Reason(
      "\(field) of \(title) is invalid: \(detail)", "\(title) 的 \(field) 无效：\(detail)", fix: fix,
      explain(known, ""))
  }

  /// The first value that differs, apart from the fields that the error's `rule` lists as mutable.
  private func difference(_ old: Value?, _ new: Value?, _ at: String, _ rule: Substring) -> String?
  {
    if let members = new?.object, old?.object != nil {
      return members.names.filter { !rule.contains("'\($0)'") && !rule.contains(".\($0)`") }
        .compactMap { difference(old?[$0], members[$0], at + "." + $0, rule) }.first
    } else if let list = new?.array, old?.array?.count == list.count {
      return list.indices.compactMap { difference(old?[$0], list[$0], at + "[\($0)]", rule) }.first
    }
    let texts = [old, new].map { ($0?.json() ?? "null").filter { $0 != "\"" } }
    return new == nil || texts[0] == texts[1]
      ? nil : "\(at) \(texts[0].prefix(40)) -> \(texts[1].prefix(40))"
  }

  private func misfits(_ value: Value, _ shape: Shape, _ path: [String], _ at: String) -> [Fault] {
    var fix: (String, String) = ("Write a value of that type", "改为该类型的值")
    let isEncoded: Bool = path.count == 2 && path[0] == (kind == "Secret" ? "data" : "binaryData")
    switch (shape, value) {
    case (.list(let inner), .array(let items)):
      return items.enumerated().flatMap { misfits($1, inner, path, "\(at)[\($0)]") }
    case (.map(let inner), .object(let map)):
      return map.flatMap { misfits($1, inner, path + [$0], at + "." + $0) }
    case (.structure(let make), .object(let members)):
      // A patch's directives begin with a dollar sign.
      return members.filter { !$0.key.hasPrefix("$") }.flatMap { name, member -> [Fault] in
        let field: String = at + "." + name
        return make().field(name, in: minor).map { misfits(member, $0.shape, path + [name], field) }
          ?? [(field, { unknown(name, member, among: make().fields.map(\.name), path) })]
      }
    case (_, .string(let text)) where isEncoded && Base64.decoded(text) == nil:
      fix = ("Encode it with base64 -w0, or use stringData", "用 base64 -w0 编码，或改用 stringData")
    case _ where (try? shape.check(value)) != nil: return []
    case (.string, .object) where path.last == "matchLabels":
      fix = ("Put the labels directly under selector", "把标签直接写在 selector 下")
    case (.string, .int), (.string, .decimal), (.string, .bool): fix = ("Quote it", "给它加上引号")
    case (.int32, .string), (.bool, .string): fix = ("Write it without quotes or units", "去掉引号和单位")
    case (.list, _): fix = ("Begin each item with a dash and a space", "让每一项以短横线和空格开头")
    case (_, .array): fix = ("Remove the dashes or brackets", "去掉短横线或方括号")
    case (.map, _), (.structure, _):
      fix = ("Write key: value, with the space", "写成 key: value，冒号后有空格")
    case (.quantity, _): fix = ("Use a unit as in 500m, 512Mi or 1Gi", "使用 500m、512Mi 或 1Gi 这样的单位")
    default: break
    }
    let wanted: String = isEncoded ? "base64" : shape.explainType
    let found: String = value.typeName + (kind == "Secret" ? "" : " " + value.json().prefix(40))
    let reason = Reason(
      "\(dotted(path)) must be \(wanted), but the manifest has the \(found)",
      "\(dotted(path)) 必须是 \(wanted)，但清单中是 \(found)", fix: fix, explain(path.dropLast(), ""))
    return [(at, { reason })]
  }

  private func unknown(_ name: String, _ value: Value, among names: [String], _ path: [String])
    -> Reason
  {
    let lower: String = name.lowercased()
    let typo: String? = Spelling.nearest(to: name, among: names.map { $0.lowercased() })
    let home: [String]? =
      (homes(name, value, Metadata.shape, ["metadata"]) + homes(name, value, root, []))
      .filter { $0.starts(with: path) || path.starts(with: $0) || $0.last == path.last }
      .min { abs($0.count - path.count) < abs($1.count - path.count) }
    if let home, typo.map({ Spelling.distance($0, lower) > 1 }) ?? true {
      return Reason(
        "\(dotted(path)) has no field \(name); that field belongs in \(dotted(home))",
        "\(dotted(path)) 没有字段 \(name)；该字段属于 \(dotted(home))",
        fix: ("Move it there, and check its indentation", "把它移到那里，并检查缩进"), explain(home, name))
    }
    let near: [String] = names.filter {
      $0.lowercased() == typo || $0.lowercased().hasSuffix(lower)
    }
    let list: String = (near.isEmpty ? names : near).prefix(8).joined(separator: ", ")
    return Reason(
      "\(dotted(path)) has no field \(name); its fields include \(list)",
      "\(dotted(path)) 没有字段 \(name)；它的字段包括 \(list)",
      fix: near.count == 1
        ? ("Replace \(name) with \(list)", "把 \(name) 改为 \(list)")
        : ("Replace or remove \(name)", "替换或删除 \(name)"), explain(path, near.first ?? ""))
  }

  /// The paths of the structures that have a field of this name, into which the value fits.
  private func homes(_ name: String, _ value: Value, _ shape: Shape, _ path: [String]) -> [[String]]
  {
    guard path.count < 8, path != ["status"], let owner = shape.innermostStructure else {
      return []
    }
    // The containers are meant, rather than the init or ephemeral ones.
    if path.last?.hasSuffix("Containers") == true { return [] }
    return (owner[name].flatMap { try? $0.shape.check(value) } == nil ? [] : [path])
      + owner.fields.flatMap { homes(name, value, $0.shape, path + [$0.name]) }
  }

  private func dotted(_ path: [String]) -> String { ([kind] + path).joined(separator: ".") }

  private func explain(_ path: [String], _ excerpt: String) -> Evidence {
    Evidence(
      "kubectl explain " + kind.lowercased() + dotted(path).dropFirst(kind.count), shows: excerpt)
  }
}
