import Cluster
import Kubectl
import Resources
import Snapshots
import Tree

// Tab completion for the kinds, names, labels, containers and fields of API objects. `current` is
// the unfinished word at the cursor, and a `Target` is what the earlier words select.
// `through(last:)` and `after(last:)` split a string at the last of the given characters.
extension Completer {
  func kinds() -> [Suggestion] {
    let listed: String = current.through(last: ",")
    let start: String = current.after(last: ",")
    let resources: [Resource] = world.api.types.map { $0.resource }
    guard resources.contains(where: { $0.plural.hasPrefix(start) }) else {
      return resources.flatMap { kind in
        (kind.shortNames + [kind.singular]).map { (listed + $0, kind.plural) }
      }
    }
    return resources.map { (listed + $0.plural, $0.shortNames.first ?? "") }
  }

  /// Completes `KIND/NAME`: the kinds that have objects before the slash, and the names after it.
  func objects(in namespace: String) -> [Suggestion] {
    guard current.contains("/") else {
      return world.api.types.enumerated().filter { world.api.store.tables[$0.offset].count > 0 }
        .map { ($0.element.resource.singular + "/", "") }
    }
    let word = String(current.prefix { $0 != "/" })
    guard let kind = console.snapshot.kind(word) else { return [] }
    return console.snapshot.names(of: kind, in: namespace).suggested(after: word + "/")
  }

  func records(_ target: Target) -> [any Record] {
    target.kinds.prefix(16).compactMap(console.snapshot.kind).flatMap { kind in
      world.api.store.tables[kind].sorted(
        namespace: world.api.type(kind).resource.isNamespaced ? target.namespace : nil
      ) { target.names.isEmpty || target.names.contains($0.name) }
    }
  }

  /// The label keys on objects of the target's kinds, or a key's values after `=`, `!=` or `in (`.
  func labels(of target: Target, keysOnly: Bool = false) -> [Suggestion] {
    let isKnown: Bool = target.kinds.contains { console.snapshot.kind($0) != nil }
    let kinds: [String] = isKnown ? target.kinds : ["pods", "services", "deployments"]
    let all: [StringMap] = records(Target(kinds: kinds, namespace: target.namespace))
      .prefix(5_000).map(\.metadata.labels)
    let start: String = current.through(last: ",=!( ")
    let isInSet: Bool = current.through(last: "()").hasSuffix("(")
    guard isInSet || start.hasSuffix("=") else {
      let sign: String = keysOnly || start.hasSuffix("!") ? "" : "="
      return all.flatMap(\.keys).map { $0 + sign }.suggested(after: start)
    }
    let term: String = (isInSet ? current.through(last: "(") : current).after(last: ",")
    let key = String(term.drop { $0 == " " }.prefix { !"=! ".contains($0) })
    return all.compactMap { $0[key] }.suggested(after: start)
  }

  func containers(of target: Target) -> [String] {
    records(target).prefix(50).flatMap { record -> [String] in
      var spec: Value? = record.tree["spec"]
      for key in ["jobTemplate", "template"] { spec = spec?[key]?["spec"] ?? spec }
      let lists: [[Value]] = ["containers", "initContainers"].compactMap { spec?[$0]?.array }
      return lists.joined().compactMap { $0["name"]?.string }
    }
  }

  /// The container of a named pod; the first one by default.
  func container(_ name: String?, of target: Target) -> Place? {
    guard !target.names.isEmpty, let pod = records(target).first,
      let node = pod.tree["spec"]?["nodeName"]?.string,
      let name = name ?? containers(of: target).first,
      pod.tree["status"]?["phase"]?.string == "Running"
    else { return nil }
    return .container(node: node, pod: pod.uid, name: name)
  }

  /// The paths of `kubectl explain`. One that has fields below it ends with a dot.
  func fieldPaths() -> [Suggestion] {
    let start: String = current.through(last: ".")
    let parts: [String] = start.split(separator: ".").map(String.init)
    guard !parts.isEmpty else { return kinds().map { ($0.text + ".", $0.summary) } }
    // A group may follow the kind, as in `deployments.apps.spec`.
    let length: Int =
      (1...min(parts.count, 8)).last {
        console.snapshot.kind(parts.prefix($0).joined(separator: ".")) != nil
      } ?? 1
    let name: String = parts.prefix(length).joined(separator: ".")
    guard let kind = console.snapshot.kind(name) else { return [] }
    var fields: [FieldShape] = world.api.type(kind).structure.withCommonFields.fields
    for part in parts.dropFirst(length) {
      fields = fields.first { $0.name == part }?.shape.innermostStructure?.fields ?? []
    }
    return fields.map { field in
      let hasFields: Bool = field.shape.innermostStructure?.fields.isEmpty == false
      return (start + field.name + (hasFields ? "." : ""), "")
    }
  }
}
