import Cluster
import Manifest
import Messages
import Patterns
import Resources
import Tree

/// Applies a kustomization's patches: strategic merge patches, or JSON patches with a target.
struct KustomizePatches {
  let loader: KustomizeLoader
  let file: Value
  /// The kustomization file.
  let source: (path: String, text: String)

  func apply(
    to objects: inout [KustomizedObject], _ kubectl: inout KubectlSession
  ) throws(Halt) {
    for entry in file["patchesStrategicMerge"]?.array ?? [] {
      let isInline = entry.string?.utf8.contains(UInt8(ascii: "\n")) == true
      try apply([isInline ? "patch" : "path": entry], to: &objects, &kubectl)
    }
    for entry in file.items("patches") { try apply(entry, to: &objects, &kubectl) }
  }

  func apply(
    _ entry: Value, to objects: inout [KustomizedObject], _ kubectl: inout KubectlSession
  ) throws(Halt) {
    var text = entry["patch"]?.string ?? ""
    if let path = entry["path"]?.string {
      let context =
        "trouble configuring builtin PatchTransformer with config: `\n\(entry.yaml())`: failed to get the patch file from path(\(path)): "
      text = try loader.text(of: path, context: context, &kubectl.system)
    }
    let source =
      entry.has("path") ? "[path: \(goQuoted(entry.text("path")))]" : "[patch: \(goQuoted(text))]"
    let documents: [Value]
    do throws(ManifestError) {
      documents = try Manifest(yamlFile: text).documents.map(\.kustomizeValue)
    } catch {
      throw .failure(
        "trouble configuring builtin PatchTransformer with config: `\n\(entry.yaml())`: unable to parse SM or JSON patch from \(source)"
      )
    }
    for patch in documents {
      if patch.array != nil, entry["target"] == nil {
        throw .failure(
          "must specify a target for JSON patch \(source)"
        )
      }
      let patchObject = KustomizedObject(patch)
      var patterns: [String: Regex] = [:]
      for field in ["group", "version", "kind", "name", "namespace"] {
        guard let pattern = entry["target"]?.text(field) else { continue }
        patterns[field] = try kubectl.system.regex("^(?:\(pattern))$", .perl)
      }
      let matching = objects.indices.filter { index in
        let object = objects[index]
        return entry["target"].map { matches(object, $0, patterns) }
          ?? (object.kind == patchObject.kind && object.isNamed(patchObject.name))
      }
      if matching.isEmpty, entry["target"] == nil {
        let found: String = objects.prefix(4).map { $0.kind + " " + $0.name }.joined(
          separator: ", ")
        let patchTarget: String = patchObject.kind + " " + patchObject.name
        kubectl.system.explain(
          Reason(
            .command,
            .mismatch(
              .directive("patches", file: self.source.path), wanted: patchTarget, found: found),
            Text(
              "A patch in \(self.source.path) is for \(patchTarget), which is not among its resources [\(found)]",
              "\(self.source.path) 中的补丁针对 \(patchTarget)，但它不在 resources [\(found)] 之中"),
            fix: Text("Give the patch the kind and name of a resource", "让补丁的 kind 和名称与某个资源一致")))
        throw .failure(
          "no resource matches strategic merge patch \(goQuoted(patchObject.id)): no matches for Id \(patchObject.id); failed to find unique target for patch \(patchObject.id)"
        )
      }
      for index in matching.reversed() {
        if patch["$patch"] == "delete" {
          objects.remove(at: index)
        } else {
          objects[index].tree = try patched(objects[index].tree, patch, &kubectl)
          if let path = entry["path"]?.string {
            objects[index].attribute(to: loader.folder + "/" + path, text, as: .patch)
          } else {
            objects[index].attribute(
              to: self.source.path, self.source.text,
              as: .sections(["patches", "patchesStrategicMerge", "patchesJson6902"]))
          }
        }
      }
    }
  }

  /// A target's names are regular expressions that must match in full.
  private func matches(_ object: KustomizedObject, _ target: Value, _ patterns: [String: Regex])
    -> Bool
  {
    let fields = [
      ("group", [object.group]), ("version", [object.version]), ("kind", [object.kind]),
      ("name", [object.name, object.originalName]),
      ("namespace", [object.namespace.isEmpty ? "default" : object.namespace]),
    ]
    for (field, values) in fields where !target.text(field).isEmpty {
      if !values.contains(where: { patterns[field]?.captures(in: $0) != nil }) { return false }
    }
    return [("labelSelector", "labels"), ("annotationSelector", "annotations")].allSatisfy {
      field, part in
      let pairs = object.tree.members("metadata", part).map { ($0.key, $0.value.goPrinted) }
      return (try? Selector(parsing: target.text(field)))?.matches(StringMap(pairs)) ?? false
    }
  }

  private func patched(
    _ tree: Value, _ patch: Value, _ kubectl: inout KubectlSession
  ) throws(Halt) -> Value {
    do throws(PatchError) {
      if case .array = patch { return try JSONPatch(patch).applied(to: tree) }
      var patch = patch
      // A patch cannot change the object's identity.
      for path in [["apiVersion"], ["kind"], ["metadata", "name"], ["metadata", "namespace"]] {
        patch.set(path[...], to: tree[path])
      }
      if let kind = kubectl.kindType(of: tree), kind.isBuiltIn {
        return try StrategicMerge.applied(patch, to: tree, shape: kind.mergeShape)
      }
    } catch { throw .failure(error.description) }
    return MergePatch.applied(patch, to: tree)
  }
}
