import Cluster
import Tree

/// The transformations that one kustomization file applies to its objects.
struct KustomizeTransformers {
  let file: Value

  private static let scalable: [String] = [
    "Deployment", "StatefulSet", "ReplicaSet", "ReplicationController",
  ]

  func setMetadata(of objects: inout [KustomizedObject]) {
    for index in objects.indices {
      setNamespace(&objects[index])
      rename(&objects[index])
      label(&objects[index])
      annotate(&objects[index], file["commonAnnotations"])
    }
  }

  func setReplicasAndImages(of objects: inout [KustomizedObject]) throws(Halt) {
    for name in file.items("replicas").map({ $0.text("name") })
    where !objects.contains(where: { Self.scalable.contains($0.kind) && $0.isNamed(name) }) {
      let kinds = Self.scalable.map { $0 + ".[noVer].[noGrp]" }.joined(separator: " ")
      throw .failure(
        "resource with name \(name) does not match a config with the following GVK [\(kinds)]")
    }
    for index in objects.indices {
      setReplicas(&objects[index])
      setImages(&objects[index])
    }
  }

  private func setNamespace(_ object: inout KustomizedObject) {
    guard let namespace = file["namespace"]?.string, !namespace.isEmpty else { return }
    if object.isNamespaced {
      object.tree.set("metadata", "namespace", to: .string(namespace))
    } else if object.kind == "Namespace" {
      object.tree.set("metadata", "name", to: .string(namespace))
    }
    if ["RoleBinding", "ClusterRoleBinding"].contains(object.kind) {
      object.tree.change(at: ["subjects", "[]"]) { subject in
        guard subject["kind"]?.string == "ServiceAccount" else { return }
        subject["namespace"] = .string(namespace)
      }
    }
  }

  private func rename(_ object: inout KustomizedObject) {
    let isKept = ["Namespace", "CustomResourceDefinition", "APIService"].contains(object.kind)
    if isKept || object.name.isEmpty { return }
    let name =
      (file["namePrefix"]?.string ?? "") + object.name + (file["nameSuffix"]?.string ?? "")
    object.earlierNames.append(object.name)
    object.tree.set("metadata", "name", to: .string(name))
  }

  // MARK: Labels

  private func label(_ object: inout KustomizedObject) {
    for entry in file["labels"]?.array ?? [] {
      let selects = entry["includeSelectors"]?.bool ?? false
      let isInTemplates = selects || entry["includeTemplates"]?.bool ?? false
      add(entry["pairs"], to: &object, selects: selects, templates: isInTemplates)
    }
    add(file["commonLabels"], to: &object, selects: true, templates: true)
  }

  private func add(
    _ labels: Value?, to object: inout KustomizedObject, selects: Bool, templates: Bool
  ) {
    guard let pairs = labels?.object, !pairs.isEmpty else { return }
    func merge(_ path: [String], creates: Bool = true) {
      object.tree.change(at: path[...], creates: creates) { map in
        for (key, value) in pairs { map[key] = value }
      }
    }
    merge(["metadata", "labels"])
    if templates {
      for path in Self.templates(of: object) { merge(path + ["metadata", "labels"]) }
    }
    guard selects else { return }
    switch object.kind {
    case "Service", "ReplicationController": merge(["spec", "selector"])
    case "Deployment", "ReplicaSet", "DaemonSet", "StatefulSet":
      merge(["spec", "selector", "matchLabels"])
      if ["Deployment", "StatefulSet"].contains(object.kind) {
        for path in Self.schedulingTerms {
          merge(path + ["labelSelector", "matchLabels"], creates: false)
        }
      }
    case "Job": merge(["spec", "selector", "matchLabels"], creates: false)
    case "PodDisruptionBudget": merge(["spec", "selector", "matchLabels"], creates: false)
    case "CronJob":
      merge(["spec", "jobTemplate", "spec", "selector", "matchLabels"], creates: false)
    case "NetworkPolicy":
      for path in [[], ["ingress", "[]", "from", "[]"], ["egress", "[]", "to", "[]"]] {
        merge(["spec"] + path + ["podSelector", "matchLabels"], creates: false)
      }
    default: break
    }
  }

  /// The paths of a pod template's affinity terms and topology spread constraints, which select
  /// other pods by label.
  private static let schedulingTerms: [[String]] = {
    let spec = ["spec", "template", "spec"]
    let terms = ["podAffinity", "podAntiAffinity"].flatMap { side in
      [
        ["preferredDuringSchedulingIgnoredDuringExecution", "[]", "podAffinityTerm"],
        ["requiredDuringSchedulingIgnoredDuringExecution", "[]"],
      ].map { spec + ["affinity", side] + $0 }
    }
    return terms + [spec + ["topologySpreadConstraints", "[]"]]
  }()

  /// Returns the paths of an object's pod and job templates.
  private static func templates(of object: KustomizedObject) -> [[String]] {
    let spec = object.podSpec ?? []
    return spec.indices.filter { spec[$0].lowercased().hasSuffix("template") }
      .map { Array(spec[...$0]) }
  }

  private func annotate(_ object: inout KustomizedObject, _ annotations: Value?) {
    guard let pairs = annotations?.object, !pairs.isEmpty else { return }
    for path in [[]] + Self.templates(of: object) {
      object.tree.change(at: (path + ["metadata", "annotations"])[...], creates: true) { map in
        for (key, value) in pairs { map[key] = value }
      }
    }
  }

  // MARK: Pods

  private func setImages(_ object: inout KustomizedObject) {
    guard let spec = object.podSpec else { return }
    for list in ["containers", "initContainers"] {
      object.tree.change(at: (spec + [list, "[]", "image"])[...]) { image in
        for entry in file.items("images") + file.items("imageTags") {
          image = Self.replaced(image, entry)
        }
      }
    }
  }

  /// Applies an `images` entry's new name, tag or digest if the entry matches the image.
  private static func replaced(_ image: Value, _ entry: Value) -> Value {
    guard let text = image.string, let entryName = entry["name"]?.string else { return image }
    var name = text[...]
    var ending = ""
    if let at = text.firstIndex(of: "@") {
      name = text[..<at]
      ending = String(text[at...])
    }
    let afterSlash = name.lastIndex(of: "/").map { name.index(after: $0) } ?? name.startIndex
    if let colon = name[afterSlash...].firstIndex(of: ":") {
      ending = String(name[colon...]) + ending
      name = name[..<colon]
    }
    guard name == entryName || text == entryName else { return image }
    if let tag = entry["newTag"]?.scalarText, !tag.isEmpty { ending = ":" + tag }
    if let digest = entry["digest"]?.string, !digest.isEmpty { ending = "@" + digest }
    let newName = entry["newName"]?.string ?? ""
    return .string((newName.isEmpty ? String(name) : newName) + ending)
  }

  private func setReplicas(_ object: inout KustomizedObject) {
    guard Self.scalable.contains(object.kind) else { return }
    for entry in file["replicas"]?.array ?? [] {
      if object.isNamed(entry.text("name")), let count = entry["count"] {
        object.tree.set("spec", "replicas", to: count)
      }
    }
  }
}

extension Value {
  /// A string, or a number as it is written.
  var scalarText: String? {
    switch self {
    case .string(let text): text
    case .object, .array, .null: nil
    default: json()
    }
  }
}
