import Cluster
import Tree

/// Implements `configMapGenerator` and `secretGenerator`.
struct KustomizeGenerator {
  let loader: KustomizeLoader
  /// The file's `generatorOptions`, which each generator's `options` can override.
  let options: Value?

  /// Adds the object, or with `behavior` merges it into or replaces the one that a base generated.
  func add(
    _ kind: String, _ entry: Value, to objects: inout [KustomizedObject],
    _ kubectl: inout KubectlSession
  ) throws(Halt) {
    let new = try object(kind, entry, &kubectl)
    let index = objects.firstIndex {
      $0.kind == kind && $0.isNamed(new.name)
        && (new.namespace.isEmpty || $0.namespace == new.namespace)
    }
    let errorPrefix =
      "merging from generator &{0xc000000000 <nil>}: id resid.ResId{Gvk:resid.Gvk{Group:\"\", Version:\"v1\", Kind:\"\(kind)\", isClusterScoped:false}, Name:\(goQuoted(new.name)), Namespace:\(goQuoted(new.namespace))}"
    let behavior = entry.text("behavior")
    guard ["merge", "replace"].contains(behavior) else {
      if index != nil { throw .failure(errorPrefix + " exists; behavior must be merge or replace") }
      return objects.append(new)
    }
    guard let index else {
      throw .failure(errorPrefix + " does not exist; cannot merge or replace")
    }
    var change = new.tree
    change.set("metadata", "name", to: nil)
    if behavior == "replace" {
      for field in ["data", "binaryData"] { objects[index].tree[field] = nil }
    }
    objects[index].tree = MergePatch.applied(change, to: objects[index].tree)
    if !new.wantsHash { objects[index].wantsHash = false }
  }

  /// The keys and contents of an entry's sources.
  private func pairs(_ entry: Value, _ system: inout System) throws(Halt) -> [(
    key: String, text: String
  )] {
    var pairs: [(key: String, text: String)] = []
    let envs = entry.texts("envs") + (entry.has("env") ? [entry.text("env")] : [])
    for file in envs {
      let context = "loading KV pairs: env source files: [\(envs.joined(separator: " "))]: "
      let text = try loader.text(of: file, context: context, &system)
      let read = EnvironmentFile(text)
      if let line = read.invalidLine {
        throw .failure(context + "line \(line.bytes) has invalid utf8 bytes : \(line.text)")
      }
      pairs += read.entries.map { ($0.key, $0.value ?? "") }
    }
    for literal in entry.texts("literals") {
      guard let equals = literal.firstIndex(of: "="), equals != literal.startIndex else {
        throw .failure(
          "loading KV pairs: literal sources [\(entry.texts("literals").joined(separator: " "))]: invalid literal source \(literal), expected key=value"
        )
      }
      var value = literal[literal.index(after: equals)...]
      if value.count > 1, value.first == value.last, ["\"", "'"].contains(value.first) {
        value = value.dropFirst().dropLast()
      }
      pairs.append((String(literal[..<equals]), String(value)))
    }
    for file in entry.texts("files") {
      let parts = file.split(separator: "=", maxSplits: 1).map(String.init)
      let path = parts.last ?? ""
      let key = parts.count > 1 ? parts[0] : path.split(separator: "/").last.map(String.init) ?? ""
      let context =
        "loading KV pairs: file sources: [\(entry.texts("files").joined(separator: " "))]: "
      pairs.append((key, try loader.text(of: path, context: context, &system)))
    }
    return pairs
  }

  private func object(
    _ kind: String, _ entry: Value, _ kubectl: inout KubectlSession
  ) throws(Halt) -> KustomizedObject {
    let name = entry["name"]?.string ?? ""
    let pairs = try pairs(entry, &kubectl.system)
    var keys: Set<String> = []
    if let repeated = pairs.first(where: { !keys.insert($0.key).inserted }) {
      throw .failure("configmap \(name) illegally repeats the key `\(repeated.key)`")
    }
    var metadata: Value = ["name": .string(name)]
    for part in ["labels", "annotations"] {
      var all = options?[part]?.object ?? Fields()
      for (key, value) in entry["options"]?[part]?.object ?? Fields() { all[key] = value }
      if !all.isEmpty { metadata[part] = .object(all) }
    }
    if let namespace = entry["namespace"] { metadata["namespace"] = namespace }
    var tree: Value = ["apiVersion": "v1", "kind": .string(kind), "metadata": metadata]
    if kind == "Secret" { tree["data"] = .secret(pairs) } else { tree.setConfigMapData(pairs) }
    if kind == "Secret" { tree["type"] = entry["type"] ?? "Opaque" }
    if flag("immutable", entry) { tree["immutable"] = true }
    var object = KustomizedObject(tree)
    object.wantsHash = !flag("disableNameSuffixHash", entry)
    return object
  }

  private func flag(_ name: String, _ entry: Value) -> Bool {
    entry["options"]?[name]?.bool ?? options?[name]?.bool ?? false
  }

}
