import Messages
import Resources
import Store

/// Why a lookup found no match: the required value, the nearest candidate, and the field that
/// differs.
public struct Mismatch: Hashable, Sendable {
  public let field: Text
  public let wanted: String
  /// The title of the nearest candidate, such as `Pod web-1`.
  public let nearest: String
  /// Nil if the candidate lacks the field.
  public let found: String?

  public init(_ field: Text, wanted: String, nearest: String, found: String?) {
    self.field = field
    self.wanted = wanted
    self.nearest = nearest
    self.found = found
  }

  /// For a field of the API, whose name is not translated.
  public init(_ field: String, wanted: String, nearest: String, found: String?) {
    self.init(Text(field, field), wanted: wanted, nearest: nearest, found: found)
  }

  /// `Service web needs label app=web, but Pod web-1 has app=wbe`.
  public func sentence(for asker: String) -> Text {
    let lack = Text("no such " + field.english, "没有该项")
    return Text(
      "\(asker) needs \(field.english) \(wanted), but \(nearest) has \(found ?? lack.english)",
      "\(asker) 要求的\(field.chinese.first?.isASCII == true ? " " : "")\(field.chinese)\(field.chinese.last?.isASCII == true ? " " : "")是 \(wanted)，但 \(nearest) "
        + (found.map { "的是 " + $0 } ?? lack.chinese))
  }

  /// Finds the object that comes closest to matching a selector, and its first unmet requirement.
  /// Nil if any object matches, or if there are no objects.
  public static func labels(_ selector: Selector, among records: [any Record])
    -> (record: any Record, mismatch: Mismatch)?
  {
    var best: (record: any Record, mismatch: Mismatch, distance: Int)?
    for record in records {
      let labels: StringMap = record.metadata.labels
      let misses = selector.requirements.filter { !$0.matches(labels) }.map { miss(of: $0, labels) }
      guard let first = misses.first else { return nil }
      let distance: Int = misses.reduce(0) { $0 + $1.distance }
      guard distance < best?.distance ?? .max else { continue }
      let mismatch = Mismatch(
        Text("label", "标签"), wanted: first.wanted, nearest: record.title, found: first.found)
      best = (record, mismatch, distance)
    }
    return best.map { ($0.record, $0.mismatch) }
  }

  /// Finds the label that an unmet requirement probably meant: one with the same key, the same
  /// value or a similar key. The distance is 200 without such a label, and otherwise about 100 plus
  /// the edit distance between the values.
  private static func miss(of requirement: LabelRequirement, _ labels: StringMap)
    -> (wanted: String, found: String?, distance: Int)
  {
    let values: [String] = requirement.values
    let key: String? =
      labels[requirement.key] != nil
      ? requirement.key
      : labels.first { values.contains($0.value) }?.key
        ?? Spelling.nearest(to: requirement.key, among: labels.map(\.key))
    guard let key, let value = labels[key] else { return (requirement.text, nil, 200) }
    let distance: Int = values.prefix(4).map { Spelling.distance($0, value) }.min() ?? 0
    return (requirement.text, key + "=" + value, 100 + distance + (key == requirement.key ? 0 : 1))
  }
}

extension Reason {
  /// The reason for a reference to an object that does not exist. It suggests an object with the
  /// same name in another namespace, or one with a similar name.
  ///
  /// - Parameters:
  ///   - asker: the title of the object or program that has the reference.
  ///   - field: the path of the reference, or nil if it is not in an object.
  ///   - meant: the name to suggest, if the caller knows one.
  public static func missing(
    _ resource: Resource, _ key: ObjectKey, among table: Table, for asker: String,
    _ subject: Subject, field: String?, verb: Text = Text("refers to", "引用了"), meant: String? = nil
  ) -> Reason {
    let local: [String] = table.sorted(namespace: key.namespace).map(\.name)
    let elsewhere: String? = table.sorted { $0.name == key.name }.first?.namespace
    let similar: String? =
      meant ?? Spelling.nearest(to: key.name, among: local)
      ?? local.first { $0.hasPrefix(key.name) || $0.hasSuffix(key.name) || key.name.hasPrefix($0) }
    var listing = Evidence.kubectl(
      "get " + resource.cliName, in: key.namespace, shows: similar ?? "")
    // Cite the name's absence only if it is unlikely to occur elsewhere in the output, such as in
    // another column or in the message for an empty list.
    if similar == nil, key.name.count > 4,
      !(local + [key.namespace]).contains(where: { $0.contains(key.name) })
    {
      listing = listing.lacking(key.name)
    }
    var end = Text("which does not exist", "但它不存在")
    if let elsewhere {
      end = Text(
        "which exists in namespace \(elsewhere), but not in \(key.namespace)",
        "但它位于命名空间 \(elsewhere)，而不在 \(key.namespace) 中")
      listing = Evidence("kubectl get \(resource.cliName) -A", shows: elsewhere)
    } else if let similar {
      end = Text(
        "which does not exist; the nearest name is \(similar)", "但它不存在；最接近的名称是 \(similar)")
    } else if !key.namespace.isEmpty {
      end = Text(
        "which does not exist in namespace \(key.namespace)", "但命名空间 \(key.namespace) 中没有它")
    } else if (1...3).contains(local.count) {
      end = Text(
        "which does not exist; this cluster has \(local.joined(separator: ", "))",
        "但它不存在；集群中现有 \(local.joined(separator: "、"))")
    }
    let name: String = resource.kind + " " + key.name
    return Reason(
      subject,
      .missing(.object(kind: resource.kind, name: key.name), namedBy: field.map(Setting.field)),
      Text(
        "\(asker) \(verb.english) \(name), \(end.english)",
        "\(asker) \(verb.chinese) \(name)，\(end.chinese)"),
      fix: Text(
        "Create \(name), or correct \(field ?? "the name")",
        "创建 \(name)，或改正" + (field.map { " " + $0 } ?? "名称")),
      evidence: [listing])
  }
}
