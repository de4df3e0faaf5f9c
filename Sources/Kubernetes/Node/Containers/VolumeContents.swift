import Resources
import Tree

/// Computes the files of the volumes that the kubelet generates from API objects: configMap,
/// secret, downwardAPI and projected.
enum VolumeContents {
  typealias Reference = (source: PodConfiguration.Source, name: String, isOptional: Bool)
  typealias Lookup = (PodConfiguration.Source, String) -> StringMap?

  static func references(of volume: Volume) -> [Reference] {
    var result: [Reference] = []
    func add(_ tree: Value?, _ source: PodConfiguration.Source, _ key: String) {
      guard let tree, let name = tree[key]?.string else { return }
      result.append((source, name, tree["optional"]?.bool ?? false))
    }
    add(volume.configMap, .configMap, "name")
    add(volume.secret, .secret, "secretName")
    for source in volume.projected["sources"]?.array ?? [] {
      add(source["configMap"], .configMap, "name")
      add(source["secret"], .secret, "name")
    }
    return result
  }

  /// Returns the message for a FailedMount event, or nil if the volume can be mounted.
  static func problem(of volume: Volume, _ configuration: PodConfiguration) -> String? {
    guard let (item, key) = firstMissingReference(in: volume, configuration) else { return nil }
    guard let key else {
      return item.problem.isEmpty
        ? "\(item.source.resourceName) \(quoted(item.name)) not found" : item.problem
    }
    return item.source == .configMap
      ? "configmap references non-existent config key: \(key)"
      : "references non-existent secret key: \(key)"
  }

  /// Returns the first required object that is missing or, if `key` is set, that lacks a key.
  static func firstMissingReference(in volume: Volume, _ configuration: PodConfiguration) -> (
    item: PodConfiguration.Item, key: String?
  )? {
    if configuration.items.isEmpty { return nil }
    for (source, name, isOptional) in references(of: volume) where !isOptional {
      if let item = configuration.item(source, name), item.data == nil { return (item, nil) }
    }
    var sources = [
      (volume.configMap, PodConfiguration.Source.configMap, "name"),
      (volume.secret, .secret, "secretName"),
    ]
    for part in volume.projected["sources"]?.array ?? [] {
      sources += [
        (part["configMap"] ?? .null, .configMap, "name"),
        (part["secret"] ?? .null, .secret, "name"),
      ]
    }
    for (tree, source, key) in sources {
      guard let object = configuration.item(source, tree[key]?.string ?? ""), let data = object.data
      else { continue }
      for item in tree["items"]?.array ?? [] where tree["optional"]?.bool != true {
        if let key = item["key"]?.string, data[key] == nil { return (object, key) }
      }
    }
    return nil
  }

  /// True if the kubelet generates the volume from API objects. Such a volume is read-only.
  static func comesFromObjects(_ volume: Volume) -> Bool {
    !volume.configMap.isNull || !volume.secret.isNull || volume.rest["downwardAPI"] != nil
      || volume.projected["sources"]?.array != nil
  }

  static func holdsToken(_ volume: Volume) -> Bool {
    (volume.projected["sources"]?.array ?? []).contains { $0["serviceAccountToken"] != nil }
  }

  /// The files of a volume that is made from objects.
  static func files(
    of volume: Volume, _ view: ContainerView, _ lookup: Lookup
  ) -> StringMap {
    if !volume.configMap.isNull { return picked(volume.configMap, .configMap, "name", lookup) }
    if !volume.secret.isNull { return picked(volume.secret, .secret, "secretName", lookup) }
    if let downward = volume.rest["downwardAPI"] { return fields(downward, view) }
    var result = StringMap()
    for source in volume.projected["sources"]?.array ?? [] {
      if let tree = source["configMap"] {
        result = result.merging(picked(tree, .configMap, "name", lookup))
      }
      if let tree = source["secret"] {
        result = result.merging(picked(tree, .secret, "name", lookup))
      }
      if let tree = source["downwardAPI"] { result = result.merging(fields(tree, view)) }
      if let path = source["serviceAccountToken"]?["path"]?.string {
        result[path] = ServiceAccountToken.text(for: view.pod)
      }
    }
    return result
  }

  /// Returns an object's data, or only the keys in `items` under their new paths.
  /// - Parameter nameField: The field of `tree` that names the object.
  private static func picked(
    _ tree: Value, _ source: PodConfiguration.Source, _ nameField: String, _ lookup: Lookup
  ) -> StringMap {
    let data = lookup(source, tree[nameField]?.string ?? "") ?? StringMap()
    guard let items = tree["items"]?.array else { return data }
    var result = StringMap()
    for item in items {
      if let key = item["key"]?.string, let path = item["path"]?.string, let text = data[key] {
        result[path] = text
      }
    }
    return result
  }

  private static func fields(_ tree: Value, _ view: ContainerView) -> StringMap {
    var result = StringMap()
    for item in tree["items"]?.array ?? [] {
      guard let path = item["path"]?.string else { continue }
      if let field = item["fieldRef"]?["fieldPath"]?.string {
        result[path] = DownwardAPI.field(
          field, view.worker, node: view.node, nodeAddress: view.nodeAddress)
      } else if let field = item["resourceFieldRef"] {
        result[path] = DownwardAPI.resource(field, view, of: view.pod.spec)
      }
    }
    return result
  }
}
